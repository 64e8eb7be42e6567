import { useQuery } from '../lib/api.js';
import { bothTimes, duration, SECOND } from '../lib/format.js';
import { url } from '../lib/router.js';
import { h, html, useLayoutEffect, useRef, useState } from '../vendor/preact.js';
import { button, notice } from './elements.js';
import { field } from './forms.js';

/**
 * @typedef {object} Meaning
 * @property {boolean} [delivers] the time becomes a due time, so one that is past must be confirmed
 * @property {string | null} [due] the due time that it replaces
 * @property {boolean} [countsBack] a duration means that long ago
 */

/** @typedef {{defaultValue?: string, placeholder?: string, required?: boolean}} Attributes */

/**
 * A field that shows the resulting time as one types. The server parses the text, as it will on submission.
 * @type {(label: string, name: string, attributes: Attributes, meaning?: Meaning) => Content}
 */
export const timeField = (label, name, attributes, meaning = {}) => h(TimeField, { label, name, attributes, meaning });

/** @param {{label: string, name: string, attributes: Attributes, meaning: Meaning}} props */
function TimeField({ label, name, attributes, meaning }) {
  const [text, setText] = useState(attributes.defaultValue ?? '');
  const input = useRef(/** @type {HTMLInputElement | null} */ (null));
  const id = `${name}-preview`;
  const onInput = (/** @type {{currentTarget: HTMLInputElement}} */ event) => setText(event.currentTarget.value);
  return html`
    ${field(label, name, { ...attributes, ref: input, onInput, 'aria-describedby': id })}
    <div class="preview" id=${id}>
      ${text.trim() && h(meaning.delivers ? DueTimePreview : Preview, { ...meaning, text, input })}
    </div>
  `;
}

/** @typedef {Meaning & {text: string, input: {current: HTMLInputElement | null}}} PreviewProps */

/**
 * Reads the session anew, because an operator may have raised the horizon since the page was loaded.
 * @param {PreviewProps} props
 */
function DueTimePreview(props) {
  /** @type {Query<Api['Session']>} */
  const session = useQuery('/api/session');
  return h(Preview, { ...props, horizon: session.value?.horizonMillis });
}

/** @param {PreviewProps & {horizon?: number | null}} props */
function Preview({ text, input, delivers, due, countsBack, horizon }) {
  /** @type {Query<Api['TimePreview']>} */
  const { value, error, suggestions } = useQuery(
    url('/api/time', { text, due, countsBack: countsBack ? 'true' : null }),
    (preview) => (preview ? SECOND : false),
  );
  const tooFar =
    value && horizon && value.aheadMillis > horizon
      ? `The maximum delay is ${duration(horizon)}. Use an earlier time, or raise DELAYLINE_HORIZON.`
      : '';
  useLayoutEffect(() => {
    input.current?.setCustomValidity(tooFar);
    return () => input.current?.setCustomValidity('');
  }, [tooFar]);

  if (suggestions) {
    const choices = suggestions.map(({ text, meaning }) => button(meaning, () => enter(input.current, text)));
    return html`
      <p class="muted">A duration has no sign, and always counts from now. Choose what you mean:</p>
      <div class="row">${choices}</div>
    `;
  }
  if (!value) return html`<p class="muted text">${error ?? '…'}</p>`;
  if (tooFar) return notice('warning', `${value.description} is too far ahead. ${tooFar}`);
  // The key withdraws a confirmation when the text changes.
  return html`
    <p><b>${value.description}:</b> ${bothTimes(value.time)}</p>
    ${
      delivers &&
      value.past &&
      html`
        <label class="notice warning" key=${text}>
          <input type="checkbox" name="deliverNow" value="true" required />
          Deliver now. This time is in the past, and a delivery cannot be undone.
        </label>
      `
    }
  `;
}

/**
 * Replaces a field's text as typing does, so that its form notices.
 * @type {(input: HTMLInputElement | null, text: string) => void}
 */
function enter(input, text) {
  if (!input) return;
  input.value = text;
  input.focus();
  input.dispatchEvent(new Event('input', { bubbles: true }));
}
