import { button, heading, hint, link, loaded, notice, panel } from '../components/elements.js';
import { topicFilter, useSubmit } from '../components/forms.js';
import { Histogram } from '../components/histogram.js';
import { overdueNotice, useOverdue } from '../components/overdue.js';
import { ParkedMessages } from '../components/parked-messages.js';
import { PurgeHint } from '../components/purges.js';
import { useQuery, useReloadOnChange } from '../lib/api.js';
import {
  bothTimes,
  count,
  DAY,
  duration,
  HOUR,
  messageCount,
  MINUTE,
  plural,
  relative,
  timeRange,
} from '../lib/format.js';
import { navigate, url } from '../lib/router.js';
import { h, html, useState } from '../vendor/preact.js';

const SPANS = { Month: 30 * DAY, Week: 7 * DAY, Day: DAY, Hour: HOUR, Minute: MINUTE };
const STEPS = [MINUTE, 5 * MINUTE, 15 * MINUTE, HOUR, 2 * HOUR, 6 * HOUR];
const MAX_BARS = 120;
const MAX_LISTED_BURSTS = 3;
const NEXT_ONLY = ', counting only the next occurrence of each series';
const COUNTS_LAG =
  'New messages and changes can take a minute to be counted, or an hour under steady load. The list below is current.';

/** @param {ViewProps} props */
export function ScheduleView({ session, parameters }) {
  const [openedAt] = useState(Date.now());
  const { topic } = parameters;
  const { start, from, to, span, step, bar } = visibleRange(parameters, openedAt);
  /** @type {Query<Api['Histogram']>} */
  const counts = useReloadOnChange(
    useQuery(
      url('/api/schedule', { from, to, stepMinutes: step / MINUTE, topic }),
      () => !topic && MINUTE / 2, // Counting one target reads the table.
    ),
  );
  const overdue = useOverdue(topic);
  const oldestDue = overdue.value?.oldestDue;
  /** @type {Query<Api['BurstForecast']>} */
  const forecast = useQuery('/api/schedule/bursts', () => MINUTE);
  const show = (/** @type {object} */ changes) => navigate(url('/schedule', { from: start, span, topic, ...changes }));
  const { onSubmit } = useSubmit((fields) => {
    show({ bar, topic: fields.topic?.trim() });
    counts.reload();
  });
  const filter = html`
    <form class="row" onSubmit=${onSubmit}>
      ${topicFilter(topic)}
      <button>Filter</button>
    </form>
  `;

  const spans = Object.entries(SPANS).map(([label, length]) =>
    button(label, () => show({ from: bar ?? (start > openedAt ? start : null), span: length }), {
      'aria-pressed': length === span,
    }),
  );
  const controls = html`
    <div class="row">
      ${button('Zoom into the bar', () => show({ from: bar, span: step }), { disabled: !bar || span === step })}
      ${button('← Earlier', () => show({ from: Math.max(Date.now(), start - span) }), { disabled: start <= Date.now() })}
      ${button('Now', () => show({ from: Date.now() }))} ${button('Later →', () => show({ from: start + span }))}
    </div>
  `;
  const chart = loaded(counts, ({ buckets, atLeast, hasSeries, note, warnings }) => [
    html`
      <p>
        <b>${messageCount(total(buckets), atLeast)}</b> in bars of ${duration(step)}${hasSeries && NEXT_ONLY}${hint(timeRange(from, to))}
      </p>
    `,
    !topic && hint(COUNTS_LAG),
    oldestDue && hint('The chart omits the overdue messages.'),
    warnings.map(hint),
    !topic && buckets.some(({ records }) => records > 0) && h(PurgeHint, {}),
    h(Histogram, {
      bars: buckets.map((bucket) => toBar(bucket, step, bar, forecast.value)),
      step,
      atLeast,
      onSelect: (selected) => show({ bar: selected }),
      onZoom: (first, end) => show({ from: Math.round(first), span: Math.round(end - first) }),
    }),
    html`
      <details>
        <summary>The counts are approximate</summary>
        ${note} The burst forecast spreads each minute’s count evenly over the seconds in which anything is due, so it
        understates a spike amid steady traffic. It assumes the replicas that run now, although auto scaling may add more.
      </details>
    `,
  ]);
  return [
    heading('Schedule', 'What falls due, and when.', html`<div class="row">${spans}</div>`),
    filter,
    overdueNotice(overdue),
    html`<section class="stack" aria-label="Bursts">${loaded(forecast, (value) => bursts(value, Boolean(oldestDue)))}</section>`,
    panel('Due over time', controls, chart),
    !(topic && counts.error && !oldestDue) &&
      h(ParkedMessages, {
        session,
        from: bar ?? from,
        to: bar ? bar + step : to,
        overdue: (bar ?? from) <= Date.now() ? overdue : null,
        parameters: { ...parameters, from: String(start) },
      }),
  ];
}

