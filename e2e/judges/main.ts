// `npm run judge -- claims|migrations|sequence|service|verdicts|read [--seeds N] [--from N] [--only JUDGE] [--show N]`: see CONTRIBUTING.md.
import { parseArgs } from 'node:util';
import { catalogue as en } from '../../src/i18n/en';
import { catalogue as ko } from '../../src/i18n/ko';
import { parseCount } from '../../src/node/cli/options';
import { chanceFrom } from '../../src/node/cli/swarm/faults';
import { checkOpenSlot, checkTwoImporters } from './audit/openSlot';
import { checkPasting } from './audit/pasting';
import {
  checkDeadShard,
  checkHalfUpgraded,
  checkMixedShard,
  checkRecovery,
  checkReloadedReplicas,
  checkRestartedReplica,
} from './audit/recovery';
import { checkRoundTrip } from './audit/roundTrip';
import { checkScenarios } from './audit/scenarios';
import { checkVersions } from './audit/versions';
import { checkClaims } from './checkClaims';
import type { Finding } from './checkClaims';
import { claimJudges } from './claims';
import { keyJudge } from './claims/key';
import { keyRun } from './keyRun';
import { runForClaims, transcriptOf } from './randomRun';
import { screensOf } from './screens';
import { checkSequence } from './sequence/checkSequence';
import { checkService } from './probes';
import { quantile } from '../../src/analysis/study/summary';
import { judgeMigrations } from './migrations';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    seeds: { type: 'string', default: '100' },
    from: { type: 'string', default: '1' },
    only: { type: 'string', multiple: true },
    show: { type: 'string', default: '1' },
  },
});
const first = parseCount('from', values.from);
const seeds = Array.from({ length: parseCount('seeds', values.seeds) }, (_, index) => first + index);

function chosenOf<Judge extends { readonly name: string }>(all: readonly Judge[]): readonly Judge[] {
  const chosen = all.filter(({ name }) => values.only?.includes(name) ?? true);
  if (values.only && chosen.length < values.only.length)
    throw new Error(`--only: expected ${all.map(({ name }) => name).join(', ')}`);
  return chosen;
}

const print = (text: string): boolean => process.stdout.write(`${text}\n`);

/** Prints the shortest runs of each kind. */
function report(findings: readonly Finding[]): void {
  for (const kind of new Set(findings.map((each) => each.kind))) {
    const runs = findings.filter((each) => each.kind === kind).map(({ transcript }) => transcript);
    print(`${kind}: ${runs.length} runs`);
    runs
      .toSorted((a, b) => a.length - b.length)
      .slice(0, parseCount('show', values.show))
      .forEach((run) => print(run));
  }
  print(`${seeds.length} seeds, ${findings.length} findings`);
  if (findings.length > 0) process.exitCode = 1;
}

function claims(): void {
  const judges = chosenOf([...claimJudges, keyJudge]);
  const reached = new Map<string, number>();
  const usual = judges.filter((judge) => judge !== keyJudge);
  const findings = seeds.flatMap((seed) => [
    ...checkClaims(runForClaims(seed), usual, reached),
    ...(judges.includes(keyJudge) ? checkClaims(keyRun(seed), [keyJudge], reached) : []),
  ]);
  const kinds = judges.flatMap(({ name, kinds: own }) => own.map((kind) => `${name}/${kind}`));
  print(
    `${[...reached.values()].reduce((sum, count) => sum + count, 0)} statements of ${reached.size} kinds`,
  );
  print(`not reached: ${kinds.filter((kind) => !reached.has(kind)).join(', ') || 'none'}`);
  report(findings);
}

function sequence(): void {
  const reached = new Map<string, number>();
  const findings = seeds.flatMap((seed) => checkSequence(runForClaims(seed), reached));
  print([...reached].map(([kind, count]) => `${count} ${kind}`).join(', '));
  report(findings);
}

function service(): void {
  const runs = seeds.map(checkService);
  const differences = runs
    .map(({ computed, observed }) => Math.abs(computed - observed) / 1e6)
    .toSorted((a, b) => a - b);
  const [median, high, most] = [0.5, 0.95, 1].map((share) => quantile(differences, share).toFixed(2));
  print(`figure and probes differ by ${median} s (median), ${high} s (95th percentile), ${most} s (most)`);
  report(runs.flatMap(({ findings }) => findings));
}

function verdicts(): void {
  const judges = chosenOf([
    { name: 'round-trip', check: checkRoundTrip },
    { name: 'scenarios', check: checkScenarios },
    { name: 'recovery', check: checkRecovery },
    { name: 'half-upgraded', check: checkHalfUpgraded },
    { name: 'restarted-replica', check: checkRestartedReplica },
    { name: 'reloaded-replicas', check: checkReloadedReplicas },
    { name: 'dead-shard', check: checkDeadShard },
    { name: 'mixed-shard', check: checkMixedShard },
    { name: 'open-slot', check: checkOpenSlot },
    { name: 'two-importers', check: checkTwoImporters },
    { name: 'versions', check: checkVersions },
    { name: 'pasting', check: checkPasting },
  ]);
  const findings = judges.flatMap(({ name, check }) => {
    const counts = new Map<string, number>();
    const found = seeds.flatMap((seed) => check(seed, counts));
    print(`${name}: ${[...counts].map(([what, count]) => `${count} ${what}`).join(', ')}`);
    return found;
  });
  report(findings);
}

/** One random screen of each seed, in both languages, for a person to read. */
function read(): void {
  const judges = chosenOf(claimJudges);
  for (const seed of seeds) {
    const chance = chanceFrom(~seed);
    let [count, chosen] = [0, ''];
    for (const screen of screensOf(runForClaims(seed))) {
      if (chance(++count) > 0) continue;
      const lines = judges
        .filter(({ deployments }) => deployments.includes(screen.run.simulation.config.deployment))
        .flatMap((judge) =>
          [en, ko].map(
            (words) =>
              `${judge.name}: ${judge
                .statements(screen)
                .map((each) => each.text(words))
                .join(' ¦ ')}`,
          ),
        );
      chosen = [transcriptOf(screen.run, `seed ${seed}`).trim(), ...lines, ''].join('\n');
    }
    print(chosen);
  }
}

function migrations(): void {
  const failed = seeds.flatMap((seed) => judgeMigrations(seed) ?? []);
  report(failed.map((transcript) => ({ kind: /: (.{2,12})/.exec(transcript)?.[1] ?? '', transcript })));
}

const command = new Map(Object.entries({ claims, migrations, sequence, service, verdicts, read })).get(
  positionals[0] ?? '',
);
if (!command) throw new Error('expected claims, migrations, sequence, service, verdicts or read');
command();
