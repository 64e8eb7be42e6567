import { useQuery, useReloadOnChange } from '../lib/api.js';
import { compact, count, MINUTE } from '../lib/format.js';
import { html, useEffect, useState } from '../vendor/preact.js';

const EVENT = 'dead-letters';

/**
 * Updates the count in the navigation.
 * @param {Api['DeadLetterPage']} page an unfiltered page that was just read
 */
export const announceCount = (page) => dispatchEvent(new CustomEvent(EVENT, { detail: page }));

/** Shows how many dead letters are open. Counting reads the topics, so it repeats only once a minute. */
export function DeadLetterCount() {
  /** @type {Query<Api['DeadLetterPage']>} */
  const query = useReloadOnChange(useQuery('/api/dead-letters?limit=1', () => MINUTE));
  const [announced, setAnnounced] = useState(/** @type {Api['DeadLetterPage'] | null} */ (null));
  useEffect(() => addEventListener(EVENT, (event) => setAnnounced(/** @type {CustomEvent} */ (event).detail)), []);
  if (!query.value) return query.error ? label('neutral', '?', query.error) : label('neutral', '…', 'Counting');
  const page = announced && Date.parse(announced.asOf) > Date.parse(query.value.asOf) ? announced : query.value;
  const open = page.total - page.resent - page.dismissed;
  if (open === 0) return !page.complete && label('neutral', '?', 'Only the newest dead letters were read');
  const title = `${page.complete ? '' : 'At least '}${count(open)} neither resent nor dismissed`;
  return label('critical', `${compact(open)}${page.complete ? '' : '+'}`, title);
}

/** @type {(tone: Tone, text: string, title: string) => Content} */
const label = (tone, text, title) => [' ', html`<span class="badge ${tone}" title=${title}>${text}</span>`];
