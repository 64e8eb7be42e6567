import { badge, empty, facts, figure, hint, link, loaded, panel, table, time } from '../components/elements.js';
import { LineChart } from '../components/line-chart.js';
import { overdueNotice, useOverdue } from '../components/overdue.js';
import { PurgeHint, Purges } from '../components/purges.js';
import { useQuery } from '../lib/api.js';
import {
  compact,
  count,
  duration,
  messageCount,
  plural,
  rate,
  relative,
  SECOND,
  sentenceCase,
  usd,
} from '../lib/format.js';
import { h, html } from '../vendor/preact.js';

/** @type {Record<Api['HealthLevel'], {tone: Tone, title: string, summary: string}>} */
const VERDICTS = {
  HEALTHY: {
    tone: 'good',
    title: 'Healthy',
    summary: 'Deliveries are on time, nothing is throttled, and every replica is ready.',
  },
  CHECKING: { tone: 'neutral', title: 'Checking…', summary: 'The console is waiting for its first readings.' },
  WARNING: { tone: 'warning', title: 'Needs attention', summary: 'Each finding links to its runbook.' },
  CRITICAL: { tone: 'critical', title: 'Unhealthy', summary: 'Deliveries are affected. Start with the first runbook.' },
};

export function OverviewView() {
  /** @type {Query<Api['Overview']>} */
  const query = useQuery('/api/overview', (overview) => (overview && isIncomplete(overview) ? 300 : 2 * SECOND));
  return loaded(
    query,
    (overview) => html`
      <div class="summary">${verdict(overview.health)} ${h(Waiting, { backlog: overview.services.backlog })}</div>
      ${h(Purges, {})}
      <div class="pipeline">${stages(overview)}</div>
      <div class="columns plots">${plots(overview.history)}</div>
      ${panel('Cost', 'AWS requests, without storage and compute', cost(overview.cost))}
      ${panel('Replicas', 'Totals since each replica started', loaded(overview.replicas, replicaTable))}
    `,
  );
}

/** @param {Api['Overview']} overview */
const isIncomplete = ({ services, replicas }) =>
  [replicas, ...Object.values(services)].some(({ value, error }) => value === null && error === null);

/** @param {Api['Overview']['health']} health */
function verdict({ level, reasons }) {
  const { tone, title, summary } = VERDICTS[level];
  const items = reasons.map(
    (reason) => html`
      <li>
        ${badge(VERDICTS[reason.level].tone, sentenceCase(reason.level))}
        <p>${reason.text}</p>
        ${link(`/manual/ops/runbooks/${reason.runbook}.md`, `Runbook: ${reason.runbook}`)}
      </li>
    `,
  );
  return html`
    <section class="panel verdict ${tone}" aria-label="Health">
      <div class="row spread">
        <div role="status">
          <h1>${title}</h1>
          <p>${summary}</p>
        </div>
        ${time(Date.now())}
      </div>
      ${items.length > 0 && html`<ul>${items}</ul>`}
    </section>
  `;
}

/** @param {Api['Overview']} overview */
function stages({ services, rates, replicas, history }) {
  const held = (replicas.value ?? []).flatMap(({ status }) => status.value?.held ?? []);
  const burst = services.burstQueue.value;
  return [
    panel(
      'Delay topic',
      'Kafka',
      figure(rate(rates?.accepted), 'accepted, last minute'),
      loaded(services.consumerLag, (lag) =>
        facts([
          ['Consumer lag', plural(lag, 'record')],
          ['Dead letters', rate(rates?.rejected)],
        ]),
      ),
    ),
    panel(
      'Table',
      'DynamoDB',
      figure(rate(rates?.parked), 'parked, last minute'),
      loaded(services.promotion, ({ lagSeconds, shards }) =>
        facts([
          ['Promotion lag', `${count(lagSeconds)} s`],
          [`Promoted, ${plural(shards, 'shard')}`, rate(rates?.promoted)],
        ]),
      ),
    ),
    panel(
      'Queue',
      'SQS',
      figure(rate(rates?.dequeued), 'drained, last minute'),
      loaded(services.queue, (depth) =>
        facts([
          ['Receive lag', plural(depth.visible, 'bundle')],
          ['Delayed / in flight', `${compact(depth.delayed)} / ${compact(depth.inFlight)}`],
          ['Burst bundles', count(burst && burst.delayed + burst.visible + burst.inFlight)],
        ]),
      ),
    ),
    panel(
      'Delivery',
      'Target topics',
      figure(rate(rates?.delivered), 'delivered, last minute'),
      facts([
        ['Lateness p99', duration(history.at(-1)?.latenessMillis.p99)],
        ['Held in memory', count(held.length ? held.reduce((a, b) => a + b) : null)],
      ]),
    ),
  ];
}

