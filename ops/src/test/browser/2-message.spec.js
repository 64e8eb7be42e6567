import { expect } from '@playwright/test';
import { expectWellFormed, markup, panel, park, press, test, waitForApi } from './fixtures.js';

test('a message is found by id, shows markup as text, and is cancelled', async ({ page, environment }) => {
  const id = markup('id');
  await environment.send(
    'orders',
    '--for=2d',
    `--id=${id}`,
    `--key=${markup('key')}`,
    `--value=${markup('value')}`,
    `--header=${markup('name')}=${markup('header')}\u202e`,
  );
  await waitForApi(page, `/api/messages?${new URLSearchParams({ topic: 'orders', id })}`, '"event":"parked"');

  await page.goto('/message');
  await page.getByLabel('Target topic').fill('orders');
  await page.getByLabel('Id', { exact: true }).fill(id);
  await page.keyboard.press('Enter');
  for (const text of ['Parked', 'Due in 2 d', '\\u{202e}', ...['id', 'key', 'value', 'name', 'header'].map(markup)]) {
    await expect(page.getByRole('article')).toContainText(text);
  }
  await expect(panel(page, 'History')).toContainText('Parked');
  await expectWellFormed(page);

  await press(page, 'Cancel message…');
  await page.keyboard.press('Escape');
  await expect(page.getByRole('button', { name: 'Cancel message…' })).toBeFocused();
  await page.keyboard.press('Enter');
  await press(page, 'Cancel message');
  await expect(page.getByText('Cancelled. The message will not be delivered.')).toBeVisible();
  await expect(page.getByRole('article').locator('.badge')).toHaveText('Cancelled');
  expect(environment.output).toMatch(/"change":"cancel".*"outcome":"CANCELLED"/);
});

test('a message is found by origin and rescheduled', async ({ page, environment }) => {
  const origin = await park(page, 'to-move');
  await page.goto('/message');
  await page.getByLabel('Origin').fill(origin);
  await press(page, 'Find by origin');
  await press(page, 'Reschedule…');
  await expect(page.getByRole('dialog')).toContainText('no longer cancels the message');
  await page.getByLabel('New due time').fill('<b>soon</b>');
  await press(page, 'Reschedule message');
  await expect(page.getByRole('alert')).toContainText("'<b>soon</b>' is not a time");

  await page.getByLabel('New due time').fill('5d');
  await press(page, 'Reschedule message');
  await page.getByRole('link', { name: 'Show the replacement' }).click();
  await expect(page.getByRole('article')).toContainText('Due in 5 d');
  await expect(page.getByRole('article')).toContainText(markup('value'));
  expect(environment.output).toMatch(/"change":"reschedule".*"outcome":"MOVED"/);
  expect(environment.output).not.toMatch(/"change".*"(key|value)"/);

  await page.goto(`/message?origin=${origin}`);
  await expect(page.getByRole('article').locator('.badge')).toHaveText(['Moved', 'Parked']);
  const { messages } = await (await page.request.get(`/api/messages?origin=${origin}`)).json();
  await page.getByLabel('Handle').fill(`v1/orders/to-move/key/${messages[1].due}`);
  await press(page, 'Find by handle');
  await expect(page.getByRole('article').locator('.badge')).toHaveText('Parked');
});

test('a search explains why it found nothing', async ({ page }) => {
  await page.goto('/message?topic=orders&id=never-sent');
  await expect(page.getByText('No such message was found')).toBeVisible();
  await page.goto('/message?origin=orders-0-0');
  await expect(page.getByRole('alert')).toContainText('The origin must be in a delay topic');
});

test('a test message moves through the stages, and a cancel after that is too late', async ({ page, context }) => {
  await page.goto('/send');
  await page.getByLabel('Target topic').fill('<b>orders</b>');
  await press(page, 'Send');
  await expect(page.getByRole('alert')).toContainText("'<b>orders</b>' is not a topic name");

  await page.getByLabel('Target topic').fill('orders');
  await page.getByLabel('Delay or due time').fill('30s');
  await press(page, 'Send');
  const stage = panel(page, 'Stages').locator('[aria-current] b');
  await expect(stage).toHaveText(/Table|Queue/);
  const otherTab = await context.newPage();
  await otherTab.goto(page.url().replace('/send', '/message'));
  await press(otherTab, 'Cancel message…');
  await expect(stage).toHaveText('Queue');
  await expectWellFormed(page);
  await expect(stage).toHaveText('Target topic');
  await expect(panel(page, 'Stages')).toContainText(/after it was due, to orders-\d/);

  await press(otherTab, 'Cancel message');
  await expect(otherTab.getByText('Too late.')).toBeVisible();
  await expect(otherTab.getByRole('article').locator('.badge')).toHaveText('Delivered');
});
