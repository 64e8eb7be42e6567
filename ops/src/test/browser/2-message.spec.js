import { expect } from '@playwright/test';
import { confirmChange, expectWellFormed, markup, panel, park, press, test, waitForApi } from './fixtures.js';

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
  await page.keyboard.press('Tab');
  await expect(page.getByRole('button', { name: 'Reschedule…' })).toBeFocused();
  await expectWellFormed(page);

  await press(page, 'Cancel message…');
  await page.keyboard.press('Escape');
  await expect(page.getByRole('button', { name: 'Cancel message…' })).toBeFocused();
  await page.keyboard.press('Enter');
  await confirmChange(page, 'Cancel message', 'Cancelled. The message will not be delivered.');
  expect(await page.getByRole('article').locator('.badge').allTextContents()).toEqual(['Cancelled']);
  await expect(page.getByRole('article')).toContainText('Was due');
  await expect(page.getByRole('article')).not.toContainText('Due in');
  await expect(page.locator(':focus')).toHaveText(/^Cancelled\./);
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
  await confirmChange(page, 'Reschedule message', 'Moved.');
  expect(await page.getByRole('article').locator('.badge').first().textContent()).toBe('Moved');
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

test('a new due time is previewed, and one that is past needs a confirmation', async ({ page, context }) => {
  const origin = await park(page, 'mistyped');
  await page.goto(`/message?origin=${origin}`);
  const otherTab = await context.newPage();
  await otherTab.goto(page.url());
  await press(otherTab, 'Cancel message…');

  await press(page, 'Reschedule…');
  const field = page.getByLabel('New due time');
  await field.fill('+2h');
  await expect(page.getByRole('button', { name: '2h from now' })).toBeVisible();
  await expectWellFormed(page);
  await press(page, '2h later than before');
  await expect(field).toBeFocused();
  await expect(field).toHaveAccessibleDescription(/2 h later than before: \w+ \d+, 20\d\d, /);
  await field.fill('10');
  await expect(field).toHaveAccessibleDescription(/'10' has no unit/);
  await field.fill('500d');
  await expect(field).toHaveAccessibleDescription(/too far ahead. The maximum delay is 400 d/);
  await expect(page.locator('dialog input:invalid')).toHaveCount(1);
  await field.fill('1d');
  await expect(field).toHaveAccessibleDescription(/^1 d from now, 2 d earlier than before: .* UTC\)$/);
  await press(page, 'Reschedule message');
  await expect(page.locator(':focus')).toHaveText(/^Moved\./);

  await press(otherTab, 'Cancel message');
  await expect(otherTab.getByText('Already moved. The message was moved')).toBeVisible();

  await page.getByRole('link', { name: 'Show the replacement' }).click();
  await press(page, 'Reschedule…');
  const consent = page.getByRole('checkbox', { name: 'Deliver now' });
  await field.fill('2020-01-01T09:00:00Z');
  await consent.check();
  await field.fill('2021-01-01T09:00:00Z');
  await expect(field).toHaveAccessibleDescription(/ago.*2021-01-01 09:00:00 UTC/);
  await press(page, 'Reschedule message');
  await expect(consent).not.toBeChecked();
  await expect(consent).toBeFocused();
  await expectWellFormed(page);
  await consent.check();
  await press(page, 'Reschedule message');
  await waitForApi(page, '/api/messages?topic=orders&id=mistyped', '"DELIVERED"');
});

test('a change keeps its dialog open, and is read again even if its response is lost', async ({ page }) => {
  await page.goto(`/message?origin=${await park(page, 'unanswered')}`);
  await page.route('/api/messages/cancel', async (route) => {
    await page.keyboard.press('Escape');
    await route.fetch();
    await route.abort();
  });
  await press(page, 'Cancel message…');
  await press(page, 'Cancel message');
  await expect(page.getByRole('dialog')).toContainText('The console does not respond');
  expect(await page.getByText('Parked', { exact: true }).and(page.locator('.badge')).count()).toBe(0);
  await press(page, 'Back');
  await expect(page.getByRole('article').locator('.badge')).toHaveText('Cancelled');
});

test('a mistyped topic, id or address is named', async ({ page }) => {
  await page.goto('/send');
  await page.getByLabel('Target topic').fill('ordres');
  await page.getByLabel('Id', { exact: true }).fill('order-42 ');
  await press(page, 'Send');
  await expect(page.getByRole('alert')).toContainText(
    "Topic ordres does not exist. The id 'order-42 ' starts or ends with a space",
  );
  await expect(page.getByRole('button', { name: 'Send' })).toBeFocused();

  for (const [path, text] of [
    ['/series?topic=ordres', 'Topic ordres does not exist.'],
    ['/series?topic=orders&id=daily+', "The id 'daily ' starts or ends with a space"],
    ['/dead-letters?target=ordres', 'Topic ordres does not exist.'],
    ['/dead-letters?target=orders+', "The topic 'orders ' starts or ends with a space"],
    ['/message?topic=ordres&id=a', 'Topic ordres does not exist.'],
    ['/message?topic=orders&id=order-42+', "The id 'order-42 ' starts or ends with a space"],
    ['/shedule', 'Page not found'],
  ]) {
    await page.goto(path);
    await expect(page.getByRole('main')).toContainText(text);
  }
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
