// A paused picture depends only on the run and the instant, and it is true.
import { expect, test } from 'vitest';
import { sweep } from '../../../scripts/seeds.ts';
import { parseConfig } from '../../../src/engine/index.ts';
import type { Config } from '../../../src/engine/index.ts';
import { figureOf } from '../../../src/figures/picture/index.ts';
import { catalogue as words } from '../../../src/i18n/en/index.ts';
import { actionOf } from '../runs/randomRun.ts';
import { checkInstant, checkSeed, untrueIn } from './checkPicture.ts';
import { openPage } from './page.ts';

test.for(sweep(40, 4))('a random run looks the same, however an instant is reached: seed %i', (seed) =>
  checkSeed(seed),
);

function paused(world: Partial<Config> = {}, hasShards = false) {
  const config = parseConfig({ masters: 3, replicas: 1, rate: 20, ...world }) as Config;
  const page = openPage({ config, seed: 7, timeline: [] }, 2_000_000, { hasShards });
  const triple = () => ({ config, seed: 7, timeline: page.timeline() });
  return {
    ...page,
    triple,
    act: (...lines: string[]) => lines.forEach((line) => page.press({ type: 'act', action: actionOf(line) })),
    /** The request in the middle, once the picture has passed the judge. */
    middle(): string {
      checkInstant(page.picture(), triple());
      const { text, hops = [] } = page.picture().request ?? {};
      return [text, ...hops.map(({ to, how }) => `${to} ${how}`.trim())].join(', ');
    },
  };
}

test('the last command typed is shown, and has a slot only if it has a key', () => {
  const { act, middle, picture } = paused();
  act('terminal t1 redis-cli -p 7000', 'terminal t1 SET hello world', 'terminal t1 GET foo');
  expect([middle(), picture().request?.slot]).toEqual(['GET foo, n1 moved', 12182]);
  act('terminal t1 OBJECT ENCODING hello');
  expect(picture().request?.slot).toBe(866);
  act('terminal t1 WAIT 1 500');
  expect([middle(), picture().scene.mark]).toEqual(['WAIT 1 500, n1 ok', null]);
});

test('a killed node no longer answers, and commands to it are shown as they fail', () => {
  const { act, middle } = paused();
  act('terminal t1 redis-cli -p 7000', 'terminal t1 SET hello world', 'kill n1');
  expect(middle()).toBe('SET hello world');
  act('terminal t1 GET a');
  expect(middle()).toBe('GET a, disconnected');
  act('terminal t2 redis-cli -p 7000 GET b');
  expect(middle()).toBe('GET b, refused');
});

test('a long command has no answer before its end', () => {
  const { act, middle, play } = paused({ parameters: { 'enable-debug-command': 'yes' } });
  act('node n1 DEBUG SLEEP 2');
  play(10, { ticks: 1 });
  expect(middle()).toBe('DEBUG SLEEP 2, n1 waiting');
  play(10, { ticks: 2 });
  expect(middle()).toBe('DEBUG SLEEP 2, n1 ok');
});

test.for([
  ['kill', 'refused'],
  ['freeze', 'waiting'],
])('after %s, a request that fails is shown', ([fault, how]) => {
  const { act, middle, play } = paused({ deployment: 'replication', masters: 1 });
  act(`${fault} n1`);
  play(50, { until: 15_000_000 });
  expect(middle()).toMatch(new RegExp(`^[GS]ET .*, n1 ${how}$`));
});

test('a request into a cut ends at the fence', () => {
  const { act, play, picture } = paused();
  act('cut w1 | n1');
  play(5, { ticks: 2 });
  const { streams, scene } = picture();
  const { x, y, ringInner } = scene.layout.geometry;
  const stopped = streams.filter(({ isStopped }) => isStopped);
  expect(stopped.map(({ server }) => server)).toEqual(['n1']);
  const ends = stopped.flatMap(({ dots }) => dots);
  expect(ends).not.toEqual([]);
  expect(Math.max(...ends.map((end) => Math.hypot(end.x - x, end.y - y)))).toBeLessThan(ringInner);
});

test('requests for votes travel during the vote, and not after fast play', () => {
  const { act, press, play, picture, triple } = paused();
  act('kill n1');
  for (let step = 0; step < 3; step++) press({ type: 'step', by: 'event', back: false });
  const during = picture();
  expect(during.arrows.map(({ words }) => words?.text)).toEqual(['vote for me?', 'vote for me?']);
  checkInstant(during, triple());
  play(50, { ticks: 2 });
  expect(picture().dots.filter(({ kind }) => kind.startsWith('vote'))).toEqual([]);
  expect(untrueIn({ ...picture(), dots: during.dots }, triple())).toContain('no voteRequest is travelling');
});

test('nodes and keys stand in the same places after slots have moved', () => {
  const { act, play, picture, triple } = paused({ keys: 2000, preload: 2000 }, true);
  act('client c1 SET order:313 paid'); // in slot 56; among so many keys, only a person's own have names
  act('operator reshard n1 --cluster-from n1 --cluster-to n2 --cluster-slots 100 --cluster-yes');
  play(2, { ticks: 5 });
  const { at, shards } = picture();
  const keys = shards?.cards.flatMap((card) => card.keys) ?? [];
  expect(keys.map(({ state }) => state)).toContain('gone');
  const { svg } = figureOf({ ...triple(), at }, { words, view: 'shards' });
  for (const { text } of keys) expect(svg).toContain(`>${text}<`);
  checkInstant(picture(), triple());
});

test('a command that was undone leaves nothing behind', () => {
  const { act, press, play, middle } = paused();
  act('add');
  press({ type: 'undo' });
  act('client c1 GET foo');
  play(1, { ticks: 1 });
  act('client c2 GET bar');
  press({ type: 'undo' });
  expect(middle()).toMatch(/^GET foo, .*n3 ok$/);
});

test('a cluster that is surveyed less often is up to date when it is paused', () => {
  const { act, play, picture, triple } = paused({ masters: 105, reads: 1 });
  act('kill n1');
  play(1, { ticks: 3 });
  expect(picture()).toEqual(openPage(triple(), picture().at).picture());
});
