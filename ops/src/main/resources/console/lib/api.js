import { useEffect, useLayoutEffect, useState } from '../vendor/preact.js';
import { storedToken } from './token.js';

const CHANGED = 'changed';

/**
 * Calls the console's API. A request with a body is a POST.
 * @param {string} path
 * @param {{body?: object, signal?: AbortSignal}} options
 * @throws {Error} with a message for the operator, and with the `status` and `suggestions` of a response
 */
export async function request(path, { body, signal }) {
  const headers = new Headers(body && { 'Content-Type': 'application/json' });
  const token = storedToken();
  if (token) headers.set('Authorization', `Bearer ${token}`);
  const response = await fetch(path, {
    method: body ? 'POST' : 'GET',
    headers,
    body: JSON.stringify(body),
    signal,
  }).catch((cause) => {
    throw new Error('The console does not respond. Check that “delayline console” is still running.', { cause });
  });
  if (response.ok) return response.json();
  if (response.status === 401) dispatchEvent(new Event('unauthorized'));
  const { error, suggestions } = await response.json().catch(() => ({}));
  const { status } = response;
  throw Object.assign(new Error(error ?? `The request failed with HTTP ${status}.`), { status, suggestions });
}

export const announceChange = () => dispatchEvent(new Event(CHANGED));

/**
 * Makes a change and announces it. A change that failed may have taken effect, unless it was refused.
 * @param {string} path
 * @param {object} body
 */
export async function change(path, body) {
  const result = await request(path, { body }).catch((failure) => {
    if (!(failure.status < 500)) announceChange();
    throw failure;
  });
  announceChange();
  return result;
}

/**
 * Discards a query's value after every change, and reads it again.
 * @template T
 * @param {Query<T>} query
 */
export function useReloadOnChange(query) {
  useLayoutEffect(() => {
    addEventListener(CHANGED, query.reload);
    return () => removeEventListener(CHANGED, query.reload);
  });
  return query;
}

/**
 * Keeps the latest reading for a key. After another key or a reload, it has none until `read` shows one.
 * @template T
 * @param {string} key
 * @param {(show: (reading: Reading<T>) => void, signal: AbortSignal) => void} read
 * @param {unknown} [refresh] another value reads again, but keeps the reading meanwhile
 * @returns {Query<T>}
 */
export function useReading(key, read, refresh) {
  const [result, setResult] = useState(/** @type {Reading<T> & {version?: string}} */ ({}));
  const [reloads, setReloads] = useState(0);
  const version = `${reloads} ${key}`;
  useEffect(() => {
    const controller = new AbortController();
    const { signal } = controller;
    read((reading) => signal.aborted || setResult({ ...reading, version }), signal);
    return () => controller.abort();
  }, [version, refresh]);
  const reload = () => setReloads((count) => count + 1);
  return result.version === version ? { ...result, reload } : { reload };
}

/**
 * Loads a path, and again whenever it changes. A hidden tab does not poll.
 * @template T
 * @param {string} path
 * @param {(value: T | undefined) => number | false} [pollAfter] the milliseconds until the next request, if any
 * @returns {Query<T>}
 */
export function useQuery(path, pollAfter = () => false) {
  return useReading(path, async function load(show, signal) {
    const reading = await request(path, { signal }).then(
      (value) => ({ value }),
      ({ message, suggestions }) => ({ value: undefined, error: message, suggestions }),
    );
    if (signal.aborted) return;
    show(reading);
    const delay = pollAfter(reading.value);
    // Browsers suspend animation frames while a tab is hidden.
    if (delay) setTimeout(() => requestAnimationFrame(() => load(show, signal)), delay);
  });
}
