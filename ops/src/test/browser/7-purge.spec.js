import { expect } from '@playwright/test';
import { expectWellFormed, panel, park, test, waitForApi } from './fixtures.js';

test('a purge is listed in the overview, its message is shown as purged, and a resend leaves it out', async ({
  page,
  environment,
}) => {
  const origin = await park(page, 'wrong');
  await page.request.post('/api/messages', { data: { topic: 'orders', id: 'too-far', due: '500d' } });
  await waitForApi(page, '/api/dead-letters', '"id":"too-far"');
  const { messages } = await (await page.request.get(`/api/messages?origin=${origin}`)).json();
  const { written } = messages[0].message;
  const command = environment.startPurge('orders', written);
  // The console does not need the command's wait for the replicas.
  await waitForApi(page, '/api/purges', written).finally(() => command.kill());

  await page.goto('/');
  await expect(panel(page, 'Purges').locator('tbody tr')).toContainText('orders');
  await expect(panel(page, 'Waiting')).toContainText(/Counted [\d.]+ s ago.*that purge \w+ of orders will drop/);
  await expectWellFormed(page);
  await page.goto('/message?topic=orders&id=wrong');
  await expect(page.getByText('Purged', { exact: true })).toBeVisible();
  await expect(page.getByRole('button', { name: 'Reschedule…' })).toHaveCount(0);

  await page.goto('/dead-letters');
  await page.getByRole('row').filter({ hasText: 'too-far' }).getByRole('button', { name: 'Resend…' }).click();
  await expect(page.getByRole('dialog')).toContainText('was withdrawn by the purge');
});
