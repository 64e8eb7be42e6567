import { expect } from '@playwright/test';
import { confirmChange, expectWellFormed, markup, press, test, waitForApi } from './fixtures.js';

test('a series is listed, shows its occurrences in its zone, and is stopped', async ({ page, environment }) => {
  const id = markup('series');
  // The start is days away, so that no occurrence is claimed during the test.
  const schedule = ['--header=delay-cron=30 9 * * MON', '--header=delay-zone=Asia/Tokyo', '--for=3d'];
  await environment.send('orders', `--id=${id}`, '--value=report', ...schedule);
  await waitForApi(page, `/api/messages?${new URLSearchParams({ topic: 'orders', id })}`, '"PARKED"');

  await page.goto('/series?show=overdue');
  await expect(page.getByText('No series found')).toBeVisible();
  await page.getByLabel('State').selectOption('All states');
  await press(page, 'Filter');
  await expect(page.getByRole('row').filter({ hasText: id })).toContainText('30 9 * * MON');
  await expectWellFormed(page);

  await page.getByRole('link', { name: id }).click();
  await expect(page.getByRole('cell', { name: /^Mon [\d-]+ 09:30:00 \+09:00/ })).toHaveCount(10);
  await expectWellFormed(page);

  await page.goto(`/message?${new URLSearchParams({ topic: 'orders', id })}`);
  await press(page, 'Reschedule…');
  await page.getByLabel('New due time').fill('0s');
  await press(page, 'Reschedule message');
  await expect(page.getByText('The id belongs to a series, so nothing was changed.')).toBeVisible();

  await press(page, 'Stop series…');
  await confirmChange(page, 'Stop series', 'Stopped. The series is stopped.');
  await expect(page.getByRole('article').locator('.badge')).toHaveText(['Stopped', 'Cancelled']);
  expect(environment.output).toMatch(/"change":"stop".*"outcome":"STOPPED"/);

  await page.getByRole('link', { name: 'Series', exact: true }).click();
  await expect(page.getByText('No series found')).toBeVisible();
});

test('the schedule says how it counts a series, which is skipped there and stopped in its list', async ({
  page,
  environment,
}) => {
  await environment.send('emails', '--id=hourly', '--header=delay-every=1h', '--for=5d');
  await waitForApi(page, '/api/messages?topic=emails&id=hourly', '"PARKED"');
  await page.goto('/schedule?topic=emails');
  await expect(
    page.getByText(/1 message in bars of 2 h, counting only the next occurrence of each series/),
  ).toBeVisible();

  const due = () => page.getByRole('row').filter({ hasText: 'hourly' }).locator('time').getAttribute('datetime');
  const skipped = Date.parse(String(await due()));
  await press(page, 'Skip…');
  await confirmChange(page, 'Skip occurrence', 'Cancelled.');
  expect(Date.parse(String(await due()))).toBe(skipped + 3_600_000);

  await page.goto('/series?topic=emails');
  await press(page, 'Stop…');
  await confirmChange(page, 'Stop series', 'Stopped.');
  expect(await page.getByRole('link', { name: 'hourly' }).count()).toBe(0);
});
