import { expect, test } from 'vitest';
import { create } from '../../engine';
import type { Instant } from '../../engine';
import type { Action, Note } from '../../engine/record';
import { showNotes } from './screen';
import type { Screens } from './screen';

const type = (line: string): Action => ({ type: 'type', id: 't1', line });
const cut = (from: string, ...to: string[]): Action => ({ type: 'cut', from: [from], to, oneWay: false });

function printed(world: Parameters<typeof create>[0], actions: readonly Action[]): string {
  const notes: Note[] = [];
  const run = create(world, 1, { listener: { note: (note) => void notes.push(note), withContext: true } });
  for (const action of actions) {
    expect(run.act(action)).toBeNull();
    run.runUntil((run.now + 50_000) as Instant);
  }
  const screens: Screens = new Map();
  showNotes(screens, notes, { help: () => [], documented: (reply) => reply });
  return (screens.get('t1')?.lines ?? [])
    .flatMap(({ prompt, text }) => (prompt === null ? text : []))
    .join('\n');
}

const [first, second] = [type('redis-cli -p 7000 ping'), type('redis-cli -p 7001 ping')];
const cluster = { masters: 3, replicas: 0 };

test('[T15] the first answer of a server that is cut off is explained', () => {
  expect(printed(cluster, [first, cut('n1', 'n2', 'n3'), second, first, first])).toMatch(
    /^PONG\nPONG\nPONG\nhint: n1 is cut off[^\n]*\nPONG$/,
  );
  expect(printed(cluster, [cut('n1', 'c1'), first])).toContain('hint: n1 is cut off');
  const start = type('for p in 7000 7001; do redis-server --port $p --daemonize yes; done');
  expect(printed({ lab: true }, [start, cut('7000', '7001'), first])).toContain('hint: 7000 is cut off');
});

test('[T15] a server with one broken link, or after the healing, is not called cut off', () => {
  expect(printed(cluster, [cut('n1', 'n2'), first, cut('n1', 'n3'), { type: 'heal' }, first])).toBe(
    'PONG\nPONG',
  );
});
