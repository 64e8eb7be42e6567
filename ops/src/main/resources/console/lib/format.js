export const SECOND = 1000;
export const MINUTE = 60 * SECOND;
export const HOUR = 60 * MINUTE;
export const DAY = 24 * HOUR;

const UNKNOWN = '–';

/** @param {Intl.NumberFormatOptions} options */
function numberFormat(options) {
  const { format } = new Intl.NumberFormat('en-US', options);
  return (/** @type {number | null | undefined} */ value) => (value == null ? UNKNOWN : format(value));
}

export const count = numberFormat({ maximumFractionDigits: 0 });
export const compact = numberFormat({ notation: 'compact', maximumSignificantDigits: 3 });
export const usd = numberFormat({ style: 'currency', currency: 'USD' });
const decimal = numberFormat({ maximumFractionDigits: 1 });

/** @param {number | null | undefined} perSecond */
export const rate = (perSecond) => (perSecond == null ? UNKNOWN : `${compact(Number(perSecond.toFixed(2)))}/s`);

/** @type {(amount: number, noun: string) => string} */
export const plural = (amount, noun) => `${count(amount)} ${noun}${amount === 1 ? '' : 's'}`;

/**
 * Words a count of messages, which is only a lower bound if its search did not finish.
 * @type {(amount: number, atLeast: boolean) => string}
 */
export function messageCount(amount, atLeast) {
  if (!atLeast) return plural(amount, 'message');
  return amount > 0 ? `At least ${plural(amount, 'message')}` : 'An unknown number of messages';
}

/** @param {number | null | undefined} millis */
export function duration(millis) {
  if (millis == null) return UNKNOWN;
  if (millis >= DAY) return `${decimal(millis / DAY)} d`;
  if (millis >= HOUR) return `${decimal(millis / HOUR)} h`;
  if (millis >= MINUTE) return `${decimal(millis / MINUTE)} min`;
  return millis >= SECOND ? `${decimal(millis / SECOND)} s` : `${count(millis)} ms`;
}

/** @param {string | number} time */
export function relative(time) {
  const ahead = Math.round((new Date(time).getTime() - Date.now()) / SECOND) * SECOND;
  if (ahead === 0) return 'now';
  return ahead > 0 ? `in ${duration(ahead)}` : `${duration(-ahead)} ago`;
}

const localFormat = new Intl.DateTimeFormat('en-US', {
  year: 'numeric',
  month: 'short',
  day: 'numeric',
  hour: '2-digit',
  minute: '2-digit',
  second: '2-digit',
  hourCycle: 'h23',
  timeZoneName: 'short',
});

/** @param {string | number} time */
export const localTime = (time) => localFormat.format(new Date(time));

/** @param {string | number} time */
export const utcTime = (time) =>
  new Date(time)
    .toISOString()
    .replace('T', ' ')
    .replace(/\.\d+Z/, ' UTC');

/** @param {string | number} time */
export const isLocalUtc = (time) => new Date(time).getTimezoneOffset() === 0;

/**
 * Shows the local time and UTC, or only one if they are equal.
 * @param {string | number} time
 */
export const bothTimes = (time) => (isLocalUtc(time) ? utcTime(time) : `${localTime(time)} (${utcTime(time)})`);

/** @type {(from: number, to: number) => string} */
export function timeRange(from, to) {
  const utc = `${utcTime(from)} to ${utcTime(to)}`;
  return isLocalUtc(from) && isLocalUtc(to) ? utc : `${localTime(from)} to ${localTime(to)} (${utc})`;
}

/**
 * Turns a constant such as TOO_LATE into “Too late”.
 * @param {string} name
 */
export const sentenceCase = (name) => name.charAt(0).toUpperCase() + name.slice(1).toLowerCase().replace(/[_-]/g, ' ');

/**
 * Escapes invisible characters, including those that change the text direction.
 * @param {string} text
 */
export const printable = (text) =>
  text.replace(/[^\P{C}\n\t]/gu, (character) => `\\u{${character.codePointAt(0)?.toString(16)}}`);
