import { button, heading, hint, link, loaded, notice, panel } from '../components/elements.js';
import { Histogram } from '../components/histogram.js';
import { ParkedMessages } from '../components/parked-messages.js';
import { PurgeHint } from '../components/purges.js';
import { useQuery } from '../lib/api.js';
import { bothTimes, count, DAY, duration, HOUR, MINUTE, plural, relative, timeRange } from '../lib/format.js';
import { navigate, url } from '../lib/router.js';
import { h, html, useState } from '../vendor/preact.js';

const SPANS = { Month: 30 * DAY, Week: 7 * DAY, Day: DAY, Hour: HOUR, Minute: MINUTE };
const STEPS = [MINUTE, 5 * MINUTE, 15 * MINUTE, HOUR, 2 * HOUR, 6 * HOUR];
const MAX_BARS = 120;
const MAX_LISTED_BURSTS = 3;

/** @param {ViewProps} props */
export function ScheduleView({ session, parameters }) {
  const [openedAt] = useState(Date.now());
  const { from, span, step, bar } = visibleRange(parameters, openedAt);
  /** @type {Query<Api['Histogram']>} */
  const counts = useQuery(
    url('/api/schedule', { from, to: from + span, stepMinutes: step / MINUTE }),
    () => MINUTE / 2,
  );
  /** @type {Query<Api['BurstForecast']>} */
  const forecast = useQuery('/api/schedule/bursts', () => MINUTE);
  const show = (/** @type {object} */ changes) =>
    navigate(url('/schedule', { from, span, topic: parameters.topic, ...changes }));

  const spans = Object.entries(SPANS).map(([label, length]) =>
    button(label, () => show({ from: bar ?? (from > openedAt ? from : null), span: length }), {
      'aria-pressed': length === span,
    }),
  );
  const controls = html`
    <div class="row">
      ${button('Zoom into the bar', () => show({ from: bar, span: step }), { disabled: !bar || span === step })}
      ${button('← Earlier', () => show({ from: Math.max(Date.now(), from - span) }), { disabled: from <= Date.now() })}
      ${button('Now', () => show({ from: Date.now() }))} ${button('Later →', () => show({ from: from + span }))}
    </div>
  `;
  const chart = loaded(counts, ({ buckets, note }) => [
    html`<p><b>${total(buckets)}</b> in bars of ${duration(step)}${hint(timeRange(from, from + span))}</p>`,
    buckets.some(({ records }) => records > 0) && h(PurgeHint, {}),
    h(Histogram, {
      bars: buckets.map((bucket) => toBar(bucket, step, bar, forecast.value)),
      step,
      onSelect: (start) => show({ bar: start }),
      onZoom: (start, end) => show({ from: Math.round(start), span: Math.round(end - start) }),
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
    html`<section class="stack" aria-label="Bursts">${loaded(forecast, bursts)}</section>`,
    panel('Due over time', controls, chart),
    h(ParkedMessages, {
      session,
      from: bar ?? from,
      to: bar ? bar + step : from + span,
      parameters: { ...parameters, from: String(from) },
    }),
  ];
}

/**
 * Aligns the range in the URL with whole bars. All values are milliseconds.
 * @param {ViewProps['parameters']} parameters
 * @param {number} now
 */
function visibleRange(parameters, now) {
  const instant = (/** @type {string | undefined} */ text) => (/^\d{13}$/.test(text ?? '') ? Number(text) : undefined);
  const span = Math.min(SPANS.Month, Math.max(MINUTE, Number(parameters.span) || SPANS.Week));
  const step = STEPS.find((length) => span / length <= MAX_BARS) ?? DAY;
  const from = instant(parameters.from) ?? now;
  return { from: from - (from % step), span: Math.ceil(span / step) * step, step, bar: instant(parameters.bar) };
}

/** @param {Api['Bucket'][]} buckets */
function total(buckets) {
  const records = buckets.reduce((sum, bucket) => sum + bucket.records, 0);
  const cancelled = buckets.reduce((sum, bucket) => sum + bucket.cancelled, 0);
  const all = plural(records, 'message');
  return cancelled > 0 ? `${all}: ${count(cancelled)} cancelled, ${count(records - cancelled)} remaining` : all;
}

/**
 * @param {Api['Histogram']['buckets'][number]} bucket
 * @param {number} step
 * @param {number} [selected]
 * @param {Api['BurstForecast'] | null} [forecast]
 * @returns {import('../components/histogram.js').Bar}
 */
function toBar({ start: startTime, records }, step, selected, forecast) {
  const start = Date.parse(startTime);
  if (start === selected) return { start, records, color: 'text' };
  const hasBurst = forecast?.bursts.some(({ minute }) => Math.floor((Date.parse(minute) - start) / step) === 0);
  return { start, records, color: hasBurst ? 'critical' : 'accent' };
}

/** @param {Api['BurstForecast']} forecast */
function bursts({ replicas, recordsPerSecond, bursts }) {
  if (replicas === 0) return notice('critical', 'No replica is running, so nothing will be delivered on time.');
  const capacity = `${plural(replicas, 'replica')}, at an assumed ${count(recordsPerSecond)} messages per second,`;
  if (bursts.length === 0)
    return notice(
      'good',
      `No burst is at risk: ${capacity} can deliver the next 31 days’ counted messages within 2 s.`,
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
      link('/manual/docs/operations.md#scaling', 'How to scale'),
    ]),
  ];
}
