import { duration, MINUTE, SECOND, sentenceCase } from '../lib/format.js';
import { url } from '../lib/router.js';
import { badge, hint, link, time, userText } from './elements.js';
import { resentError } from './resend.js';

const CANCEL_WAIT = 'The message waits until the replicas have read the cancels that were written in time.';

/** @type {Record<Api['MessageStatus']['state'], {tone: Tone, label: string, meaning: string}>} */
export const STATES = {
  PLANNED: {
    tone: 'accent',
    label: 'Planned',
    meaning: 'This occurrence is stored once the one before it is delivered.',
  },
  PARKED: { tone: 'accent', label: 'Parked', meaning: 'The message waits in DynamoDB or S3.' },
  QUEUED: {
    tone: 'accent',
    label: 'In the queue',
    meaning: 'The message was found nowhere else, so it is presumed to wait in SQS, which cannot be searched.',
  },
  HELD: { tone: 'accent', label: 'Held', meaning: 'A replica holds the message in memory until it is due.' },
  DELIVERED: { tone: 'good', label: 'Delivered', meaning: 'The message was written to its target topic.' },
  CANCELLED: {
    tone: 'neutral',
    label: 'Cancelled',
    meaning: 'The message was cancelled, and will not be delivered.',
  },
  MOVED: { tone: 'neutral', label: 'Moved', meaning: 'A message with another due time has replaced this one.' },
  PURGED: {
    tone: 'neutral',
    label: 'Purged',
    meaning: 'A purge covers the message. It is not delivered, unless the purge is undone before it is due.',
  },
  REJECTED: { tone: 'critical', label: 'Rejected', meaning: 'The record went to the dead-letter topic.' },
  NOT_FOUND: { tone: 'neutral', label: 'Not found', meaning: 'No stage has the message.' },
  UNKNOWN: { tone: 'neutral', label: 'Unknown', meaning: 'The message is due, but its outcome could not be read.' },
};

/** @param {Api['MessageStatus']} status */
export const stateBadge = ({ state }) => badge(STATES[state].tone, STATES[state].label);

/** @param {Api['MessageStatus']} status */
export const isFinal = ({ state }) => ['DELIVERED', 'CANCELLED', 'MOVED', 'PURGED', 'REJECTED'].includes(state);

/**
 * Lists what the search observed, for `facts`.
 * @param {Api['MessageStatus']} status
 * @returns {[Content, Content][]}
 */
export function evidenceFacts({ evidence }) {
  const { promotesAfter, slice, replica, code, detail, position, deliveries = [] } = evidence;
  const { missingTopic, rejectedAfter, movedTo, movedState, exactDue } = evidence;
  /** @type {[Content, Content][]} */
  const delivered = deliveries.map((delivery, index) => [
    index === 0 ? 'Delivered at' : 'Duplicate at',
    [time(delivery.at), hint(`${duration(delivery.latenessMillis)} after it was due, to ${delivery.position}`)],
  ]);
  return [
    ['Only if due at', exactDue && [exactDue, hint('The message itself was not seen.')]],
    ['Moved to', movedTo && time(movedTo)],
    ['State there', movedState && sentenceCase(movedState)],
    ['Stored in', slice && userText(slice)],
    ['Promoted after', promotesAfter && time(promotesAfter)],
    ['Inferred', evidence.inferred && 'From the id index, because many messages are due at that time'],
    ['Presumed', evidence.deletedFrom && 'The target topic no longer has all records of that time'],
    ['Replica', replica],
    ['Purge', evidence.purge && userText(evidence.purge)],
    ['Waiting', missingTopic && userText(`Topic ${missingTopic} does not exist`)],
    [
      'Overdue',
      evidence.waitsForCancels && [
        CANCEL_WAIT,
        ' ',
        link('/manual/ops/runbooks/cancel-wait.md', 'Runbook: cancel-wait'),
      ],
    ],
    ['Rejected after', rejectedAfter && time(rejectedAfter)],
    ['Error', code && link(url('/dead-letters', position ? { position } : { code }), code)],
    ['Dead letter', evidence.resent ? 'Resent' : evidence.dismissed && 'Dismissed'],
    ['Cause and fix', detail && (evidence.resent ? resentError(userText(detail)) : userText(detail))],
    ...delivered,
  ];
}

/**
 * Polls faster the closer a message is to when it was written or is due, and stops at a final state.
 * @param {Api['FindResult'] | undefined} result absent after an error
 * @param {number} minimum in milliseconds
 */
export function pollAfter(result, minimum) {
  if (!result) return 10 * SECOND;
  const message = result.messages.find((status) => !isFinal(status))?.message;
  if (!message) return false;
  const distances = [message.due, message.written].map((at) => Math.abs(Date.parse(at) - Date.now()));
  return Math.min(MINUTE, Math.max(minimum, Math.min(...distances) / 20));
}
