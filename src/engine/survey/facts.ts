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

/** How busy and how full a server is now. Without a name, each is the highest of any running server. */
export const gauges = ['load', 'memory-share', 'response-time', 'waiting', 'evicting'] as const;
export type Gauge = (typeof gauges)[number];
export const isGauge = (count: string): count is Gauge => (gauges as readonly string[]).includes(count);

/** What can be counted: in the whole run, and of one server. Besides these, notes are counted by their type. */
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
  ...gauges,
] as const;
/** What `unserved` meant up to rules 3: slots without a working master. Work handed in then is still marked by it. */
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
      /** With `has`: the key has this string as its value, or has another value. */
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
