import { expect } from '@playwright/test';
import {
  confirmChange,
  editResponses,
  expectWellFormed,
  markup,
  panel,
  park,
  press,
  test,
  TOKEN,
  waitForApi,
} from './fixtures.js';

const MINUTE = 60_000;
const DUE = (Math.floor(Date.now() / MINUTE) + 20 * 24 * 60) * MINUTE;

test.beforeAll(({ environment }) => environment.send('orders', `--until=${DUE}`, '--count=40', `--id=${markup('id')}`));

test.beforeEach(async ({ page }) => {
  const range = `from=${DUE}&to=${DUE + MINUTE}`;
  await waitForApi(page, `/api/schedule?${range}`, '"records":40');
  await expect
    .poll(async () => (await (await page.request.get(`/api/schedule/messages?${range}&limit=50`)).json()).messages)
    .toHaveLength(40);
});

test('a click on a bar pages through its messages', async ({ page }) => {
  await page.goto(`/schedule?from=${DUE - 5 * MINUTE}&span=${11 * MINUTE}`);
  await page.locator('.u-over').click();
  await expect(page).toHaveURL(new RegExp(`bar=${DUE}`));
  const links = panel(page, 'Pending messages').getByRole('link', { name: markup('id') });
  await expect(links).toHaveCount(25);
  await expectWellFormed(page);
  await press(page, 'Next page');
  await expect(links).toHaveCount(15);

  await page.getByLabel('Target topic').fill('another');
  await press(page, 'Filter');
  await expect(page.getByRole('alert')).toContainText(/The topic .another. does not exist/);
  await expect(panel(page, 'Pending messages')).toHaveCount(0);
  await page.goBack();
  await links.first().click();
  await expect(page.getByRole('article')).toContainText('Parked');
});

test('the total and the chart follow the filter, which names a space', async ({ page, environment }) => {
  const from = DUE - 9 * 24 * 60 * MINUTE;
  await environment.send('orders', `--until=${from}`, '--count=3');
  await environment.send('emails', `--until=${from + MINUTE}`, '--count=2');
  await page.goto(`/schedule?from=${from}&span=${2 * MINUTE}`);
  await expect(page.getByText('5 messages in bars')).toBeVisible();

  for (const [topic, records, minute] of [
    ['orders', 3, from],
    ['emails', 2, from + MINUTE],
  ]) {
    await page.getByLabel('Target topic').fill(String(topic));
    await press(page, 'Filter');
    await expect(page.getByText(`${records} messages in bars`)).toBeVisible();
    await expect(panel(page, 'Pending messages').locator('tbody tr')).toHaveCount(Number(records));
    await page.getByLabel('Histogram').press('ArrowRight');
    await expect(page.getByText(`${records} messages from`)).toContainText(
      new Date(minute).toISOString().slice(11, 19),
    );
  }
  await page.getByLabel('Target topic').fill('ord ers');
  await press(page, 'Filter');
  await expect(page.getByRole('alert')).toContainText('has a space');
});

test('a count that ran out of time is a lower bound, and never zero', async ({ page }) => {
  await editResponses(page, '/api/schedule', (counts) => ({ ...counts, atLeast: true }));
  await page.goto(`/schedule?from=${DUE}&span=${MINUTE}&topic=orders`);
  await expect(page.getByText('At least 40 messages in bars')).toBeVisible();
  await press(page, 'Later →');
  await expect(page.getByText('An unknown number of messages in bars')).toBeVisible();

  const overdue = { messages: 7, atLeast: true, oldestDue: new Date().toISOString(), notes: [] };
  await editResponses(page, '/api/schedule/overdue', () => overdue);
  await page.goto('/');
  await expect(panel(page, 'Waiting')).toContainText('At least 7 messages overdue.');
  await expect(panel(page, 'Waiting').locator('.figure')).toHaveText(/^At least \d+ messages$/);
  await expectWellFormed(page);
});

