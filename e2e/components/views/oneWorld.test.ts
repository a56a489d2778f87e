// The views are one world: servers move from one view to the next, and light up when a person points at them.
import { fireEvent } from '@testing-library/dom';
import { expect, test } from 'vitest';
import { allowMotion } from '../browser.ts';
import { pass } from '../clock.ts';
import { all, find, get, node, press, type, user } from '../controls.ts';
import { openPage } from '../page.ts';
import { expectCount, expectProcess } from '../waiting.ts';

const PAUSED = '?autoplay=no&t=2s';

/** Where a server is seen, in whole px. */
function placeOf(name: string): number[] {
  const transform = node(name).style.transform || (node(name).getAttribute('transform') ?? '');
  return (transform.match(/[\d.]+/g) ?? []).slice(0, 2).map((each) => Math.round(Number(each)));
}

const litServers = () => all('[data-node][data-lit]').map((each) => each.getAttribute('data-node'));
const litLines = () => all('[data-ends][data-lit]').map((each) => each.getAttribute('data-ends'));

test('a server travels to its place in Shards while the ring unrolls, and back if the person turns round', async () => {
  allowMotion();
  await openPage(PAUSED);
  const ringPlace = placeOf('n1');
  const [onRing = 0] = ringPlace;
  await press('Shards');
  await find('[data-view-change="moving"] [data-view="shards"]');
  await pass(300);
  const [onTheWay = 0] = placeOf('n1');
  const goal = Number(
    node('n1')
      .getAttribute('transform')
      ?.match(/[\d.]+/)?.[0],
  );
  expect((onRing - onTheWay) * (onTheWay - goal)).toBeGreaterThan(0);
  expect(all('.hs-bend path')).toHaveLength(3);
  await press('Ring');
  expect(placeOf('n1')).not.toEqual(ringPlace);
  await expectCount('[data-view-change], .hs-bend', 0);
  expect(placeOf('n1')).toEqual(ringPlace);
  expect(node('n1').style.transform).toBe('');
});

test('with reduced motion, the next view is there at once', async () => {
  await openPage(PAUSED);
  await press('Shards');
  await find('[data-view="shards"] .hs-card');
  expect(all('[data-view-change], .hs-bend')).toEqual([]);
});

test('a mouse lights up a server and its lines, and a finger does not', async () => {
  await openPage(PAUSED);
  await user().hover(node('n1'));
  expect(litServers()).toEqual(['n1']);
  expect(litLines()).toEqual(expect.arrayContaining(['n1 n4']));
  expect(litLines()).not.toContain('n2 n5');
  expect(all('.hs-stream[data-lit]')).toHaveLength(1);
  fireEvent.pointerLeave(get('.scene'));
  expect(all('[data-lit]')).toEqual([]);
  fireEvent.pointerOver(node('n2'), { pointerType: 'touch' });
  expect(all('[data-lit]')).toEqual([]);
});

test('the light follows the focus of the keyboard', async () => {
  await openPage(PAUSED);
  node('n1').focus();
  await type('{ArrowRight}');
  expect(litServers()).toEqual([document.activeElement?.getAttribute('data-node')]);
  get('.play').focus();
  expect(litServers()).toEqual([]);
});

test('a name in the headline lights up its server', async () => {
  await openPage(PAUSED);
  await press(/^Kill n1/);
  await expectProcess('n1', 'dead');
  node('n1').blur(); // the kill has moved the focus there
  expect(litServers()).toEqual([]);
  await user().hover(await find('.headline [data-mention="n1"]'));
  expect(litServers()).toEqual(['n1']);
});

test('a line that appears later is lit too', async () => {
  await openPage();
  await press(/^Kill n1/);
  await user().hover(node('n4'));
  expect(await find('[data-arrow="vote"]')).toHaveAttribute('data-lit');
});
