// The scenario `upgrade` rolls without a loss, shows its trap, and its suggestions finish the upgrade.
import { describe, expect, test } from 'vitest';
import { create } from '../../../../src/engine/index.ts';
import type { Instant, Simulation } from '../../../../src/engine/index.ts';
import type { Version } from '../../../../src/engine/versions/index.ts';
import { presetNamed, versioned } from '../../../../src/runs/scenarios/presets.ts';
import { rankOffers } from '../../../../src/offers/suggestions/ranking.ts';
import { openingKill } from '../../../../src/offers/suggestions/guideProgress.ts';
import { contextOf } from '../offers/press.ts';

const wait = (run: Simulation, seconds: number): void => run.runUntil((run.now + seconds * 1e6) as Instant);

function rolled(version: Version, seed: number): Simulation {
  const { config, timeline } = versioned(presetNamed('upgrade') ?? expect.fail(), version);
  const run = create(config, seed);
  for (const { at, action } of timeline) {
    run.runUntil(at);
    run.act(action);
  }
  wait(run, 4);
  return run;
}

const suggested = (run: Simulation) => rankOffers(contextOf(run), 'upgrade')[0];

describe.each(['redis-8.8', 'valkey-9.1'] as const)('to %s', (version) => {
  test('no write is lost, and only the old replica that needs a copy is in trouble', () => {
    for (let seed = 1; seed <= 4; seed++) {
      const run = rolled(version, seed);
      const states = contextOf(run).servers.map(({ role, linkUp, copyLoop }) =>
        role === 'master' ? role : (copyLoop?.cause ?? (linkUp ? 'well' : 'unlinked')),
      );
      expect([seed, run.ledger().lost, states.join(' ')]).toEqual([
        seed,
        0,
        'format well well master master master',
      ]);
    }
  });

  test('the suggestions upgrade the rest', () => {
    const run = rolled(version, 7);
    expect(openingKill(contextOf(run), { notes: [], preset: 'upgrade' })).toBeNull();
    for (const who of ['n1', 'n2', 'n3']) {
      const offer = suggested(run);
      expect(offer).toMatchObject({ kind: 'upgrade', who });
      for (const action of offer?.actions ?? []) run.act(action);
      wait(run, 3);
    }
    const { servers } = contextOf(run);
    expect(servers.every((one) => one.version === version && (one.role === 'master' || one.linkUp))).toBe(
      true,
    );
    expect(run.ledger().lost).toBe(0);
  });

  test('a server that cannot copy is repaired before one that still follows', () => {
    const run = rolled(version, 7);
    for (const action of suggested(run)?.actions ?? []) run.act(action);
    run.act({ type: 'kill', id: 'n3' });
    run.act({ type: 'restart', id: 'n3' });
    wait(run, 8);
    expect(suggested(run)).toMatchObject({ kind: 'upgrade', who: 'n3' });
  });
});
