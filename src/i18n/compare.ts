// The shape of a language's texts for two worlds side by side.
import type { PairName } from '../runs/share/compared';
import type { Variant } from '../runs/share/variants';

/** The rule that has made two versions end differently. `has` names the version with that rule, `lacks` the other. */
export type Difference = { readonly has: string; readonly lacks: string } &
  /** `isEmptied`: without the rule, the replica copied the empty server, and data was lost. */
  (
    | { readonly rule: 'strangerFails'; readonly node: string; readonly isEmptied: boolean }
    | { readonly rule: 'replicatesOpenSlots'; readonly node: string }
    /** `heir` has replaced `node` on the version without the rule. */
    | { readonly rule: 'failoverMarksDown'; readonly node: string; readonly heir: string }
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
  /** Heading: the present world on another version. */
  readonly version: string;
  /** Heading: the present world with one setting changed. */
  readonly setting: string;
  readonly settingHelp: string;
  readonly variants: Readonly<Record<Variant, string>>;
  readonly others: string;
  readonly world: string;
  readonly start: string;
  readonly running: string;
  readonly stop: string;
  /** The accessible name of the table of metrics, and of its first column. */
  readonly metrics: string;
  readonly metric: string;
  readonly whose: string;
  /** Formats µs as seconds, the one unit of all times in a comparison. */
  readonly seconds: (us: number) => string;
  /** Says that both worlds have the same settings, seed and actions. */
  readonly equal: string;
  readonly sameFailover: string;
  readonly why: (difference: Difference) => string;
}
