import { request, useReading, useReloadOnChange } from '../lib/api.js';
import { count, localTime, SECOND, timeRange } from '../lib/format.js';
import { url } from '../lib/router.js';
import { CANCELLATION_OFF, useChange } from './change.js';
import { badge, button, empty, hint, link, loaded, panel, table, time, userText, waiting } from './elements.js';
import { changeButton } from './forms.js';
import { pager } from './pager.js';

const PAGE_SIZE = 25;
const SEARCH_TIME = 20 * SECOND;
const NO_ID = 'Only a message that was sent with a delay-id can be changed.';

/** @typedef {Api['PendingPage'] & {isSearching: boolean, overdueBefore: number}} Page */

/**
 * @param {{session: Api['Session'], from: number, to: number, overdue: Reading<Api['Overdue']> | null,
 *   parameters: ViewProps['parameters']}} props `overdue` is null for a range in the future
 */
export function ParkedMessages({ session, from, to, overdue, parameters }) {
  const { topic, cursor } = parameters;
  const overdueSince = overdue?.value?.oldestDue ? Date.parse(overdue.value.oldestDue) : undefined;
  const query = useReloadOnChange(
    useFullPage({ from, to, overdueSince, topic, cursor }, overdue?.value?.messages ?? 0),
  );
  const change = useChange();

  /** @param {Api['Message']} message */
  function actions(message) {
    if (isOccurrence(message)) {
      const { topic, id } = message;
      return [
        link(url('/series', { topic, id }), 'Series'),
        ' ',
        changeButton(session, 'Skip…', () => change.ask('skip', message)),
      ];
    }
    const obstacle = session.cancellation ? !hasOwnId(message) && NO_ID : CANCELLATION_OFF;
    /** @type {(label: string, kind: 'deliver' | 'cancel') => Content} */
    const action = (label, kind) =>
      obstacle
        ? button(label, () => {}, { disabled: true, title: obstacle })
        : changeButton(session, label, () => change.ask(kind, message));
    return [action('Deliver now…', 'deliver'), ' ', action('Cancel…', 'cancel')];
  }

  return panel(
    'Pending messages',
    timeRange(overdueSince ?? from, to),
    change.outcome,
    loaded(query, (page) => [
      messageTable(page, actions),
      overdue && !overdue.value && !overdue.error && waiting('Looking for overdue messages…'),
      page.isSearching
        ? waiting(`Searching from ${localTime(page.searchedTo)}…`)
        : [pager(parameters, page.next), page.notes.map(hint)],
    ]),
    change.dialog,
  );
}

/** @param {Api['Message']} message */
const hasOwnId = ({ id, origin, content }) =>
  id !== origin || Boolean(content?.headers.some(({ name }) => name === 'delay-id'));

/** @param {Api['Message']} message */
const isOccurrence = ({ content }) => content?.headers.some(({ name }) => ['delay-every', 'delay-cron'].includes(name));

/**
 * Loads a page. Each request searches for only a few seconds, so further requests fill the page while it is shown.
 * @param {{from: number, to: number, overdueSince?: number, topic?: string, cursor?: string}} range
 * @param {number} overdueCount a change reloads the page
 * @returns {Query<Page>}
 */
function useFullPage(range, overdueCount) {
  return useReading(
    JSON.stringify(range),
    (show, signal) =>
      fillPage(range, signal, (value) => show({ value })).catch(({ message }) => show({ error: message })),
    overdueCount,
  );
}

/** @type {(range: Parameters<typeof useFullPage>[0], signal: AbortSignal, show: (page: Page) => void) => Promise<void>} */
async function fillPage(range, signal, show) {
  const deadline = Date.now() + SEARCH_TIME;
  const overdueBefore = range.overdueSince === undefined ? 0 : Date.now();
  /** @type {Api['Message'][]} */
  let messages = [];
  /** @type {string[]} */
  let earlierNotes = [];
  let { cursor } = range;
  for (let isSearching = true; isSearching;) {
    const limit = PAGE_SIZE - messages.length;
    /** @type {Api['PendingPage']} */
    const part = await request(url('/api/schedule/messages', { ...range, cursor, limit }), { signal });
    messages = [...messages, ...part.messages].sort((a, b) => Date.parse(a.due) - Date.parse(b.due));
    // A note can recur with a later time.
    const byWording = new Map([...earlierNotes, ...part.notes].map((note) => [note.replace(/\d/g, ''), note]));
    const notes = [...byWording.values()];
    isSearching = part.next !== null && part.messages.length < limit && Date.now() < deadline;
    show({ ...part, messages, notes, isSearching, overdueBefore });
    earlierNotes = [...earlierNotes, ...part.notes.slice(0, -1)]; // The last note says that this part is short.
    cursor = part.next ?? undefined;
  }
}

/** @type {(page: Page, actions: (message: Api['Message']) => Content) => Content} */
function messageTable({ messages, next, searchedTo, isSearching, overdueBefore }, actions) {
  if (messages.length === 0) {
    if (isSearching) return null;
    return next
      ? empty(`Nothing found up to ${localTime(searchedTo)}`, 'The next page continues the search.')
      : empty('No pending messages in this range', '');
  }
  return table(messages, [
    ['Due', ({ due }) => [time(due), Date.parse(due) < overdueBefore && [' ', badge('warning', 'Overdue')]]],
    ['Id', ({ topic, id, due }) => link(url('/message', { topic, id, due }), userText(id))],
    ['Target', ({ topic }) => userText(topic)],
    ['Origin', ({ origin }) => userText(origin)],
    ['Value bytes', ({ content }) => (content ? count(content.valueBytes) : 'in chunks'), 'right'],
    ['Actions', actions, 'right'],
  ]);
}
