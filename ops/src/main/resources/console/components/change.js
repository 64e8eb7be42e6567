// Cancels and reschedules one message, from its own page or from a row of the schedule.

import { change } from '../lib/api.js';
import { sentenceCase } from '../lib/format.js';
import { url } from '../lib/router.js';
import { h, html, useState } from '../vendor/preact.js';
import { facts, hint, link, notice, time, userText } from './elements.js';
import { Confirmation } from './forms.js';
import { useOutcome } from './outcome.js';
import { timeField } from './time-field.js';

/** @typedef {{topic: string | null, id: string | null, due?: string | null}} Subject */

export const CANCELLATION_OFF = 'Cancelling and rescheduling need DELAYLINE_CANCEL=on.';

const STALE_HANDLE = 'A handle or due time that an application has stored no longer cancels the message afterwards.';

const CHANGES = {
  cancel: {
    title: 'Cancel this message?',
    label: 'Cancel message',
    route: 'messages/cancel',
    preset: {},
    content: () => hint('A cancel cannot be undone. If the message is an occurrence, its series continues.'),
  },
  skip: {
    title: 'Skip this occurrence?',
    label: 'Skip occurrence',
    route: 'messages/cancel',
    preset: {},
    content: () => hint('A skip cannot be undone. The series continues.'),
  },
  reschedule: {
    title: 'Reschedule this message?',
    label: 'Reschedule message',
    route: 'messages/reschedule',
    preset: {},
    content: (/** @type {Subject['due']} */ due) => [
      timeField(
        'New due time',
        'to',
        { required: true, placeholder: '30m, 2d or 2030-01-01T09:00:00Z' },
        { delivers: true, due },
      ),
      hint(STALE_HANDLE),
    ],
  },
  deliver: {
    title: 'Deliver this message now?',
    label: 'Deliver now',
    route: 'messages/reschedule',
    preset: { to: '0s' },
    content: () => hint('The message is delivered at once, and not again at its due time.'),
  },
  stop: {
    title: 'Stop this series?',
    label: 'Stop series',
    route: 'series/stop',
    preset: {},
    content: () => hint('The series starts again if an application sends its definition again.'),
  },
};

/** Confirms a change and shows its outcome. */
export function useChange() {
  const [dialog, setDialog] = useState(/** @type {Content} */ (null));
  const [outcome, setOutcome] = useOutcome();

  /** @type {(kind: keyof typeof CHANGES, subject: Subject) => void} */
  function ask(kind, { topic, id, due }) {
    const { title, label, route, preset, content } = CHANGES[kind];
    setDialog(
      h(Confirmation, {
        title,
        label,
        content: [
          facts([
            ['Target', userText(topic)],
            ['Id', userText(id)],
            ['Due', due && time(due)],
          ]),
          content(due),
        ],
        async action(fields) {
          const body = { topic, id, due, ...preset, ...fields };
          setOutcome(describe(await change(`/api/${route}`, body)));
        },
        onClose: () => setDialog(null),
      }),
    );
  }
  return { ask, dialog, outcome };
}

/** @param {Api['ChangeResult']} result */
function describe({ outcome, alreadyCancelled, alreadyMoved, detail, movedTo, request: origin }) {
  const earlier = (alreadyCancelled && 'Already cancelled') || (alreadyMoved && 'Already moved');
  return notice(
    ['CANCELLED', 'MOVED', 'STOPPED'].includes(outcome) ? 'good' : 'warning',
    html`<p><b>${earlier || sentenceCase(outcome)}.</b> ${detail}</p>`,
    movedTo && [time(movedTo), link(url('/message', { origin }), 'Show the replacement')],
  );
}
