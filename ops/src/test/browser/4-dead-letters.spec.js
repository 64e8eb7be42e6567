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
  waitForApi,
} from './fixtures.js';

test('dead letters are grouped, shown as text, and resent singly and by filter', async ({ page, environment }) => {
  await Promise.all([
    environment.send(markup('topic'), '--for=1s', `--id=${markup('id')}`, `--value=${markup('value')}`),
    environment.send('orders', '--for=500d', '--count=30'),
  ]);
  await waitForApi(page, '/api/dead-letters', '"total":31');
  await page.goto('/dead-letters');
  const groups = panel(page, 'By error and target').locator('tbody tr');
  const records = panel(page, 'Records').locator('tbody tr');
  await expect(groups).toContainText([/TOO_FARorders.*DELAYLINE_HORIZON/, `BAD_TARGET${markup('topic')}`]);
  const count = page.getByRole('navigation').locator('.badge');
  await expect(count).toHaveText('31');
  await press(page, 'Next page');
  await expect(records).toHaveCount(6);
  await expectWellFormed(page);

  await test.step('resend a filtered set with a new due time', async () => {
    await page.getByLabel('Error code').fill('too_far');
    await press(page, 'Filter');
    await press(page, 'Resend all 30…');
    await expect(page.getByRole('dialog')).toContainText('Resend 30 dead letters?');
    await expect(page.getByRole('dialog')).toContainText('Without a change, 30 dead letters would not be sent.');
    await page.getByLabel('New due time').fill('100d');
    await confirmChange(page, 'Resend', 'Resent 30 of 30 dead letters. 30 messages are due at ');
    expect(await groups.textContent()).toContain('30 resent');
    await expect(groups.getByText('DELAYLINE_HORIZON')).toBeHidden();
    await expect(count).toHaveText('1');
    await waitForApi(page, '/api/schedule?from=99d&to=101d', '"records":30');
    expect(environment.output).toMatch(/"change":"resend".*"sent":30/);
  });

  await test.step('resend one to a new target, but only once', async () => {
    await page.getByRole('link', { name: 'Clear the filter' }).click();
    await page.getByRole('link', { name: 'BAD_TARGET' }).click();
    await expect(records).toHaveCount(1);
    await expect(records).toContainText(markup('id'));
    await records.getByRole('link').click();
    await expect(page.locator('pre')).toHaveText(markup('value'));
    const otherTab = await page.context().newPage();
    await otherTab.goto(page.url());
    await expect(otherTab.getByRole('main').locator('.badge').first()).toHaveText('Open');
    for (const [tab, result] of /** @type {const} */ ([
      [page, 'Resent 1 of 1 dead letter.'],
      [otherTab, 'Nothing was left to resend.'],
    ])) {
      await press(tab, 'Resend…');
      await tab.getByLabel('New target topic').fill('orders');
      await press(tab, 'Resend');
      await expect(tab.locator(':focus')).toContainText(result);
    }
    await page.reload();
    await expect(page.getByRole('main').locator('.badge').first()).toHaveText('Resent');
    await expect(page.getByRole('main').getByRole('button')).toHaveCount(0);
    const error = page.locator('details bdi');
    await expect(error).toBeHidden();
    await page.getByText('Error before the resend').click();
    await expect(error).toBeVisible();
  });
});

