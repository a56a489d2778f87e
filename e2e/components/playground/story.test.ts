// The story as the page tells it, in the language that was asked for. What it says of other runs is held by src/web/panels/story.
import { screen, waitFor } from '@testing-library/dom';
import { expect, test } from 'vitest';
import { all, click, find, get, openDetailsOf, press, textOf, texts, type } from '../controls.ts';
import { openPage, reload } from '../page.ts';
import { expectCount, expectToContain } from '../waiting.ts';
import { addEmptyServer, last } from './steps.ts';

test('in Korean a failover is told in chapters, each with its notes', async () => {
  await openPage('?scenario=three-masters&seed=7&speed=10&lang=ko');
  expect(document.documentElement).toHaveAttribute('lang', 'ko');
  await press('n1 강제 종료');
  const chapters = '[data-chapter] > .chapter-title';
  const titles = [
    'n1을 강제 종료했습니다',
    'n2, n3이 n1 장애를 의심합니다',
    'n1 장애가 확정됐습니다',
    'n4가 투표를 요청합니다',
    'n4가 새 마스터가 됐습니다',
    '클라이언트가 새 마스터로 이동합니다',
  ];
  await waitFor(() => expect(texts(chapters).join('\n')).toMatch(new RegExp(titles.join('.*\n.*'), 's')));
  await type('{Enter}', last(all(chapters)));
  await expectToContain('[data-chapter] .note', /[가-힣]/);
});

test('earlier steps are folded, except one that the reader has opened', async () => {
  await openPage('?scenario=partition&t=14s&autoplay=no');
  await click(await find('[data-chapter="election"] .chapter-title'));
  await press(/^Heal the network/);
  await find('[data-chapter="healed"]');
  expect(all('[data-chapter="failed"]')).toEqual([]);
  expect(get('[data-chapter="election"] .notes')).toBeVisible();
  await press(/^Show \d+ more steps$/);
  expect(get('[data-chapter="failed"]')).toBeVisible();
});

test('the story is back after a reload, although the details were open', async () => {
  const shownTab = async () => textOf(await screen.findByRole('tab', { selected: true }));
  await openPage('?autoplay=no');
  await openDetailsOf('n2');
  expect(await shownTab()).toBe('Details');
  await reload();
  await find('[data-node][data-role]');
  expect(await shownTab()).toBe('Story');
});

test('a paused run says how to go on, and Undo does not go past the pause', async () => {
  await openPage('?scenario=three-masters&t=2s&autoplay=no');
  await press('Kill n1');
  await expectToContain('#story', 'Paused. Press Play');
  await addEmptyServer();
  await find('[data-chapter="added"]');
  await type('{Control>}z{/Control}');
  await expectCount('[data-chapter="added"]', 0);
  await expectToContain('#story', 'Paused. Press Play');
  expect(get('#story')).not.toHaveTextContent('n4 becomes master');
});
