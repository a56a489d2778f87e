// The shape of a language's texts for "why" and "why not". Boundary: types only.
import type { Condition } from '../engine';
import type { Note } from '../engine/record';

type ConditionOf<W extends Condition['what']> = Extract<Condition, { readonly what: W }>;

export interface WhyTexts {
  /** Headings: the list of causes, and the conditions. */
  readonly chain: string;
  /** Above the action that a loss goes back to. */
  readonly beginning: string;
  /** Above the actions that kept a lost write from the replicas. */
  readonly hindrances: string;
  readonly conditions: string;
  /** The instant for which the conditions hold. */
  readonly asOf: (stamp: string) => string;
  /** Shown when the chain of causes does not end with a person. */
  readonly nobody: string;
  /** The same in other words, if the chain ends with such a note. */
  readonly nobodyBut: (note: Note) => string | null;
  readonly forgotten: string;
  readonly nothing: string;
  readonly met: string;
  readonly unmet: string;
  /** Why does n4 not take over? */
  readonly replica: (name: string) => string;
  readonly condition: { readonly [W in Condition['what']]: (condition: ConditionOf<W>) => string };
  /** A master that does not answer: dead, frozen, or only unreachable. */
  readonly silent: (name: string, status: 'up' | 'frozen' | 'dead') => string;
}
