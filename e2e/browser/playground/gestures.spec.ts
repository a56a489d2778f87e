// Growing and shrinking on the stage, by mouse, keyboard and touch.
import type { Locator, Page } from '@playwright/test';
import {
  addEmptyServer,
  chooseAction,
  expect,
  node,
  openDrawer,
  openPage,
  seriousViolations,
  test,
  typeInKeyField,
} from '../fixtures.ts';

type Place = readonly [x: number, y: number];

const world = '?scenario=three-masters&seed=7&speed=50';
const boundary = (page: Page, between: string) =>
  page.getByRole('slider', { name: `Boundary between ${between}` });
const progress = (page: Page) => page.getByRole('region', { name: 'Progress' });
const showCommands = (page: Page) => progress(page).getByRole('button', { name: 'Commands' }).press('Enter');
const words = (page: Page) => page.locator('.drag-words');

async function middleOf(element: Locator): Promise<Place> {
  const box = await element.boundingBox();
  if (!box) throw new Error('it is not shown');
  return [box.x + box.width / 2, box.y + box.height / 2];
}

const bodyOf = (page: Page, name: string) => middleOf(node(page, name).locator('circle').first());

async function hold(page: Page, from: Place, to: Place): Promise<void> {
  await page.mouse.move(...from);
  await page.mouse.down();
  await page.mouse.move(...to, { steps: 2 });
}

const previewed = async (page: Page): Promise<number> =>
  Number.parseInt((await words(page).textContent()) ?? '', 10);

test('mouse: a boundary and a replica are dragged, and Escape or a wrong target changes nothing', async ({
  page,
}) => {
  await openPage(page, `${world}&autoplay=no`);
  const [x, y] = await middleOf(boundary(page, 'n3 and n1'));
  await expect(boundary(page, 'n3 and n1')).toHaveCSS('opacity', '0');
  await hold(page, [x, y], [x + 40, y]);
  await expect(words(page)).toContainText('slots from n1 to n3');
  await page.keyboard.press('Escape');
  await page.mouse.up();
  await hold(page, await bodyOf(page, 'n4'), await bodyOf(page, 'n5'));
  await page.mouse.up();
  await expect(words(page)).toContainText('n5 is a replica');
  await expect(page.locator('.node-menu, .progress')).toHaveCount(0);

  await hold(page, [x, y], [x - 6, y]);
  await expect(words(page)).toContainText('slots from n3 to n1');
  const count = await previewed(page);
  await page.mouse.up();
  await expect(progress(page)).toContainText('It runs when you press Play.');
  await hold(page, await bodyOf(page, 'n4'), await bodyOf(page, 'n2'));
  await page.mouse.up();
  await expect(words(page)).toContainText('still at work');
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await expect(progress(page)).toContainText(`Done: ${count} slots`);
  await expect(node(page, 'n1')).toHaveAttribute('data-slots', `0-5460 ${16_384 - count}-16383`);

  await hold(page, await bodyOf(page, 'n4'), await bodyOf(page, 'n2'));
  await expect(words(page)).toContainText('Make n4 a replica of n2');
  await expect(words(page)).toContainText('n1 is left without a replica.');
  await page.mouse.up();
  await expect(progress(page)).toContainText('n1 is left without a replica.');
  await expect(progress(page)).not.toContainText('redis-cli');
  await showCommands(page);
  await expect(progress(page)).toContainText('redis-cli -p 7003 CLUSTER REPLICATE');
  await expect(node(page, 'n4')).toHaveAttribute('aria-label', /replica of n2/);
});

