import { bothTimes, compact, messageCount } from '../lib/format.js';
import { themeColor } from '../lib/theme.js';
import { html, useRef, useState } from '../vendor/preact.js';
import uPlot from '../vendor/uplot.js';
import { axes, useChart } from './chart.js';
import { hint } from './elements.js';

/** @typedef {{start: number, records: number, color: 'accent' | 'critical' | 'text'}} Bar */

const COLORS = ['accent', 'critical', 'text'];

/** Keeps a bar of one message visible beside a bar of millions. */
const MIN_HEIGHT = 0.015;

/**
 * A bar chart of a fixed time range. A click or Enter selects a bar, and dragging zooms.
 * @param {{bars: Bar[], step: number, atLeast: boolean, onSelect: (start: number) => void,
 *   onZoom: (from: number, to: number) => void}} props
 */
export function Histogram({ bars, step, atLeast, onSelect, onZoom }) {
  const [index, setIndex] = useState(-1);
  const zoom = useRef(onZoom);
  zoom.current = onZoom;
  const minimum = MIN_HEIGHT * Math.max(...bars.map(({ records }) => records));
  const { container, chart } = useChart(
    {
      height: 240,
      axes: axes((value) => (Number.isInteger(value) ? compact(value) : '')),
      scales: {
        x: { range: () => [bars[0].start, bars[0].start + bars.length * step] },
        y: { range: (_plot, _min, max) => [0, Math.max(4, max * 1.1)] },
      },
      series: [
        {},
        ...COLORS.map((color) => ({
          fill: () => themeColor(color),
          width: 0,
          paths: uPlot.paths.bars?.({ size: [0.8, Infinity] }),
          points: { show: false },
        })),
      ],
      cursor: { y: false, points: { show: false }, drag: { setScale: false, dist: 8 } },
      hooks: {
        setCursor: [({ cursor }) => setIndex(cursor.idx ?? -1)],
        setSelect: [
          ({ select, posToVal }) => zoom.current(posToVal(select.left, 'x'), posToVal(select.left + select.width, 'x')),
        ],
      },
    },
    [
      bars.map(({ start }) => start + step / 2),
      ...COLORS.map((color) =>
        bars.map((bar) => (bar.color === color && bar.records ? Math.max(minimum, bar.records) : null)),
      ),
    ],
  );

  function select() {
    const pointed = bars[chart.current?.cursor.idx ?? -1];
    if (pointed) onSelect(pointed.start);
  }

  /** @param {KeyboardEvent} event */
  function onKeyDown({ key }) {
    if (key === 'Enter') select();
    const next = {
      ArrowRight: bars.find((bar, i) => i > index && bar.records),
      ArrowLeft: bars.findLast((bar, i) => i < index && bar.records),
    }[key];
    if (next) chart.current?.setCursor({ left: chart.current.valToPos(next.start + step / 2, 'x'), top: 0 });
  }

  const bar = bars[index];
  const caption = bar
    ? `${messageCount(bar.records, atLeast)} from ${bothTimes(bar.start)}`
    : 'Click a bar to list its messages, or drag to zoom. With the keyboard, use ←, → and Enter.';
  return html`
    <div
      class="chart histogram"
      ref=${container}
      tabindex="0"
      role="application"
      aria-label="Histogram"
      onClick=${select}
      onKeyDown=${onKeyDown}
    ></div>
    <p aria-live="polite">${hint(caption)}</p>
  `;
}
