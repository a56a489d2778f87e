// The list behind "More" has what the first level lacks, and its filter reaches everything.
import { expect, test } from 'vitest';
import { create } from '../../engine';
import { catalogue as english } from '../../i18n/en';
import { catalogue as korean } from '../../i18n/ko';
import { offerContextOf } from '../actions/context';
import { nodeMenuOffers } from './nodeMenu';
import type { Offer } from '../actions/offer';
import { allOffersFor, moreEntries } from './moreEntries';

function listOf(masters: number, texts = english.offers, wanted = 'replica') {
  const simulation = create({ masters, replicas: 1, rate: 10 }, 1);
  const { processes } = simulation;
  const context = { ...offerContextOf({ ...simulation.survey(), run: simulation }), processes };
  const node = context.servers.find(({ role }) => role === wanted) ?? expect.fail();
  const all = allOffersFor(node, context);
  const textOf = (offer: Offer): string => texts.names[offer.kind](offer);
  const find = (filter: string) => moreEntries(all, nodeMenuOffers(node, context, null), filter, textOf);
  return { all, textOf, find, textsFor: (filter: string) => find(filter).offers.map(textOf) };
}

test('the list begins with the power cut and the versions, and does not repeat the first level', () => {
  const texts = listOf(3).textsFor('');
  expect(texts.slice(0, 2)).toEqual(['Cut the power to n4', 'Restart n4 as Redis 8.8']);
  expect(texts).not.toContain('Kill n4');
});

test("a master's list has the cut that leaves it the clients", () => {
  expect(listOf(3, english.offers, 'master').textsFor('cut')).toContain(
    'Cut n1 off, with the clients on its side',
  );
  expect(listOf(3).textsFor('clients on its side')).toEqual([]);
});

test('the filter takes words in any order and case, and half a Korean syllable', () => {
  expect(listOf(3).textsFor(' N4  kill')).toEqual(['Kill n4']);
  expect(listOf(3, korean.offers).textsFor('전워')).toContain('n4 전원 차단');
});

test('a large cluster has a short list, and each action is still found by its name', () => {
  const { all, textOf, find } = listOf(20);
  expect(find('').omitted).toBeGreaterThan(0);
  for (const offer of all) expect(find(textOf(offer)).offers).toContain(offer);
});
