// The shape of a language's long explanations.
import type { LossReason } from '../engine/survey/view';
import type { Traits } from '../engine/versions';
import type { Fidelity } from './fidelity';
import type { TermId } from './terms';

export interface GlossaryEntry {
  /** The word on the page, with Redis's own word if that differs. */
  readonly word: string;
  readonly meaning: string;
  /** The meaning for versions with another rule. */
  readonly variant?: {
    readonly trait: keyof Traits;
    readonly is: Traits[keyof Traits];
    readonly meaning: string;
  };
}
export type Glossary = Readonly<Record<TermId, GlossaryEntry>>;

export interface Reading {
  /** Why an acknowledged write is lost. */
  readonly ledger: { readonly why: Readonly<Record<LossReason, string>> };
  readonly glossary: Glossary;
  readonly keys: readonly (readonly [keys: string, what: string])[];
  /** What is simulated, and what is not. */
  readonly fidelity: Fidelity;
}
