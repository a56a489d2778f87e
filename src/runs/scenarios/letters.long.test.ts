// The scenarios with lettered writes end on their answer, however long a person waits before the kill.
import { expect, test } from 'vitest';
import { create } from '../../engine/index.ts';
import { keyNames } from '../../engine/client/distribution.ts';
import type { Action, Instant } from '../../engine/record.ts';
import { presetFor } from './presets.ts';
import type { PresetName } from './index.ts';

/** Waits in µs, up to about a minute. They fall on many phases of the writes, the saves and the pings. */
const waits = Array.from({ length: 24 }, (_, i) => i * 2_370_000);

/** Returns the roles of the running servers, and the writes in order: `x` if lost, `-` if failed, or else `o`. */
function endingOf(name: PresetName, wait: number, ...later: Action[]) {
  const { config, seed, timeline, from } = presetFor(name);
  const simulation = create(config, seed);
  const presses = [{ type: 'kill', id: 'n1' } as const, ...later].map((action, i) => ({
    at: (from + wait + i * 1_000_000) as Instant,
    action,
  }));
  for (const { at, action } of [...timeline, ...presses]) {
    simulation.runUntil(at);
    simulation.act(action);
  }
  simulation.runUntil((simulation.now + 10_000_000) as Instant);
  const ledger = simulation.wholeLedger();
  const taken = ledger.flatMap(({ key, failed }) => (failed ? [] : key));
  expect(taken.toSorted()).toEqual(keyNames('alphabet', taken.length, 'app').toSorted());
  return {
    roles: simulation.survey().nodes.flatMap(({ process, role }) => (process === 'up' ? role : [])),
    writes: ledger.map(({ lost, failed }) => (failed ? '-' : lost ? 'x' : 'o')).join(''),
  };
}

test('lost-writes loses its last few writes, and goes on with n2', () => {
  for (const wait of waits)
    expect(endingOf('lost-writes', wait)).toEqual({
      roles: ['master'],
      writes: expect.stringMatching(/^o+x{1,3}o+$/),
    });
});

test('sentinel-failover promotes a replica, and loses nothing', () => {
  for (const wait of waits) {
    const { roles, writes } = endingOf('sentinel-failover', wait);
    expect(roles.toSorted()).toEqual(['master', 'replica']);
    expect(writes).toMatch(/^o+$/);
  }
});

test('snapshot loses the writes since its last save, unless the kill comes just after one', () => {
  const endings = waits.map((wait) => endingOf('snapshot', wait, { type: 'restart', id: 'n1' }).writes);
  for (const writes of endings) expect(writes).toMatch(/^o+x{0,7}-*o+$/);
  expect(endings.filter((writes) => !writes.includes('x')).length).toBeLessThanOrEqual(1);
});

test('promote-replica skips no letter, although writes fail until the clients are repointed', () => {
  const promote: Action = { type: 'command', id: 'n2', argv: ['REPLICAOF', 'NO', 'ONE'] };
  for (const wait of waits)
    expect(endingOf('promote-replica', wait, promote, { type: 'repoint', id: 'n2' }).writes).toMatch(
      /^o+-+o+$/,
    );
});
