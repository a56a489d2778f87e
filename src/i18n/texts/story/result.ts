// What the result of a comparison says, as data, and the shape of a language's texts for it. They load with the comparison.
import type { Config } from '../../../engine/config.ts';
import type { Blocker } from '../../../engine/survey/view.ts';
import type { Both, Measure } from '../../../runs/comparison/result.ts';

/** 0 is side A, and 1 is side B. */
export type Side = 0 | 1;
export type Job = Config['app'];

/**
 * How side B differs from side A. With `none`, only A has that cost, and with `only`, only B has it. `ownKeys` are
 * the person's keys that are lost.
 */
export interface Difference {
  readonly measure: Measure | 'ownKeys';
  readonly change: 'none' | 'fewer' | 'more' | 'only';
  /** Whether the smaller number is next to nothing beside the larger. */
  readonly isVast?: boolean;
}

export const isDecrease = ({ change }: Difference): boolean => change === 'none' || change === 'fewer';

/** Returns which of the two grows, if orders are only lost instead of failing, or the reverse. */
export function tradeIn([lost, failed, third]: readonly Difference[]): 'failed' | 'lost' | null {
  if (lost?.measure !== 'ordersLost' || failed?.measure !== 'failed' || third) return null;
  if (!lost.isVast || !failed.isVast) return null;
  return isDecrease(lost) === isDecrease(failed) ? null : isDecrease(lost) ? 'failed' : 'lost';
}

export type Role = 'master' | 'replica' | 'sentinel' | 'zone';

/** An action that a result follows, `after` µs after the previous one. */
export type Step = { readonly after: number } & (
  | {
      readonly type:
        | 'kill'
        | 'unplug'
        | 'freeze'
        | 'thaw'
        | 'restart'
        | 'wipe'
        | 'isolate'
        | 'isolateWithApp';
      readonly name: string;
      /** Set for the first step, if the role is certain. */
      readonly role: Role | null;
    }
  | {
      readonly type: 'cut' | 'cutOneWay' | 'link';
      readonly name: string;
      /** Null for all other processes. */
      readonly other: string | null;
    }
  | { readonly type: 'command'; readonly name: string }
  | { readonly type: 'heal' | 'workload' }
);

/** A drawback of one side's settings that the numbers do not show. */
export type Drawback =
  | 'refusesWrites'
  | 'lagCountsAsGood'
  | 'noSpareReplica'
  | 'appendOnly'
  | 'fsyncAlways'
  | 'shorterTimeout'
  | 'noRetry'
  | 'longerTimeout'
  | 'lessTraffic'
  | 'replica';

export type TimeoutField = 'down-after-milliseconds' | 'cluster-node-timeout';
export type AppField =
  | 'rate'
  | 'client-timeout'
  | 'client-retry'
  | 'client-discovery'
  | 'database-rate'
  | 'database-timeout'
  | 'cache-ttl';

/** A setting that a result rests on, as it is at the fault. */
export interface Premise {
  readonly side: Side | 'both';
  readonly field: TimeoutField | AppField;
  /** In the unit of `Config`. */
  readonly value: number | boolean | string;
  /** Whether the value is Redis's default. The application's settings have none. */
  readonly isDefault: boolean;
}

export interface ResultSetting extends Premise {
  /** The name of a control for it. */
  readonly label: string;
  /** The value as it is printed. */
  readonly shown: string;
}

/** A text in pieces, so that a control can take the place of each setting. */
export type Parts = readonly (string | ResultSetting)[];

export interface SideText {
  /** The timeouts in which this side differs from the other, or ''. */
  readonly timeouts: string;
  /** The numbers beside its strip. */
  readonly counts: readonly { readonly measure: Measure; readonly isZero: boolean; readonly text: string }[];
  /** Why it has not recovered, a limit that it has met, and which of the person's keys it keeps. */
  readonly notes: readonly string[];
}

