import { announceChange, request, useQuery } from '../lib/api.js';
import { count, plural } from '../lib/format.js';
import { url } from '../lib/router.js';
import { h, html, useEffect, useLayoutEffect, useState } from '../vendor/preact.js';
import { facts, hint, loaded, notice, userText, waiting } from './elements.js';
import { Confirmation, field } from './forms.js';
import { Focused, outdateOutcomes, useOutdated } from './outcome.js';
import { timeField } from './time-field.js';

const PATH = '/api/dead-letters/resend';
const TYPING_PAUSE = 500;

/** @param {Api['ResendRequest']} filter */
export const selectionFacts = ({ position, code, target, since }) =>
  facts([
    ['Position', position],
    ['Error', code],
    ['Target', target !== undefined && userText(target)],
    ['Since', since],
  ]);

/**
 * Folds away the error of what was resent, because its advice is to send it again.
 * @param {Content} error
 */
export const resentError = (error) => html`
  <p>Already resent.</p>
  <details>
    <summary>Error before the resend</summary>
    ${error}
  </details>
`;

/** Confirms a resend and shows its progress. While one runs, a view shows `placeholder` instead of dead letters. */
export function useResend() {
  const [dialog, setDialog] = useState(/** @type {Content} */ (null));
  const [started, setStarted] = useState(0);
  const [isRunning, setRunning] = useState(false);

  /** @type {(subject: string, filter: Api['ResendRequest']) => void} */
  function ask(subject, filter) {
    setDialog(
      h(Confirmation, {
        title: `Resend ${subject}?`,
        label: 'Resend',
        content: html`
          ${selectionFacts(filter)}
          <p>Each record goes back to its delay topic, at most once, unless it was withdrawn or would be rejected again.</p>
          ${h(Changes, { filter })}
        `,
        async action(fields) {
          await request(PATH, { body: { ...filter, ...fields } });
          outdateOutcomes();
          setRunning(true);
          setStarted((number) => number + 1);
        },
        onClose: () => setDialog(null),
      }),
    );
  }
  return {
    ask,
    content: [dialog, h(Progress, { key: started, startedHere: started > 0, setRunning })],
    placeholder: isRunning && waiting('The dead letters are read again after the resend…'),
  };
}

/**
 * The fields for changing the records, and a dry run that follows them.
 * @param {{filter: Api['ResendRequest']}} props
 */
function Changes({ filter }) {
  const [typed, setTyped] = useState(/** @type {Record<string, string>} */ ({}));
  const [changes, setChanges] = useState(typed);
  useEffect(() => {
    const timer = setTimeout(() => setChanges(typed), TYPING_PAUSE);
    return () => clearTimeout(timer);
  }, [typed]);
  /** @param {{target: HTMLInputElement}} event */
  const onInput = ({ target }) => target.type === 'text' && setTyped({ ...typed, [target.name]: target.value });
  return html`
    <div class="row fields" onInput=${onInput}>
      ${field('New target topic', 'newTarget', { placeholder: 'Unchanged', pattern: '[\\w.\\-]+', list: 'topics' })}
      ${timeField('New due time', 'newDue', { placeholder: 'Unchanged, or such as 30s' }, { delivers: true })}
      ${field('Headers to remove', 'unset', { placeholder: 'Names, separated by commas' })}
    </div>
    ${h(Warnings, { filter, changes: Object.fromEntries(Object.entries(changes).filter(([, value]) => value)) })}
  `;
}

/** @param {{filter: Api['ResendRequest'], changes: Record<string, string>}} props */
function Warnings({ filter, changes }) {
  // A dry run delivers nothing. The time field asks for the consent to a past time.
  const consent = changes.newDue ? { deliverNow: 'true' } : {};
  /** @type {Query<Api['ResendWarnings']>} */
  const query = useQuery(url('/api/dead-letters/warnings', { ...filter, ...changes, ...consent }));
  if (query.error) return notice('warning', `The dry run failed. ${query.error}`);
  if (!query.value) return waiting('Checking the dead letters…');
  const { warnings, failed, errors, due } = query.value;
  const condition = Object.keys(changes).length > 0 ? 'With these changes' : 'Without a change';
  const failures = failed ? [`${condition}, ${plural(failed, 'dead letter')} would not be sent.`, ...errors] : [];
  return [due && html`<p>${condition}: ${due}</p>`, warningList([...warnings, ...failures])];
}

/** @param {string[]} warnings */
const warningList = (warnings) =>
  warnings.length > 0 &&
  notice(
    'warning',
    html`<div class="stack warnings" tabindex="0">${warnings.map((text) => html`<p>${text}</p>`)}</div>`,
  );

/**
 * Also follows a resend that was started before a reload or in another tab.
 * @param {{startedHere: boolean, setRunning: (isRunning: boolean) => void}} props
 */
function Progress({ startedHere, setRunning }) {
  /** @type {Query<Api['ResendStatus']>} */
  const query = useQuery(PATH, (status) => status?.state === 'RUNNING' && 300);
  const [isFollowing, setFollowing] = useState(startedHere);
  const state = query.value?.state;
  useLayoutEffect(() => {
    if (!state) return;
    if (state === 'RUNNING') setFollowing(true);
    else if (isFollowing) announceChange();
    setRunning(state === 'RUNNING');
  }, [state]);
  useOutdated(() => state && state !== 'RUNNING' && setFollowing(false));
  const content = loaded(query, (status) => [describe(status), warningList(status.warnings)]);
  return isFollowing && (startedHere ? h(Focused, { content }) : content);
}

/** @param {Api['ResendStatus']} status */
function describe({ state, progress: { total, sent, failed }, errors, due }) {
  const amount = `${count(sent)} of ${plural(total, 'dead letter')}`;
  if (state === 'RUNNING') {
    return notice(
      'accent',
      total ? `Resending: ${amount}` : 'Selecting dead letters…',
      html`<progress aria-label="Resend" max=${total || 1} value=${sent + failed}></progress>`,
    );
  }
  if (errors.length > 0) {
    return notice(
      'critical',
      html`<p>${state === 'FAILED' && 'The resend failed. '}Resent ${amount}. ${due}${errors.map(hint)}</p>`,
    );
  }
  return total ? notice('good', `Resent ${amount}. ${due}`) : notice('neutral', 'Nothing was left to resend.');
}