test('a group shows all its causes, and is dismissed and reopened', async ({ page, environment }) => {
  await environment.send('audit', '--for=500d', '--count=2');
  await environment.send('audit', '--until=2099-01-01T00:00:00Z');
  await waitForApi(page, '/api/dead-letters?target=audit', '"total":3');
  await page.goto('/dead-letters?target=audit');
  const group = panel(page, 'By error and target').locator('tbody tr');
  const count = page.getByRole('navigation').locator('.badge');
  await expect(group).toContainText(/delay-for.*2 dead letters.*delay-until.*1 dead letter/);
  await expect(count).toHaveText('3');

  await press(page, 'Dismiss all 3…');
  await confirmChange(page, 'Dismiss', 'Dismissed 3 dead letters.');
  await expect(count).toHaveCount(0);
  await expect(page.getByRole('button', { name: 'Resend' })).toHaveCount(0);
  expect(environment.output).toMatch(/"change":"dismiss".*"changed":3/);

  await panel(page, 'Records').getByRole('button', { name: 'Reopen…' }).first().click();
  await confirmChange(page, 'Reopen', 'Reopened 1 dead letter.');
  await expect(count).toHaveText('1');
  await expect(group).toContainText('2 dismissed');
  await expectWellFormed(page);

  await press(page, 'Resend all 1…');
  await expect(page.getByRole('dialog')).toContainText('Without a change');
  await page.setViewportSize({ width: 390, height: 664 });
  await page.getByLabel('New target topic').fill('orders');
  await page.getByLabel('New due time').fill('2020-01-01T09:00:00Z');
  await page.getByRole('checkbox', { name: 'Deliver now' }).check();
  await page.keyboard.press('Tab');
  const focused = page.getByLabel('Headers to remove');
  await expect(focused).toBeFocused();
  const [field, bar] = await Promise.all(
    [focused, page.locator('dialog form > .row').last()].map((each) => each.boundingBox()),
  );
  expect(Number(field?.y) + Number(field?.height)).toBeLessThanOrEqual(Number(bar?.y));
  await press(page, 'Resend');
  await expect(page.locator(':focus')).toContainText('Resent 1 of 1 dead letter.');
  await expect(page.getByText('Reopened 1 dead letter.')).toHaveCount(0);
  await expect(group.locator('.badge')).toHaveText(['1 resent', '2 dismissed']);

  await panel(page, 'Records').getByRole('link').last().click();
  await page.reload();
  await expect(page.getByRole('main').locator('.badge').first()).toHaveText('Dismissed');
  await expect(page.getByRole('main').getByRole('button')).toHaveText(['Reopen…']);
});

test('a partial list gives lower bounds, and a running resend hides it', async ({ page, environment }) => {
  await environment.send('emails', '--for=500d', '--count=2');
  await waitForApi(page, '/api/dead-letters?target=emails', '"total":2');
  await editResponses(page, '/api/dead-letters', (list) => ({ ...list, complete: false }));
  await page.goto('/dead-letters?target=emails');
  await expect(panel(page, 'Records')).toContainText('At least 2 in total');
  await expect(page.getByRole('button', { name: 'Resend all…' })).toBeVisible();

  let state = 'RUNNING';
  await editResponses(page, '/api/dead-letters/resend', (status) => ({ ...status, state }));
  await page.reload();
  await expect(page.getByText('The dead letters are read again after the resend')).toBeVisible();
  await page.waitForResponse(/dead-letters\/resend/);
  await expect(page.getByRole('button', { name: /…$/ })).toHaveCount(0);
  state = 'FINISHED';
  await press(page, 'Dismiss all…');
  await confirmChange(page, 'Dismiss', 'Dismissed 2 dead letters.');
  await expect(page.getByRole('navigation').locator('.badge')).toHaveText('?');
});

test('a resent replacement leaves a newer message with the same id pending', async ({ page, environment }) => {
  await environment.send('orders', '--for=600d', '--id=reused', '--header=delay-replaces=any');
  await waitForApi(page, '/api/dead-letters', '"id":"reused"');
  // The two records have different keys, so their order is only known if they are over 2 s apart.
  await page.waitForTimeout(2_100);
  const newer = await park(page, 'reused');
  await page.goto('/dead-letters');
  await page.getByRole('row').filter({ hasText: 'reused' }).getByRole('button', { name: 'Resend…' }).click();
  await expect(page.getByRole('dialog')).toContainText('Without a change');
  await expectWellFormed(page);
  await page.getByLabel('New due time').fill('0s');
  await expect(page.getByRole('dialog')).toContainText(/With these changes: .*at once/);
  await press(page, 'Resend');
  await expect(page.getByText('Resent 1 of 1 dead letter.')).toBeVisible();
  await waitForApi(page, '/api/messages?topic=orders&id=reused', '"DELIVERED"');
  await waitForApi(page, `/api/messages?origin=${newer}`, '"state":"PARKED"');
});
