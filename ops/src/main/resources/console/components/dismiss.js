import { change } from '../lib/api.js';
import { plural } from '../lib/format.js';
import { h, html, useState } from '../vendor/preact.js';
import { notice } from './elements.js';
import { Confirmation } from './forms.js';
import { useOutcome } from './outcome.js';
import { selectionFacts } from './resend.js';

const CHANGES = {
  Dismiss: {
    undo: 'false',
    done: 'Dismissed',
    text: 'A dismissed dead letter is neither counted nor resent. You can reopen it for as long as Kafka retains it.',
  },
  Reopen: { undo: 'true', done: 'Reopened', text: 'A reopened dead letter is counted again, and can be resent.' },
};

/** Confirms a dismissal or its undo, and shows the outcome. */
export function useDismiss() {
  const [dialog, setDialog] = useState(/** @type {Content} */ (null));
  const [outcome, setOutcome] = useOutcome();

  /** @type {(label: keyof typeof CHANGES, subject: string, filter: Api['DismissRequest']) => void} */
  function ask(label, subject, filter) {
    const { undo, done, text } = CHANGES[label];
    setDialog(
      h(Confirmation, {
        title: `${label} ${subject}?`,
        label,
        content: [selectionFacts(filter), html`<p>${text}</p>`],
        async action() {
          /** @type {Api['DismissResult']} */
          const { changed } = await change('/api/dead-letters/dismiss', { ...filter, undo });
          setOutcome(
            changed
              ? notice('good', `${done} ${plural(changed, 'dead letter')}.`)
              : notice('neutral', `Nothing was left to ${label.toLowerCase()}.`),
          );
        },
        onClose: () => setDialog(null),
      }),
    );
  }
  return { ask, content: [dialog, outcome] };
}
