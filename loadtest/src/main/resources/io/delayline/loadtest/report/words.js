'use strict';

// How numbers are written: thousands apart, small ones with three digits that count, a dash for none.
const whole = new Intl.NumberFormat('en', {maximumFractionDigits: 0});
const three = new Intl.NumberFormat('en', {maximumSignificantDigits: 3});
const two = new Intl.NumberFormat('en', {maximumSignificantDigits: 2});
const thousandths = new Intl.NumberFormat('en', {minimumFractionDigits: 3, maximumFractionDigits: 3});
const fractions = new Intl.NumberFormat('en', {maximumFractionDigits: 3});

const isNumber = value => typeof value === 'number' && Number.isFinite(value);
const orDash = format => value => isNumber(value) ? format(value) : '–';

const number = orDash(value => (Math.abs(value) < 100 ? three : whole).format(value));
const price = orDash(value => (value < 100 ? two : whole).format(value));
const aligned = orDash(value => value === 0 ? '0' : thousandths.format(value));

/** Rounded down, so that only what is all reads 100 %. */
const percent = orDash(share => {
  const digits = share > 0.99 ? 1000 : 10;
  return `${fractions.format(Math.floor(share * 100 * digits + 1e-6) / digits)} %`;
});

/** From one value to another: relative, but for what grows from nothing; empty where it is less than 1 %. */
function change(from, to) {
  if (!isNumber(from) || !isNumber(to) || Math.abs(to - from) < 0.01 * from) return '';
  const sign = to > from ? '+' : '−';
  return from === 0 ? (to === 0 ? '' : `${sign}${number(Math.abs(to))}`)
    : `${sign}${whole.format(Math.abs(to / from - 1) * 100)} %`;
}

/** Time on an axis that is so many seconds long. */
function clock(seconds, span) {
  if (span <= 180) return number(seconds).replace('-', '−');
  const [large, small] = span <= 10800 ? [60, 1] : [3600, 60];
  const rest = Math.floor(Math.abs(seconds) % large / small);
  return `${seconds < 0 ? '−' : ''}${Math.floor(Math.abs(seconds) / large)}:${String(rest).padStart(2, '0')}`;
}

const clockUnit = span => span <= 180 ? 'seconds' : span <= 10800 ? 'minutes:seconds' : 'hours:minutes';

function moment(text) {
  const time = new Date(text);
  return Number.isNaN(time.getTime())
    ? String(text)
    : `${time.toLocaleString('en-GB', {dateStyle: 'long', timeStyle: 'short', timeZone: 'UTC'})} UTC`;
}

/** An element. Strings among its children stay text, whatever they contain. */
function element(name, attributes, ...children) {
  const made = document.createElement(name);
  for (const [key, value] of Object.entries(attributes)) {
    if (value != null && value !== false) made.setAttribute(key, value);
  }
  made.append(...children.flat(Infinity).filter(child => child != null));
  return made;
}
