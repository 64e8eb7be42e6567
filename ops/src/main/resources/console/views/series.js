import { useChange } from '../components/change.js';
import { empty, heading, hint, link, loaded, panel, table, time, userText } from '../components/elements.js';
import { changeButton, topicFilter, useSubmit } from '../components/forms.js';
import { NameProblems } from '../components/name-problems.js';
import { pager } from '../components/pager.js';
import { isRunning, seriesBadge, seriesNotes, seriesPanel, seriesSchedule } from '../components/series.js';
import { useQuery, useReloadOnChange } from '../lib/api.js';
import { relative, SECOND } from '../lib/format.js';
import { navigate, url } from '../lib/router.js';
import { h, html } from '../vendor/preact.js';

const REFRESH = 30 * SECOND;

/** @param {ViewProps} props */
export function SeriesView(props) {
  const { topic, id } = props.parameters;
  return [
    heading(
      'Series',
      'Recurring messages, their next occurrences, and those that are overdue.',
      id && link('/series', 'All series'),
    ),
    id ? h(OneSeries, { ...props, key: `${topic} ${id}` }) : h(SeriesList, props),
  ];
}

/** @param {ViewProps} props */
function OneSeries({ session, parameters: { topic, id } }) {
  /** @type {Query<Api['Series']>} */
  const query = useReloadOnChange(useQuery(url('/api/series/details', { topic, id }), () => REFRESH));
  const change = useChange();
  return [
    change.outcome,
    loaded(query, (series) => seriesPanel(series, session, () => change.ask('stop', series))),
    change.dialog,
  ];
}

/** @param {ViewProps} props */
function SeriesList({ session, parameters }) {
  const { topic, show, cursor } = parameters;
  /** @type {Query<Api['SeriesPage']>} */
  const query = useReloadOnChange(useQuery(url('/api/series', { topic, show, cursor }), () => REFRESH));
  const change = useChange();
  const { onSubmit } = useSubmit((fields) => {
    navigate(url('/series', { topic: fields.topic?.trim(), show: fields.show }));
    query.reload();
  });
  const filter = html`
    <form class="row" onSubmit=${onSubmit} key=${`${topic} ${show}`}>
      ${topicFilter(topic)}
      <select name="show" aria-label="State">
        <option value="">All states</option>
        <option value="overdue" selected=${show === 'overdue'}>Overdue</option>
      </select>
      <button>Filter</button>
    </form>
  `;

  /** @param {Api['Series']} series */
  const stop = (series) => isRunning(series) && changeButton(session, 'Stop…', () => change.ask('stop', series));

  return panel(
    'Series that have not ended',
    filter,
    change.outcome,
    loaded(query, (page) => [
      topic && page.series.length === 0 && h(NameProblems, { topic }),
      seriesTable(page, stop),
      seriesNotes(page.series),
      pager(parameters, page.next),
    ]),
    change.dialog,
  );
}

/** @type {(page: Api['SeriesPage'], actions: (series: Api['Series']) => Content) => Content} */
function seriesTable({ series, next: cursor }, actions) {
  if (series.length === 0) {
    return cursor
      ? empty('Nothing found so far', 'The next page continues the search.')
      : empty('No series found', 'A record with delay-every or delay-cron, and a delay-id, defines a series.');
  }
  return table(series, [
    ['Id', ({ topic, id }) => link(url('/series', { topic, id }), userText(id))],
    ['Target', ({ topic }) => userText(topic)],
    ['Schedule', seriesSchedule],
    ['State', seriesBadge],
    [
      'Next occurrence',
      ({ next: [first] }) => first && [time(first.due), hint(first.cancelled ? 'cancelled' : relative(first.due))],
    ],
    ['Actions', actions, 'right'],
  ]);
}