/** The name of what a strip shows, and of each fate. */
export type Legend = Readonly<Record<'name' | 'served' | 'failed' | 'lost' | 'waiting', string>>;

export interface ResultText {
  readonly sentence: string;
  /** What was done to both sides, if that can be said briefly, and whether earlier faults count. It may be ''. */
  readonly detail: string;
  /** Null without a workload, where there are no strips. */
  readonly legend: Legend | null;
  readonly sides: Both<SideText>;
  /** Further numbers, which stand with what the result rests on. */
  readonly rows: readonly { readonly label: string; readonly values: Both<string> }[];
  /** `text` is `parts` with each setting's `shown`. Both are empty if there is nothing to name. */
  readonly restsOn: { readonly text: string; readonly parts: Parts };
  /** The drawbacks that the numbers do not show, or ''. */
  readonly caveat: string;
}

export interface ResultTexts {
  /** `name` is that of side B. */
  readonly sentence: (differences: readonly Difference[], name: string, job: Job) => string;
  /** Names what was measured, since the sides may differ in anything else. */
  readonly noDifference: (job: Job, hasWorkload: boolean) => string;
  readonly unrecovered: (name: string) => string;
  readonly neitherRecovers: string;
  readonly steps: (steps: readonly Step[]) => string;
  readonly earlierHarm: string;
  /** The name of the workload in a step. */
  readonly clients: string;
  readonly legend: (job: Job) => Legend;
  /** A number without words. The time without service is given in µs, here and below. */
  readonly amount: (measure: Measure, amount: number) => string;
  readonly count: (measure: Measure, amount: number, job: Job) => string;
  readonly range: (measure: Measure, range: readonly [low: number, high: number], job: Job) => string;
  readonly timeout: (field: Premise['field'], value: string) => string;
  readonly cause: (blocker: Blocker) => string;
  readonly databaseBehind: string;
  readonly stillAtRisk: string;
  /** Says why a side has not recovered. */
  readonly atEnd: (cause: string) => string;
  /** Names a limit of the client that has failed requests. */
  readonly limit: (limit: 'queue' | 'attempts', most: number) => string;
  readonly keeps: (keys: string) => string;
  readonly loses: (keys: string) => string;
  readonly labels: (
    job: Job,
  ) => Readonly<Record<'outage' | 'ordersPlacedAnyway' | 'databaseQueries' | 'processes', string>>;
  readonly processes: (servers: number, sentinels: number) => string;
  readonly drawbacks: Readonly<Record<Drawback, (name: string) => string>>;
  /** A null name means both sides. */
  readonly has: (name: string | null, settings: string) => string;
  /** Says that a side has several masters, of which only one fails here. */
  readonly moreMasters: (name: string, masters: number) => string;
  readonly settingLabels: Readonly<Record<AppField, string>>;
  readonly settingValue: (premise: Pick<Premise, 'field' | 'value'>) => string;
  /** Says which timeouts the result rests on. `defaults` has Redis's, unless all the timeouts are those. */
  readonly timeouts: (values: Parts, field: TimeoutField | null, defaults: readonly string[]) => Parts;
  /** Says which side or design has a value. */
  readonly valueFor: (value: Parts, name: string) => Parts;
  /** The design that each timeout belongs to. */
  readonly deploymentOf: Readonly<Record<TimeoutField, string>>;
  readonly and: string;
  /** Puts the value of one of the application's settings into a phrase, with its unit. */
  readonly phrases: Readonly<Record<AppField, readonly [before: string, after: string]>>;
  /** Makes a sentence of those phrases. */
  readonly assumes: (others: Parts, last: Parts) => Parts;
}

/** Returns the value of a setting in seconds, if it is a time. */
export function secondsOf({ field, value }: Pick<Premise, 'field' | 'value'>): number | null {
  if (typeof value !== 'number' || field === 'rate' || field === 'database-rate') return null;
  return value / (field === 'down-after-milliseconds' || field === 'cluster-node-timeout' ? 1000 : 1_000_000);
}
