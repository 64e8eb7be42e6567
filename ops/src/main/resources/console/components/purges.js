import { useQuery } from '../lib/api.js';
import { SECOND } from '../lib/format.js';
import { url } from '../lib/router.js';
import { hint, link, loaded, panel, table, time, userText } from './elements.js';

/** @type {() => Query<Api['PurgeList']>} */
const usePurges = () => useQuery('/api/purges', () => 10 * SECOND);

/** Names the purges whose messages a count may include. */
export function PurgeHint() {
  const purges = usePurges().value?.purges ?? [];
  const latest = purges.at(-1);
  if (!latest) return null;
  const more = purges.length > 1 ? ` and ${purges.length - 1} more` : '';
  return hint(`The counts include any messages that purge ${latest.id} of ${latest.topic}${more} will drop.`);
}

/** Lists the active purges, and shows nothing while there is none. */
export function Purges() {
  const query = usePurges();
  if (!query.error && !query.value?.purges.length) return null;
  return panel(
    'Purges',
    link('/manual/docs/operator/purge.md#list-and-undo', 'How to undo a purge'),
    loaded(query, ({ purges }) => [
      hint('Messages that were written in these ranges are dropped when they are due.'),
      table(purges, [
        ['Id', ({ id }) => userText(id)],
        ['Target', ({ topic }) => link(url('/schedule', { topic }), userText(topic))],
        ['Written from', ({ writtenFrom }) => time(writtenFrom)],
        ['Written to', ({ writtenTo }) => time(writtenTo)],
        ['Takes effect at', ({ effectiveAt }) => time(effectiveAt)],
      ]),
    ]),
  );
}
