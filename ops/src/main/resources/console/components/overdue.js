import { useQuery, useReloadOnChange } from '../lib/api.js';
import { messageCount, relative, SECOND } from '../lib/format.js';
import { url } from '../lib/router.js';
import { html } from '../vendor/preact.js';
import { hint, notice } from './elements.js';

/** @type {(topic?: string) => Query<Api['Overdue']>} */
export const useOverdue = (topic) =>
  useReloadOnChange(useQuery(url('/api/schedule/overdue', { topic }), () => 5 * SECOND));

/**
 * Shows nothing while no message is overdue.
 * @param {Reading<Api['Overdue']>} overdue
 */
export function overdueNotice({ value, error }) {
  if (!value) return error && hint(`Overdue messages cannot be counted. ${error}`);
  const { messages, oldestDue, atLeast, notes } = value;
  return [
    oldestDue &&
      notice(
        'warning',
        html`<p><b>${messageCount(messages, atLeast)} overdue.</b> The oldest was due ${relative(oldestDue)}.</p>`,
      ),
    notes.map(hint),
  ];
}
