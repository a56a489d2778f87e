// The master has died while no sentinel ran. They return too late to choose a replica, so a person must.
import { expect, test } from 'vitest';
import { repointsSentinels } from '../../../../src/offers/actions/offer.ts';
import { rankOffers } from '../../../../src/offers/suggestions/ranking.ts';
import { screenAfter, watched } from '../labels/screenAfter.ts';
import { contextOf, followNextActs, press, textOf } from './press.ts';

const toAll = (verb: string): string => ['s1', 's2', 's3'].map((name) => `${verb} ${name}`).join('; ');
const late = (version: string, gap: number) =>
  screenAfter(
    `${watched.replace('rate=10', `rate=2 version=${version}`)}; ${toAll('kill')}; kill n1; run for=${gap}s; ${toAll('restart')}; run for=3s`,
  );

test.each(['redis-7.0', 'valkey-9.1'])('%s: a promotion by hand brings the service back', (version) => {
  const screen = late(version, 30);
  const first = rankOffers(contextOf(screen.run.simulation), null)[0] ?? expect.fail();
  expect(textOf(first)).toMatch(/^Make n[23] the master$/);
  expect(repointsSentinels(first)).toBe(true);
  expect(press(screen, first)).toBeNull();
  expect(followNextActs(screen)).toEqual({ pressed: [textOf(first)], blocker: null });
});

test('the old master, which the sentinels no longer know, is attached by hand', () => {
  const { simulation } = late('redis-7.0', 30).run;
  const take = (): string => {
    const first = rankOffers(contextOf(simulation), null)[0] ?? expect.fail();
    for (const action of first.actions) simulation.act(action);
    simulation.runUntil((simulation.now + 3_000_000) as typeof simulation.now);
    return textOf(first);
  };
  expect([take(), take(), take()].slice(1).join()).toMatch(/^Bring n1 back,Make n1 a replica of n[23]$/);
});

test('sentinels that return in time need no help', () => {
  const offers = rankOffers(contextOf(late('redis-7.0', 5).run.simulation), null);
  expect(offers.filter(repointsSentinels)).toEqual([]);
});

test('a master that loads for longer than a person keeps pressing is waited for', () => {
  const slow = 'standalone rate=1 keys=100 preload=100 key-load-delay=1000000 seed=7; run until=1s';
  const screen = screenAfter(`${slow}; node n1 SAVE; kill n1; run for=1s`);
  expect(followNextActs(screen)).toEqual({ pressed: ['Bring n1 back'], blocker: null });
});