/** @type {Record<string, import('../components/line-chart.js').Line[]>} */
const LINES = {
  lateness: [
    { label: 'p50', tone: 'good', value: (point) => point.latenessMillis.p50 },
    { label: 'p99', tone: 'accent', value: (point) => point.latenessMillis.p99 },
    { label: 'max', tone: 'warning', value: (point) => point.latenessMillis.max },
    { label: 'promise', tone: 'critical', value: () => 2 * SECOND, dash: [5, 5] },
  ],
  throughput: [
    { label: 'accepted', tone: 'accent', value: (point) => point.rates?.accepted },
    { label: 'delivered', tone: 'good', value: (point) => point.rates?.delivered },
    { label: 'rejected', tone: 'critical', value: (point) => point.rates?.rejected },
  ],
  throttles: [
    { label: 'DynamoDB', tone: 'warning', value: (point) => point.rates?.dynamodbThrottles },
    { label: 'SQS', tone: 'accent', value: (point) => point.rates?.sqsThrottles },
  ],
};

/** @param {Api['Point'][]} points */
const plots = (points) => [
  panel(
    'Lateness',
    'Slowest replica, over one minute',
    h(LineChart, { points, lines: LINES.lateness, format: duration, isLogarithmic: true }),
  ),
  panel('Throughput', 'Records', h(LineChart, { points, lines: LINES.throughput, format: rate })),
  panel('Throttles', 'Calls and batch entries', h(LineChart, { points, lines: LINES.throttles, format: rate })),
];

/** @param {{backlog: Reading<Api['Backlog']>}} props */
function Waiting({ backlog }) {
  const overdue = useOverdue();
  /** @param {Api['Backlog']} counts */
  function total({ asOf, remaining, lastDue }) {
    const age = relative(Math.min(Date.parse(asOf), Date.now() - SECOND));
    const messages = messageCount(
      remaining + (overdue.value?.messages ?? 0),
      overdue.value?.atLeast ?? Boolean(overdue.error),
    );
    return [
      figure(
        messages,
        `Counted ${age}, without delays under a minute that are not overdue, and with only the next occurrence of each series. New messages and changes can take a while to show.`,
      ),
      lastDue && h(PurgeHint, {}),
    ];
  }
  return panel('Waiting', link('/schedule', 'Open the schedule'), loaded(backlog, total), overdueNotice(overdue));
}

/** @param {Api['Overview']['cost']} figures */
const cost = ({ perMonth, shortPerMillion, parkedPerMillion, indexPerMillion }) => html`
  <div class="figures">
    ${figure(usd(perMonth), 'per month at the plotted load')}
    ${figure(usd(shortPerMillion), 'per million short delays')} ${figure(usd(parkedPerMillion), 'per million parked')}
    ${indexPerMillion != null && figure(usd(indexPerMillion), 'per million indexed ids')}
  </div>
  ${[shortPerMillion, parkedPerMillion].includes(null) && hint('A price per million appears once a message has completed that path.')}
`;

/** @param {Api['Replica'][]} replicas */
function replicaTable(replicas) {
  if (replicas.length === 0) return empty('No replica is running', 'Messages wait until one starts.');
  return table(
    replicas.map(({ address, status }) => ({ address, status: status.value })),
    [
      ['Address', ({ address }) => html`<code>${address}</code>`],
      ['State', ({ status }) => replicaState(status)],
      ['Partitions', ({ status }) => count(status?.partitions.assigned), 'right'],
      ['Paused', ({ status }) => count(status?.partitions.paused), 'right'],
      ['Held', ({ status }) => count(status?.held), 'right'],
      ['Accepted', ({ status }) => count(status?.records.accepted), 'right'],
      ['Delivered', ({ status }) => count(status?.records.delivered), 'right'],
      ['Lateness p99', ({ status }) => duration(status?.latenessMillis.p99), 'right'],
    ],
  );
}

/** @param {Api['ReplicaStatus'] | null} status */
function replicaState(status) {
  if (!status) return badge('warning', 'Unreachable');
  if (status.state !== 'RUNNING') return badge('neutral', sentenceCase(status.state));
  if (status.whyNotReady.length) return badge('critical', 'Not ready');
  return status.problems.length ? badge('warning', plural(status.problems.length, 'problem')) : badge('good', 'Ready');
}
