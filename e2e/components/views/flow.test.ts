// The Flow view on the page: where it is the default, what its tiles count, and what Share writes.
import { waitFor } from '@testing-library/dom';
import { expect, test } from 'vitest';
import { all, find, get, press, type } from '../controls.ts';
import { openPage } from '../page.ts';
import { expectNode, expectToContain } from '../waiting.ts';
import { linkInShare, play } from './steps.ts';

const writesIn = (state: string): number =>
  all(`[data-write-state="${state}"]`).reduce((sum, { dataset }) => sum + Number(dataset['writes']), 0);

const expectView = (view: string) => expect(get('.stage .hs-stage')).toHaveAttribute('data-view', view);

test('a split brain is one line between two sides, and its tiles are the writes that Heal loses', async () => {
  await openPage('?scenario=split-brain&t=13s&autoplay=no&speed=20');
  await expectToContain('.headline', 'masters at once');
  expect(all('.hs-wall').map(({ textContent }) => textContent)).toEqual(['network cut']);
  await find('[data-write-state="at-risk"]');
  await waitFor(() =>
    expect(get('.sentence')).toHaveTextContent(`. ${writesIn('at-risk')} acknowledged writes are at risk`),
  );
  await press('Share');
  expect(await linkInShare()).toMatch(/view=flow/);
  await type('{Escape}');
  await press(/^Heal/);
  expect(all('.hs-wall').map(({ textContent }) => textContent)).not.toContain('network cut');
  await play();
  await expectNode('n1', 'data-role', 'replica');
  await waitFor(() => expect(writesIn('lost')).toBeGreaterThan(400));
  const caption = all('.hs-pile-lost').map(({ textContent }) => textContent);
  expect(caption.join(' ')).toBe(`${writesIn('lost').toLocaleString('en')} writes lost`);
});

test('a cluster and a figure keep the ring, and the address chooses either view', async () => {
  for (const [address, view] of [
    ['embed.html?scenario=sentinel', 'ring'],
    ['embed.html?scenario=sentinel&view=flow', 'flow'],
    ['?scenario=sentinel&view=ring', 'ring'],
    ['?scenario=smallest', 'ring'],
  ] as const) {
    await openPage(address);
    expectView(view);
  }
  await press('Flow');
  await waitFor(() => expect(location.search).toMatch(/view=flow/));
  expect(all('.hs-strip')).toHaveLength(3);
  await press('Kill n1');
  await find('[data-strip="n1"][data-dead="true"]');
});

test('a partition opens in Flow, and a cluster keeps its ring', async () => {
  await openPage('?scenario=partition&t=5s&autoplay=no');
  expectView('flow');
  await press('Ring');
  expectView('ring');
});
