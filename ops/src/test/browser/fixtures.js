import { readFileSync } from 'node:fs';
import { AxeBuilder } from '@axe-core/playwright';
import { test as base, expect } from '@playwright/test';
import { Ajv } from 'ajv';
import { parse } from 'yaml';
import { ConsoleProcess, freePortOptions, LocalEnvironment } from './environment.js';

/** @import { Fixtures, Page, PlaywrightTestArgs, PlaywrightTestOptions, Response } from '@playwright/test' */

export const TOKEN = 'token-for-the-browser-tests';

/** @param {string} name */
export const markup = (name) => `"'></a><marquee><img src onerror>${name}&amp;</marquee><script>alert(1)</script>`;

/** @type {Fixtures<{}, {environment: LocalEnvironment, restricted: string}, PlaywrightTestArgs & PlaywrightTestOptions>} */
const fixtures = {
  environment: [
    async ({}, use) => {
      const environment = new LocalEnvironment(await freePortOptions());
      await environment.url;
      await use(environment);
      await environment.stop();
    },
    { scope: 'worker' },
  ],
  // The URL of a second console: read-only, without payloads, with a token, and with a fixed list of slow replicas.
  restricted: [
    async ({ environment }, use) => {
      const replicas = [...environment.output.matchAll(/replica \d +http:..([^/]+)/g)].map(
        (line) => `--replica=${line[1]}`,
      );
      const options = [...replicas, '--port', '0', '--replica-rate', '5', ...environment.connectionOptions];
      const server = new ConsoleProcess('../localstack/launch', ['console', ...options], { CONSOLE_TOKEN: TOKEN });
      await use(await server.url);
      await server.stop();
    },
    { scope: 'worker' },
  ],
  baseURL: async ({ environment }, use) => use(new URL(await environment.url).origin),
  extraHTTPHeaders: async ({ environment }, use) =>
    use({ Authorization: `Bearer ${(await environment.url).split('#token=')[1]}` }),
  // Fails any test that causes a script error, a blocked or outside request, or an undocumented response.
  async page({ page }, use) {
    /** @type {string[]} */
    const faults = [];
    page.on('pageerror', (error) => faults.push(String(error.stack)));
    page.on('console', (line) => /Content Security Policy|TrustedHTML/.test(line.text()) && faults.push(line.text()));
    page.on('request', (request) => new URL(request.url()).hostname !== '127.0.0.1' && faults.push(request.url()));
    page.on('response', async (response) => faults.push(...(await schemaErrors(response))));
    await use(page);
    await page.unrouteAll({ behavior: 'ignoreErrors' });
    expect(faults).toEqual([]);
  },
};

export const test = base.extend(fixtures);

const openApi = parse(readFileSync('src/main/resources/console/openapi.yaml', 'utf8'));
for (const schema of Object.values(openApi.components.schemas)) schema.additionalProperties = false;
const ajv = new Ajv({ strict: false, validateFormats: false }).addSchema(openApi, 'api');

/** @param {Response} response */
async function schemaErrors(response) {
  const { pathname } = new URL(response.url());
  // The body is gone if the page has navigated since.
  const body = pathname.startsWith('/api/') && (await response.json().catch(() => null));
  if (!body) return [];
  const operation = openApi.paths[pathname][response.request().method().toLowerCase()];
  const { content } = response.ok() ? operation.responses[200] : openApi.components.responses.Error;
  return ajv.validate(`api${content['application/json'].schema.$ref}`, body)
    ? []
    : [`${pathname}: ${JSON.stringify(ajv.errors)}`];
}

/** @type {(page: Page, name: string) => ReturnType<Page['locator']>} */
export const panel = (page, name) => page.getByRole('region', { name, exact: true });

/** @type {(page: Page, name: string) => Promise<void>} */
export const press = (page, name) => page.getByRole('button', { name, exact: true }).first().click();

/**
 * Confirms the open dialog while the page's reads are held back. Once the outcome shows, the page must say that it is
 * reading, and offer no change. Returns when it has read everything again.
 * @type {(page: Page, label: string, outcome: string) => Promise<void>}
 */
