// All judges that take a seed. `npm run judge` and the sweeps of the tests run them from this table.
import { checkOpenSlot, checkTwoImporters } from './audit/openSlot.ts';
import { checkPasting } from './audit/pasting.ts';
import {
  checkDeadShard,
  checkHalfUpgraded,
  checkMixedShard,
  checkRecovery,
  checkReloadedReplicas,
  checkRestartedReplica,
} from './audit/recovery.ts';
import { checkRoundTrip } from './audit/roundTrip.ts';
import { checkScenarios } from './audit/scenarios.ts';
import { checkVersions } from './audit/versions.ts';
import { checkClaims } from './claims/checkClaims.ts';
import type { Finding } from './claims/checkClaims.ts';
import { claimJudges } from './claims/index.ts';
import { keyJudge } from './claims/key/index.ts';
import { keyRun } from './runs/keyRun.ts';
import { judgeMigrations } from './data/migrations.ts';
import { checkService } from './availability/probes.ts';
import { profileNames } from './runs/profiles.ts';
import type { ProfileName } from './runs/profiles.ts';
import { runForClaims } from './runs/randomRun.ts';
import { checkSequence } from './sequence/checkSequence.ts';
import { checkLoad } from './availability/load.ts';
import { checkShards } from './shards/checkShards.ts';
import { checkBacklog } from './flow/backlog.ts';
import { checkForecast } from './forecast/checkForecast.ts';
import { checkTiles } from './flow/tiles.ts';

export interface Trial {
  readonly seed: number;
  readonly profile: ProfileName;
  /** The names of some of the judge's parts. */
  readonly only?: readonly string[];
}

export interface Outcome {
  readonly findings: readonly Finding[];
  /** What was checked, by kind. */
  readonly reached: ReadonlyMap<string, number>;
  /** By how many seconds two measurements differ. */
  readonly difference?: number;
}

export interface Judge {
  readonly profiles: readonly ProfileName[];
  readonly parts?: readonly string[];
  /** The kinds that enough seeds should reach. */
  readonly kinds?: readonly string[];
  check(trial: Trial): Outcome;
}

type Check = (seed: number, reached: Map<string, number>, profile: ProfileName) => readonly Finding[];

const verdictChecks: Readonly<Record<string, Check>> = {
  'round-trip': checkRoundTrip,
  scenarios: checkScenarios,
  recovery: checkRecovery,
  'half-upgraded': checkHalfUpgraded,
  'restarted-replica': checkRestartedReplica,
  'reloaded-replicas': checkReloadedReplicas,
  'dead-shard': checkDeadShard,
  'mixed-shard': checkMixedShard,
  'open-slot': checkOpenSlot,
  'two-importers': checkTwoImporters,
  versions: checkVersions,
  pasting: checkPasting,
};

const ofWords = [...claimJudges, keyJudge];

export const judges = {
  claims: {
    profiles: profileNames,
    parts: ofWords.map(({ name }) => name),
    kinds: ofWords.flatMap(({ name, kinds }) => kinds.map((kind) => `${name}/${kind}`)),
    check({ seed, profile, only }) {
      const reached = new Map<string, number>();
      const isWanted = ({ name }: { name: string }): boolean => only?.includes(name) ?? true;
      const findings = [
        ...checkClaims(runForClaims(seed, profile), claimJudges.filter(isWanted), reached),
        ...(isWanted(keyJudge) ? checkClaims(keyRun(seed, profile), [keyJudge], reached) : []),
      ];
      return { findings, reached };
    },
  },
  forecast: {
    profiles: ['plain', 'uneven', 'versions'],
    kinds: ['takeover', 'none', 'unsure', 'timed', 'keepsWrites'],
    check({ seed, profile }) {
      const reached = new Map<string, number>();
      return { findings: checkForecast(runForClaims(seed, profile), reached), reached };
    },
  },
  sequence: {
    profiles: profileNames.filter((name) => name !== 'load'),
    check({ seed, profile }) {
      const reached = new Map<string, number>();
      return { findings: checkSequence(runForClaims(seed, profile), reached), reached };
    },
  },
  tiles: {
    profiles: ['plain', 'durable', 'data'],
    kinds: ['copied', 'only-here', 'at-risk', 'lost', 'dropped', 'missing'],
    check({ seed, profile }) {
      const reached = new Map<string, number>();
      return { findings: checkTiles(seed, profile, reached), reached };
    },
  },
  shards: {
    profiles: ['plain', 'cache', 'versions', 'lab', 'load'],
    kinds: [
      'stored',
      'sending',
      'copy',
      'gone',
      'squares',
      'vessel',
      'promoted',
      'becameMaster',
      'replicaMigrated',
    ],
    check({ seed, profile }) {
      const reached = new Map<string, number>();
      return { findings: checkShards(seed, profile, reached), reached };
    },
  },
  load: {
    profiles: ['plain'],
    check({ seed }) {
      const reached = new Map<string, number>();
      return { findings: checkLoad(seed, reached), reached };
    },
  },
  backlog: {
    profiles: ['plain'],
    kinds: ['partial', 'full'],
    check({ seed }) {
      const reached = new Map<string, number>();
      return { findings: checkBacklog(seed, reached), reached };
    },
  },
  service: {
    profiles: ['plain'],
    check({ seed }) {
      const { findings, computed, observed } = checkService(seed);
      return { findings, reached: new Map(), difference: Math.abs(computed - observed) / 1e6 };
    },
  },
  migrations: {
    profiles: ['versions'],
    check({ seed }) {
      const transcript = judgeMigrations(seed);
      return { findings: transcript === null ? [] : [{ kind: 'migration', transcript }], reached: new Map() };
    },
  },
  verdicts: {
    profiles: ['plain', 'versions'],
    parts: Object.keys(verdictChecks),
    check({ seed, profile, only }) {
      const reached = new Map<string, number>();
      const chosen = Object.entries(verdictChecks).filter(([name]) => only?.includes(name) ?? true);
      const findings = chosen.flatMap(([name, check]) => {
        const own = new Map<string, number>();
        const found = check(seed, own, profile);
        for (const [kind, count] of own) reached.set(`${name}/${kind}`, count);
        return found;
      });
      return { findings, reached };
    },
  },
} as const satisfies Record<string, Judge>;

export type JudgeName = keyof typeof judges;

/** The command that runs one trial again. */
export const commandFor = (judge: JudgeName, { profile, seed }: Trial): string =>
  `npm run judge -- ${judge} --profile ${profile} --from ${seed} --seeds 1`;
