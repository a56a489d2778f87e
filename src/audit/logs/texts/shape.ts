// The shape of a language's texts for the story of some logs.
import type { Flaw } from '../forms/flaws';
import type { Cause, Kind, OutcomeKind } from '../kinds';
import type { Finding, FindingCounts, Outcome, Skew } from '../types';

type Names = readonly string[];

/** A finding with its times as text. `ms` is the time between them. */
interface Found extends FindingCounts {
  readonly name: string;
  readonly names: readonly string[];
  readonly from: string;
  readonly to: string;
  readonly ms: number;
}

export interface LogTexts {
  readonly names: (names: Names) => string;
  /** In the past tense, without a full stop. `about` is undefined if no line names the other process. */
  readonly events: Readonly<Record<Kind, (by: string, about: string | undefined, count: number) => string>>;
  readonly causes: Readonly<Record<Cause, string>>;
  /** Puts an event together with its cause, its detail and its count. */
  readonly sentence: (event: string, reasons: readonly string[], count: number, isUneven: boolean) => string;
  readonly titles: Readonly<
    Record<OutcomeKind, (names: Names, other: string | undefined, outcome: Outcome) => string>
  >;
  readonly findings: Readonly<Record<Finding['kind'], (found: Found) => string>>;
  readonly warning: (name: string, time: string, gist: string) => string;
  readonly missing: (names: Names) => string;
  readonly unplaced: (names: Names) => string;
  readonly skew: (skew: Skew) => string;
  readonly flaws: (flaws: readonly Flaw[]) => string[];
  readonly omitted: (count: number) => string;
  readonly unknown: (count: number, total: number) => string;

  /** In a finding about the present state. */
  readonly logsSay: string;
  readonly beforeRepair: string;
  readonly afterRepair: string;

  readonly page: {
    readonly reading: string;
    readonly events: string;
    readonly legend: string;
    readonly sentinels: (names: readonly string[]) => string;
    readonly until: (time: string) => string;
    readonly scenario: string;
    readonly state: (headline: string) => string;
    readonly onlyLogs: string;
    readonly add: string;
    readonly remove: string;
    readonly save: string;
    readonly share: string;
    readonly showEarlier: string;
    readonly hideEarlier: string;
  };
}