export async function confirmChange(page, label, outcome) {
  let release = () => {};
  const released = new Promise((resolve) => (release = () => resolve(null)));
  await page.route(/\/api\/(messages|schedule|series|dead-letters)(\/(messages|details|record))?(\?|$)/, (route) =>
    released.then(() => route.fallback()),
  );
  await press(page, label);
  const main = page.getByRole('main');
  await expect(main).toContainText(outcome);
  await expect(page.getByRole('dialog')).toHaveCount(0);
  expect(await main.getByRole('button', { name: /…$/ }).allTextContents()).toEqual([]);
  expect(await main.locator('article, table, .histogram').count()).toBe(0);
  await expect(main.getByText('Loading…').first()).toBeVisible();
  release();
  await expect(main.locator('.loading')).toHaveCount(0);
}

/**
 * Changes the JSON of the responses to a path.
 * @type {(page: Page, path: string, edit: (body: any) => object) => Promise<unknown>}
 */
export const editResponses = (page, path, edit) =>
  page.route(
    (url) => url.pathname === path,
    async (route) => route.fulfill({ json: edit(await (await route.fetch()).json()) }),
  );

/**
 * Waits until a response of the API contains a text.
 * @type {(page: Page, path: string, text: string) => Promise<void>}
 */
export const waitForApi = (page, path, text) =>
  expect.poll(async () => (await page.request.get(path)).text()).toContain(text);

/**
 * Parks a message for orders whose key and value are markup, and returns its origin.
 * @type {(page: Page, id: string) => Promise<string>}
 */
export async function park(page, id) {
  const data = { topic: 'orders', id, due: '3d', key: markup('key'), value: markup('value') };
  const { origin } = await (await page.request.post('/api/messages', { data })).json();
  await waitForApi(page, `/api/messages?${new URLSearchParams({ topic: 'orders', id })}`, '"PARKED"');
  return origin;
}

/**
 * Checks accessibility and overflow, on a phone, a dark tablet and a light laptop, and that no markup became an element.
 * @param {Page} page
 */
export async function expectWellFormed(page) {
  await expectFitsPhone(page);
  for (const [colorScheme, width] of /** @type {const} */ ([
    ['dark', 768],
    ['light', 1280],
  ])) {
    await page.emulateMedia({ colorScheme });
    await page.setViewportSize({ width, height: 900 });
    const { violations } = await new AxeBuilder({ page }).setLegacyMode().withTags(['wcag2a', 'wcag2aa']).analyze();
    expect(violations).toEqual([]);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(width);
  }
  await expect(page.locator('main :is(marquee, img, script)')).toHaveCount(0);
}

/**
 * Checks that at 390 px nothing is cut off or needs scrolling sideways, that no word is broken, and that a dialog's
 * buttons are in view.
 * @param {Page} page
 */
export async function expectFitsPhone(page) {
  await page.setViewportSize({ width: 390, height: 664 });
  await expect.poll(() => page.evaluate(layoutFaults), { timeout: 5_000 }).toEqual([]);
}

/** Runs in the page. */
function layoutFaults() {
  const faults = [];
  for (const element of document.querySelectorAll('html, dialog, .panel, .scroll, .notice, .verdict ul')) {
    const hidesRows = !element.matches('html, dialog') && element.scrollHeight > element.clientHeight + 1;
    if (hidesRows || element.scrollWidth > element.clientWidth) {
      faults.push(`cut off: ${element.textContent?.slice(0, 40)}`);
    }
  }
  for (const button of document.querySelectorAll('dialog button')) {
    if (button.getBoundingClientRect().bottom > innerHeight) faults.push(`out of view: ${button.textContent}`);
  }
  const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  const range = document.createRange();
  while (texts.nextNode()) {
    // An id or a payload can be longer than a line, so only words between spaces count.
    for (const { 0: word, index } of String(texts.currentNode.textContent).matchAll(
      /(?<!\S)\w{2,20}(?=[.,:]?(\s|$))/g,
    )) {
      range.setStart(texts.currentNode, index);
      range.setEnd(texts.currentNode, index + word.length);
      if (new Set([...range.getClientRects()].map(({ top }) => top)).size > 1) faults.push(`broken: ${word}`);
    }
  }
  return faults;
}