/**
 * Widens the range in the URL to whole bars. All values are milliseconds.
 * @param {ViewProps['parameters']} parameters
 * @param {number} now
 */
function visibleRange(parameters, now) {
  const instant = (/** @type {string | undefined} */ text) => (/^\d{13}$/.test(text ?? '') ? Number(text) : undefined);
  const span = Math.min(SPANS.Month, Math.max(MINUTE, Number(parameters.span) || SPANS.Week));
  const step = STEPS.find((length) => span / length <= MAX_BARS) ?? DAY;
  const start = instant(parameters.from) ?? now;
  const to = Math.ceil((start + span) / step) * step;
  return { start, from: start - (start % step), to, span, step, bar: instant(parameters.bar) };
}

/** @param {Api['Bucket']} bucket */
const remaining = ({ records, cancelled }) => records - cancelled;

/** @param {Api['Bucket'][]} buckets */
const total = (buckets) => buckets.map(remaining).reduce((a, b) => a + b, 0);

/**
 * @param {Api['Histogram']['buckets'][number]} bucket
 * @param {number} step
 * @param {number} [selected]
 * @param {Api['BurstForecast'] | null} [forecast]
 * @returns {import('../components/histogram.js').Bar}
 */
function toBar(bucket, step, selected, forecast) {
  const start = Date.parse(bucket.start);
  const records = remaining(bucket);
  if (start === selected) return { start, records, color: 'text' };
  const hasBurst = forecast?.bursts.some(({ minute }) => Math.floor((Date.parse(minute) - start) / step) === 0);
  return { start, records, color: hasBurst ? 'critical' : 'accent' };
}

/** @type {(forecast: Api['BurstForecast'], hasOverdue: boolean) => Content} */
function bursts({ replicas, recordsPerSecond, bursts }, hasOverdue) {
  if (replicas === 0) return notice('critical', 'No replica is running, so nothing will be delivered on time.');
  const capacity = `${plural(replicas, 'replica')}, at an assumed ${count(recordsPerSecond)} messages per second,`;
  if (bursts.length === 0)
    return (
      !hasOverdue &&
      notice('good', `No burst is at risk: ${capacity} can deliver the next 31 days’ counted messages within 2 s.`)
    );
  const warnings = bursts.slice(0, MAX_LISTED_BURSTS).map(({ minute, records, latenessMillis }) =>
    notice(
      'critical',
      html`
        <p>
          <b>${count(records)} messages due ${relative(minute)} would be up to ${duration(latenessMillis)} late.</b>
          ${hint(bothTimes(minute))}
        </p>
      `,
      link(
        url('/schedule', { from: Date.parse(minute) - HOUR / 2, span: HOUR, bar: Date.parse(minute) }),
        'Show the burst',
      ),
    ),
  );
  const more = bursts.length > warnings.length ? ' More follow, shown as red bars.' : '';
  return [
    ...warnings,
    hint([
      `${capacity} cannot deliver these within 2 s.${more} `,
      link('/manual/docs/operator/operations.md#scaling', 'How to scale'),
    ]),
  ];
}