test('an hour includes its last minute', async ({ page }) => {
  await page.goto(`/schedule?from=${DUE - 59.5 * MINUTE}&span=${60 * MINUTE}`);
  await expect(page.getByText('40 messages in bars of 1 min')).toBeVisible();
  await expect(page.getByRole('button', { name: 'Hour' })).toHaveAttribute('aria-pressed', 'true');
});

test('a page is filled from short responses', async ({ page }) => {
  await page.route('**/api/schedule/messages?*', (route) => {
    const target = new URL(route.request().url());
    target.searchParams.set('limit', String(Math.min(7, Number(target.searchParams.get('limit')))));
    return route.continue({ url: target.href });
  });
  await page.goto(`/schedule?from=${DUE}&span=${MINUTE}`);
  const rows = panel(page, 'Pending messages').locator('tbody tr');
  await expect(rows).toHaveCount(25);
  await press(page, 'Next page');
  await expect(page.getByRole('button', { name: 'Next page' })).toBeDisabled();
  await expect(rows).toHaveCount(15);
});

test('a row is cancelled or delivered now', async ({ page }) => {
  const from = Date.now() + 3 * 24 * 60 * MINUTE;
  await park(page, 'row-to-cancel');
  const origin = await park(page, 'row-to-deliver');
  await page.goto(`/schedule?from=${from}&span=${2 * MINUTE}`);
  const row = (/** @type {string} */ id) => page.getByRole('row').filter({ hasText: id });

  await row('row-to-cancel').getByRole('button', { name: 'Cancel…' }).click();
  await confirmChange(page, 'Cancel message', 'Cancelled. The message will not be delivered.');
  expect(await row('row-to-cancel').count()).toBe(0);

  await row('row-to-deliver').getByRole('button', { name: 'Deliver now…' }).click();
  await confirmChange(page, 'Deliver now', 'Moved.');
  expect(await row('row-to-deliver').count()).toBe(0);
  await page.getByRole('link', { name: 'Show the replacement' }).click();
  await expect(page.getByRole('article').locator('.badge')).toHaveText('Delivered');
  await waitForApi(page, `/api/messages?origin=${origin}`, '"movedState":"DELIVERED"');
});

test('the keyboard zooms from a month to a minute', async ({ page }) => {
  await page.goto(`/schedule?from=${DUE - 5000 * MINUTE}`);
  await press(page, 'Month');
  for (const step of ['6 h', '5 min', '1 min']) {
    await expect(page.getByText(`40 messages in bars of ${step}`)).toBeVisible();
    await page.getByLabel('Histogram').press('ArrowRight');
    await page.keyboard.press('Enter');
    await expect(page.getByRole('button', { name: 'Zoom into the bar' })).toBeEnabled();
    await page.getByRole('button', { name: 'Zoom into the bar' }).press('Enter');
  }
  await expect(page).toHaveURL(`/schedule?from=${DUE}&span=${MINUTE}`);
});

test('dragging zooms', async ({ page }) => {
  await page.goto('/schedule');
  const plot = page.locator('.u-over');
  await plot.hover({ position: { x: 100, y: 50 } });
  await page.mouse.down();
  await plot.hover({ position: { x: 250, y: 50 } });
  await page.mouse.up();
  await expect(page.getByText('in bars of 15 min')).toBeVisible();
});

test('a burst is flagged only if the replicas are too slow for it', async ({ page, restricted }) => {
  await page.goto('/schedule');
  await expect(panel(page, 'Bursts')).toContainText('can deliver the next 31 days');

  await page.setExtraHTTPHeaders({ Authorization: `Bearer ${TOKEN}` });
  await page.goto(`${restricted}/schedule`);
  await expect(panel(page, 'Bursts')).toContainText('40 messages due in 20 d would be up to 4 s late');
  await page.getByRole('link', { name: 'Show the burst' }).click();
  await expect(page.getByText('40 messages in bars of 1 min')).toBeVisible();
});
