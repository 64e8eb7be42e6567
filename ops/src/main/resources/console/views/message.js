import { CANCELLATION_OFF, useChange } from '../components/change.js';
import { empty, facts, heading, hint, loaded, notice, panel, time, userText } from '../components/elements.js';
import { changeButton, field, useSubmit } from '../components/forms.js';
import { evidenceFacts, isFinal, pollAfter, stateBadge, STATES } from '../components/message-state.js';
import { Focused } from '../components/outcome.js';
import { recordContent } from '../components/record.js';
import { seriesPanel } from '../components/series.js';
import { timeField } from '../components/time-field.js';
import { useQuery, useReloadOnChange } from '../lib/api.js';
import { relative, SECOND, sentenceCase } from '../lib/format.js';
import { navigate, url } from '../lib/router.js';
import { h, html, useState } from '../vendor/preact.js';

/** @param {ViewProps} props */
export function MessageView({ session, parameters: { topic, id, due, origin, handle } }) {
  const [searches, setSearches] = useState(0);
  const { onSubmit } = useSubmit((fields) => {
    navigate(url('/message', fields));
    setSearches(searches + 1);
  });
  const path = url('/api/messages', { topic, id, due, origin, handle });
  return html`
    ${heading('Message', 'Find out where a message is, then cancel or reschedule it.')}
    <div class="search" key=${path}>
      <form class="panel" onSubmit=${onSubmit}>
        <div class="row fields">
          ${field('Target topic', 'topic', { defaultValue: topic, required: true, list: 'topics' })}
          ${field('Id', 'id', { defaultValue: id, required: true, placeholder: 'The delay-id header' })}
          ${timeField('Due time', 'due', { defaultValue: due, placeholder: 'Optional' })}
          <button class="primary">Find by id</button>
        </div>
      </form>
      <form class="panel" onSubmit=${onSubmit}>
        <div class="row fields">
          ${field('Origin', 'origin', { defaultValue: origin, required: true, placeholder: `${session.delayTopics[0]}-3-1781` })}
          <button>Find by origin</button>
        </div>
      </form>
      <form class="panel" onSubmit=${onSubmit}>
        <div class="row fields">
          ${field('Handle', 'handle', { defaultValue: handle, required: true, placeholder: 'v1/…' })}
          <button>Find by handle</button>
        </div>
      </form>
    </div>
    ${
      id || origin || handle
        ? h(Focused, { content: h(SearchResult, { session, path }), key: `${searches}${path}` })
        : empty(
            'Search for a message',
            'Use its target topic and id, its handle, or its origin: the topic, partition and offset that it was written to.',
          )
    }
  `;
}

/** @param {{session: Api['Session'], path: string}} props */
function SearchResult({ session, path }) {
  /** @type {Query<Api['FindResult']>} */
  const query = useReloadOnChange(useQuery(path, (result) => pollAfter(result, 5 * SECOND)));
  const change = useChange();
  return [
    change.outcome,
    loaded(query, ({ found, series, messages, history, warnings }) => [
      warnings.map((warning) => notice(found ? 'neutral' : 'warning', userText(warning))),
      series && seriesPanel(series, session, () => change.ask('stop', series)),
      found ? messages.map((status) => messagePanel(status, session, change.ask)) : notFound(messages[0]),
      (found || history.length > 0) && panel('History', null, timeline(history)),
    ]),
    change.dialog,
  ];
}

/** @param {Api['MessageStatus']} status */
function notFound({ evidence: { checked, position } }) {
  return empty(
    'No such message was found',
    checked
      ? `The search covered ${checked.join(', ')}. If the message is new or not indexed, search by due time or by origin.`
      : `The delay topic has no record at ${position}.`,
  );
}

/** @type {(status: Api['MessageStatus'], session: Api['Session'], ask: ReturnType<typeof useChange>['ask']) => Content} */
function messagePanel(status, session, ask) {
  const { state, topic, id, due, message } = status;
  const actions = session.cancellation
    ? [
        changeButton(session, 'Reschedule…', () => ask('reschedule', status)),
        changeButton(session, 'Cancel message…', () => ask('cancel', status)),
      ]
    : hint(CANCELLATION_OFF);
  return html`
    <article class="panel">
      <div class="row spread">
        <div class="row">
          <h2>${userText(id ?? 'Record')}</h2>
          ${stateBadge(status)}
        </div>
        <div class="row">${!isFinal(status) && actions}</div>
      </div>
      <div class="columns">
        <div class="stack">
          <p>${STATES[state].meaning}</p>
          ${facts([['Target', topic && userText(topic)], [due && (isFinal(status) ? 'Was due' : `Due ${relative(due)}`), due && time(due)], ['Written', message && time(message.written)], ['Origin', message?.origin], ...evidenceFacts(status)])}
        </div>
        ${message?.content ? recordContent(message.content, session) : empty('The content is not available', 'This search did not read the record itself.')}
      </div>
    </article>
  `;
}

/** @param {Api['FindResult']['history']} events */
function timeline(events) {
  if (events.length === 0) return empty('No events', 'Replicas record them with DELAYLINE_HISTORY=on.');
  const items = events.map(
    ({ at, event, origin, detail }) => html`
      <li class=${{ delivered: 'good', rejected: 'critical' }[event] ?? 'accent'}>
        <p>
          <b>${sentenceCase(event)}</b>
          ${hint([origin, detail].filter(Boolean).join(' · '))}
        </p>
        ${time(at)}
      </li>
    `,
  );
  return html`<ol class="timeline">${items}</ol>`;
}
