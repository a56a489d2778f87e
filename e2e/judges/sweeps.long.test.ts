// Every judge on every profile: a few fixed seeds before a merge, and new ones each night.
import { describe, expect, test } from 'vitest';
import { isNight, sweep } from '../../scripts/seeds';
import { commandFor, judges } from './judges';
import type { Judge, JudgeName } from './judges';
import { sortFindings } from './policy';

const seeds: Readonly<Record<JudgeName, readonly number[]>> = {
  claims: sweep(16, 1),
  sequence: sweep(8),
  tiles: sweep(40, 4),
  shards: isNight ? sweep(16) : [7], // a short run with a failover
  load: sweep(100, 3),
  backlog: sweep(100, 6),
  service: sweep(100, 24),
  migrations: sweep(60, 10),
  verdicts: sweep(20, 1),
};

/** These runs have ten times as many requests. */
const FEW_LOADED = isNight ? 16 : 2;

describe.each(Object.keys(judges) as JudgeName[])('the judge of %s', (name) => {
  const judge: Judge = judges[name];
  // Each profile goes on with the next seeds, so that together they have every deployment.
  const trials = judge.profiles.flatMap((profile, index) =>
    seeds[name]
      .slice(0, profile === 'load' ? FEW_LOADED : Infinity)
      .map((seed) => ({ profile, seed: seed + index * seeds[name].length })),
  );
  test.for(trials)('finds nothing: profile $profile, seed $seed', (trial, { task }) => {
    const command = commandFor(name, trial);
    const { failing, tolerated } = sortFindings(judge.check(trial).findings, { ...trial, isNight });
    for (const { transcript } of tolerated ?? []) console.log(transcript);
    // scripts/tally.mjs reads them from the report.
    Object.assign(task.meta, { tolerated: tolerated?.map(({ kind }) => `${kind}: ${command}`) });
    expect(failing, command).toEqual([]);
  });
});
