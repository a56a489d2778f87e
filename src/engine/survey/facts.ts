// Facts about a run, such as `n1 dead` or `lost > 0`. Source: docs/reference/lessons.md lists them. Boundary: words, types and comparisons.
// src/lessons/format/facts.ts reads their text, and insight/facts.ts says whether they hold.
export type Comparison = '=' | '!=' | '<' | '>' | '<=' | '>=';

/**
 * What a process can be, alone (`n1 dead`) or of something (`n4 replica of n1`, `n2 has user:7`, `n2 owns 5460`,
 * `n2 runs valkey-9.1`).
 */
export const states = [
  'dead',
  'frozen',
  'up',
  'master',
  'replica',
  'suspected',
  'failed',
  'has',
  'owns',
  'runs',
] as const;
export type State = (typeof states)[number];

/** The word that stands for any master before `has`, so that a goal does not give away which one. */
export const ANY_MASTER = 'master';

/**
 * The names of the counts that say how busy and how full a server is now. In a fact that names no server,
 * each means the highest value of any running server.
 */
export const gauges = ['load', 'memory-share', 'response-time', 'waiting', 'evicting'] as const;
export type Gauge = (typeof gauges)[number];
export const isGauge = (count: string): count is Gauge => (gauges as readonly string[]).includes(count);

/** The names of what a fact can count in the whole run. Besides these, notes are counted by their type. */
export const quantities = [
  'lost',
  'at-risk',
  'deleted',
  'acknowledged',
  'requests',
  'errors',
  'redirects',
  'moved',
  'stale',
  'outage',
  'masters',
  'replicas',
  'unserved',
  'unsettled',
  'cut-off',
  'protected',
  'synced',
  'servers',
  'throughput',
  'failing',
  'app-requests',
  'app-failed',
  'app-failing',
  'database-queries',
  'orders-confirmed',
  'orders-lost',
  'orders-doubled',
  ...gauges,
] as const;
/**
 * The name of the count of slots without a working master, which is what `unserved` meant up to rules 3. Work
 * that was handed in then is still graded by it.
 */
export const UNSERVED_BY_MASTERS = 'unserved-by-masters';
export const quantitiesOfServers = [
  'keys',
  'slots',
  'replicas',
  'synced',
  'behind',
  'lag',
  'memory',
  'knows',
  'epoch',
  'scripted',
  ...gauges,
] as const;
export type Quantity = (typeof quantities)[number];
export type QuantityOfServer = (typeof quantitiesOfServers)[number];

export type Fact =
  /** A fact about a process's state. Keys and values are byte strings. */
  | {
      readonly kind: 'state';
      readonly name: string;
      readonly state: State;
      readonly of: string | null;
      /**
       * For the state `has`: a string to compare the key's value with, and whether they must be equal or
       * differ.
       */
      readonly value?: { readonly text: string; readonly isEqual: boolean };
    }
  /**
   * A fact about a count. Times are microseconds, and shares are percent. Without `than` it only asks for the
   * number.
   */
  | {
      readonly kind: 'count';
      readonly count: string;
      readonly name: string | null;
      readonly than: { readonly comparison: Comparison; readonly number: number } | null;
    };

export interface NumberComparison {
  readonly comparison: Comparison;
  readonly number: number;
}

export function compare(number: number, { comparison, number: other }: NumberComparison): boolean {
  switch (comparison) {
    case '=':
      return number === other;
    case '!=':
      return number !== other;
    case '<':
      return number < other;
    case '>':
      return number > other;
    case '<=':
      return number <= other;
    case '>=':
      return number >= other;
  }
}
