// Stateless building blocks. Preact inserts every interpolated string as text, never as markup.

import { isLocalUtc, localTime, printable, utcTime } from '../lib/format.js';
import { html } from '../vendor/preact.js';

/** @type {(title: string, subtitle: string, actions?: Content) => Content} */
export const heading = (title, subtitle, actions) => html`
  <div class="row spread">
    <div>
      <h1>${title}</h1>
      <p class="muted">${subtitle}</p>
    </div>
    ${actions}
  </div>
`;

/** @type {(title: string, aside: Content, ...content: Content[]) => Content} */
export const panel = (title, aside, ...content) => html`
  <section class="panel" aria-label=${title}>
    <div class="row spread">
      <h2>${title}</h2>
      ${typeof aside === 'string' ? hint(aside) : aside}
    </div>
    ${content}
  </section>
`;

/** @type {(content: Content) => Content} */
export const hint = (content) => html`<small class="text">${content}</small>`;

/** @type {(tone: Tone, label: string) => Content} */
export const badge = (tone, label) => html`<span class="badge ${tone}">${label}</span>`;

/** @type {(tone: Tone, ...content: Content[]) => Content} */
export const notice = (tone, ...content) =>
  html`<div class="notice row spread ${tone}" role=${tone === 'critical' ? 'alert' : 'status'}>${content}</div>`;

/** @type {(title: string, advice: string) => Content} */
export const empty = (title, advice) => html`
  <p class="placeholder">
    <strong>${title}</strong>
    ${advice}
  </p>
`;

/** @type {(text: string) => Content} */
export const waiting = (text) => html`<p class="loading muted" role="status">${text}</p>`;

/** @type {(value: string, label: string) => Content} */
export const figure = (value, label) => html`
  <div>
    <p class="figure">${value}</p>
    ${hint(label)}
  </div>
`;

/** @type {(target: string, content: Content) => Content} */
export const link = (target, content) => html`<a href=${target}>${content}</a>`;

/** @type {(label: string, onClick: () => void, attributes?: object) => Content} */
export const button = (label, onClick, attributes) =>
  html`<button type="button" onClick=${onClick} ...${attributes}>${label}</button>`;

/**
 * Shows text from a record, isolated so that it cannot reorder the text around it.
 * @type {(value: string | null | undefined) => Content}
 */
export const userText = (value) =>
  value ? html`<bdi class="text">${printable(value)}</bdi>` : html`<span class="muted">none</span>`;

/** @type {(instant: string | number) => Content} */
export function time(instant) {
  const exact = new Date(instant).toISOString();
  const text = isLocalUtc(instant) ? utcTime(instant) : [localTime(instant), hint(utcTime(instant))];
  return html`<time datetime=${exact} title=${exact}>${text}</time>`;
}

/**
 * Lists names with their values, omitting those without a value.
 * @type {(entries: [Content, Content][]) => Content}
 */
export const facts = (entries) => html`
  <dl class="facts">
    ${entries.map(
      ([name, value]) =>
        value &&
        html`
          <dt>${name}</dt>
          <dd>${value}</dd>
        `,
    )}
  </dl>
`;

/**
 * On a narrow screen, each row of a table with more than two columns becomes a list of titles and values.
 * @template T
 * @param {T[]} rows
 * @param {[title: string, cell: (row: T) => Content, alignment?: 'right'][]} columns
 */
export function table(rows, columns) {
  const titles = columns.map(([title, , alignment]) => html`<th scope="col" class=${alignment}>${title}</th>`);
  const cells = (/** @type {T} */ row) =>
    columns.map(
      ([title, cell, alignment]) => html`<td class=${alignment} data-title=${title}><div>${cell(row)}</div></td>`,
    );
  return html`
    <div class="scroll">
      <table class=${columns.length > 2 ? 'wide' : null}>
        <thead><tr>${titles}</tr></thead>
        <tbody>
          ${rows.map((row) => html`<tr>${cells(row)}</tr>`)}
        </tbody>
      </table>
    </div>
  `;
}

/**
 * Shows a value, or else its error or loading state.
 * @template T
 * @param {Reading<T> & {reload?: () => void}} reading
 * @param {(value: T) => Content} show
 */
export function loaded({ value, error, reload }, show) {
  if (error) return notice('critical', error, reload && button('Try again', reload));
  return value == null ? html`<p class="placeholder loading" role="status">Loading…</p>` : show(value);
}
