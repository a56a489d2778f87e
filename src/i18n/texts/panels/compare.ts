// The shape of a language's texts for two worlds side by side.
import type { Config } from '../../../engine/config.ts';
import type { PairName } from '../../../runs/scenarios/compared.ts';
import type { Variant } from '../../../runs/scenarios/variants.ts';
import type { MitigationKind } from '../story/mitigation.ts';

/** The rule that has made two versions end differently. `has` names the version with that rule, `lacks` the other. */
export type Difference = { readonly has: string; readonly lacks: string } &
  /**
   * The details of each rule. With `isEmptied`, the replica copied the empty server on the version without
   * the rule, and data was lost.
   */
  (
    | { readonly rule: 'strangerFails'; readonly node: string; readonly isEmptied: boolean }
    | { readonly rule: 'replicatesOpenSlots'; readonly node: string }
    | { readonly rule: 'retriesMigration' }
    /** `part` is how many µs of the difference in the failover of `node` the rule accounts for. */
    | {
        readonly rule: 'electionDelay' | 'limitsReconnects';
        readonly node: string;
        readonly part: number;
      }
  );

export interface CompareTexts {
  readonly lead: string;
  readonly leadServed: string;
  /** The suggested pairs: what each one asks, and what to look at. */
  readonly pairs: Readonly<Record<PairName, { readonly title: string; readonly text: string }>>;
  /** The heading of the choices that compare the present world with itself on another version. */
  readonly version: string;
  /** The heading of the run's other branches. */
  readonly branch: string;
  /** The heading of the choices that compare the present world with itself with one setting changed. */
  readonly setting: string;
  readonly settingHelp: string;
  readonly variants: Readonly<Record<Variant, string>>;
  /** Follows the variant that has Redis's default. */
  readonly defaultMark: string;
  /** Names a parameter that one world leaves at its default, and the other sets. */
  readonly byDefault: (name: string) => string;
  readonly others: string;
  readonly world: string;
  readonly start: string;
  /** The accessible name of the table that compares the metrics of both worlds. */
  readonly metrics: string;
  /** The name of that table's first column: "Metric". */
  readonly metric: string;
  readonly whose: string;
  /** The names of a run and of its replay with a replica. */
  readonly withReplica: readonly [string, string];
  /** The names of the runs without and with the user's change of settings. */
  readonly changed: Readonly<Record<'before' | 'after', string>>;
  /** A mark on the time axis of the result's strips. */
  readonly seconds: (count: number) => string;
  /** The names of two worlds that are different kinds of deployment. */
  readonly deployments: Readonly<Record<Config['deployment'], string>>;
  /** The result's card, and the line that stands in its place. */
  readonly result: Readonly<
    Record<'name' | 'needsAction' | 'onItsWay' | 'skip' | 'show' | 'close' | 'basis' | 'share', string>
  > & { readonly continueWith: (letter: string) => string };
  /** Says that both worlds have the same settings, seed and actions. */
  readonly equal: string;
  readonly sameFailover: string;
  readonly why: (difference: Difference) => string;
}

/** The texts of the story's buttons that begin and end a comparison. */
export interface CompareButtonTexts {
  /** The question on the button that replays the run with a mitigation. */
  readonly wouldHelp: Readonly<Record<MitigationKind, string>>;
  /** Stands in that button's place after a loss that no setting prevents. */
  readonly noSettingHelps: string;
  /** Follows `noSettingHelps`, unless the user's own WAIT has told that. */
  readonly waitWouldTell: string;
  readonly stop: string;
}