test("keyboard: after the move of a key's slot, the next suggestion is one Tab away", async ({ page }) => {
  await openPage(page, world);
  const field = page.getByRole('combobox', { name: 'Try a key or a command' });
  await field.fill('SET name Ada');
  await field.press('Enter');
  await addEmptyServer(page, 'Enter');
  await page.getByRole('button', { name: 'Add n7 to the cluster' }).press('Enter');
  await page.getByRole('button', { name: 'Move slot 5798 (name) to n7' }).press('Enter');
  await expect(page.getByRole('group', { name: 'Next steps' })).toBeFocused();
  await expect(node(page, 'n7')).toHaveAttribute('data-slots', /5798/);
  const first = page.locator('.next-steps button').first();
  await expect(first).toHaveText(/replica/);
  await page.keyboard.press('Tab');
  await expect(first).toBeFocused();
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 720 }, hasTouch: true, isMobile: true });

  test('touch: a boundary and a replica are dragged, and a tap still opens the menu', async ({ page }) => {
    await openPage(page, world);
    const screen = await page.context().newCDPSession(page);
    const touch = (type: 'touchStart' | 'touchMove' | 'touchEnd', ...places: Place[]) =>
      screen.send('Input.dispatchTouchEvent', { type, touchPoints: places.map(([x, y]) => ({ x, y })) });
    const [x, y] = await middleOf(boundary(page, 'n3 and n1'));
    await touch('touchStart', [x - 19, y]); // the target is 44 px wide
    for (const to of [30, 3]) await touch('touchMove', [x + to, y]);
    await expect(words(page)).toContainText(/^\d\d slots from n1 to n3/);
    const count = await previewed(page);
    await touch('touchEnd');
    await expect(node(page, 'n1')).toHaveAttribute('data-slots', `${count}-5460`);

    await touch('touchStart', await bodyOf(page, 'n5'));
    await touch('touchMove', await bodyOf(page, 'n3'));
    await expect(words(page)).toContainText('Make n5 a replica of n3');
    await touch('touchEnd');
    await expect(node(page, 'n5')).toHaveAttribute('aria-label', /replica of n3/);
    await node(page, 'n5').tap();
    await expect(page.locator('.node-menu')).toBeVisible();
  });

  test('in an embed, "+" leads on, and a finger drags slots to the empty master', async ({ page }) => {
    await openPage(page, `embed.html${world}&field=yes`);
    await page.getByRole('button', { name: 'Add a server' }).tap();
    await page.getByRole('button', { name: 'Add n7 to the cluster' }).tap();
    await expect(page.locator('.prompt')).toContainText('Give n7 a share');
    await page.getByRole('button', { name: 'Pause', exact: true }).tap();
    const screen = await page.context().newCDPSession(page);
    const touch = (type: 'touchStart' | 'touchMove' | 'touchEnd', ...places: Place[]) =>
      screen.send('Input.dispatchTouchEvent', { type, touchPoints: places.map(([x, y]) => ({ x, y })) });
    const [x, y] = await middleOf(boundary(page, 'n3 and n1'));
    await touch('touchStart', [x - 40, y + 6]);
    await touch('touchMove', await bodyOf(page, 'n7'));
    await expect(words(page)).toHaveText('2,731 slots from n3 to n713653–16383');
    await touch('touchEnd');
    await expect(progress(page).getByRole('button', { name: 'Stop' })).toBeInViewport({ ratio: 1 });
    await page.getByRole('button', { name: 'Play', exact: true }).tap();
    await expect(node(page, 'n7')).toHaveAttribute('data-slots', /^13653/);
  });

  test('a typed key leaves its chapter in the drawer @quick', async ({ page }) => {
    await openPage(page, '?t=2s&autoplay=no');
    // After a redirect, without one, and above a suggestion.
    for (const line of ['SET name Ada', 'SET name Bob', 'owner']) {
      await typeInKeyField(page, line);
      await openDrawer(page);
      await expect(page.locator('#story')).toContainText(line.replace('SET name ', ''));
      await expect(page.getByRole('button', { name: 'Why slot' })).toBeInViewport({ ratio: 1 });
      await page.getByRole('button', { name: 'Close' }).click();
    }
    await expect(page.getByRole('button', { name: 'Set owner' })).toBeInViewport({ ratio: 1 });
  });
});

test('the step with the progress is accessible, and its error leaves the stage in place', async ({
  page,
}) => {
  await openPage(page, `${world}&autoplay=no`);
  const stage = await page.locator('.stage-frame').boundingBox();
  await boundary(page, 'n1 and n2').focus();
  for (const key of ['PageDown', 'Enter']) await page.keyboard.press(key);
  await showCommands(page);
  await expect(progress(page)).toContainText('redis-cli -p 7001 CLUSTER SETSLOT 5211 IMPORTING'); // the first with a key
  expect(await seriousViolations(page)).toEqual([]);
  await chooseAction(page, 'n2', 'Kill n2');
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await expect(progress(page)).toContainText('Failed after');
  expect(await page.locator('.stage-frame').boundingBox()).toEqual(stage);
});
