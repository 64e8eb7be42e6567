import { html, useLayoutEffect, useRef, useState } from '../vendor/preact.js';
import { button, notice } from './elements.js';

export const READ_ONLY = 'The console is read-only. Start it with --allow-changes to make changes.';

/** @type {(label: string, name: string, attributes?: object) => Content} */
export const field = (label, name, attributes) => html`
  <label>
    ${label}
    <input name=${name} autocomplete="off" ...${attributes} />
  </label>
`;

/** @type {(topic: string | undefined) => Content} */
export const topicFilter = (topic) => html`
  <input
    key=${topic}
    name="topic"
    list="topics"
    autocomplete="off"
    aria-label="Target topic"
    placeholder="All target topics"
    defaultValue=${topic}
  />
`;

/** @type {(session: Api['Session'], label: string, onClick: () => void) => Content} */
export const changeButton = (session, label, onClick) =>
  button(label, onClick, session.allowChanges ? {} : { disabled: true, title: READ_ONLY });

/**
 * Submits a form's non-empty fields to a function, one submission at a time, and keeps the error that it throws.
 * @param {(fields: Record<string, string>) => unknown} action
 */
export function useSubmit(action) {
  const [state, setState] = useState({ isBusy: false, error: '' });
  /** @param {SubmitEvent & {currentTarget: HTMLFormElement}} event */
  async function onSubmit(event) {
    event.preventDefault();
    if (state.isBusy) return;
    const fields = [...new FormData(event.currentTarget)]
      .filter(([, value]) => value)
      .map(([name, value]) => [name, String(value)]);
    setState({ isBusy: true, error: '' });
    try {
      await action(Object.fromEntries(fields));
      setState({ isBusy: false, error: '' });
    } catch (failure) {
      setState({ isBusy: false, error: /** @type {Error} */ (failure).message });
    }
  }
  return { ...state, onSubmit };
}

/**
 * Asks before a change, and stays open if the change fails.
 * @param {{title: string, label: string, content: Content, action: (fields: Record<string, string>) => Promise<void>,
 *   onClose: () => void}} props
 */
export function Confirmation({ title, label, content, action, onClose }) {
  const dialog = useRef(/** @type {HTMLDialogElement | null} */ (null));
  // The native close event arrives a frame later, and would dismiss a dialog that was reopened meanwhile.
  const close = () => {
    if (!dialog.current) return;
    dialog.current.close();
    onClose();
  };
  const { onSubmit, isBusy, error } = useSubmit((fields) => action(fields).then(close));
  useLayoutEffect(() => dialog.current?.showModal(), []);
  return html`
    <dialog ref=${dialog} aria-label=${title} closedby=${isBusy ? 'none' : 'closerequest'} onCancel=${close}>
      <form class="stack" onSubmit=${onSubmit}>
        <h2>${title}</h2>
        ${content} ${error && notice('critical', error)}
        <div class="row" key="buttons">
          ${isBusy && html`<span class="loading muted" role="status">Waiting for the result…</span>`}
          ${button('Back', close, { disabled: isBusy })}
          <button class="primary" aria-disabled=${isBusy}>${label}</button>
        </div>
      </form>
    </dialog>
  `;
}
