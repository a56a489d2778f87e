// The shape of a language's texts for classes: handing in a run, and the table of what a class has handed in.
import type { Judged, Remark, Verdict } from '../lessons/verdict';

export type Unjudged = Exclude<Verdict, { readonly kind: 'judged' }>;

export interface ClassTexts {
  readonly handIn: {
    readonly heading: string;
    readonly copy: string;
    readonly copied: string;
    readonly tooLong: string;
    /** The number that the teacher has given to the student. */
    readonly number: string;
    readonly numberHelp: string;
    readonly wrongNumber: (most: number) => string;
    readonly begin: string;
  };
  readonly handed: {
    readonly title: string;
    readonly lead: string;
    readonly links: string;
    readonly numbers: string;
    readonly numbersHelp: string;
    readonly wrongNumbers: string;
    readonly none: string;
    readonly progress: (done: number, all: number) => string;
    readonly copy: string;
    readonly copied: string;
    readonly open: string;
    readonly failed: string;
  };
  readonly columns: {
    readonly row: string;
    readonly beside: string;
    readonly goal: string;
    readonly predictions: string;
    readonly actions: string;
    readonly seed: string;
    readonly remarks: string;
  };
  readonly goal: Readonly<Record<Judged['goal'], string>>;
  readonly predictions: (right: number, all: number) => string;
  readonly unjudged: (verdict: Unjudged) => string;
  readonly remark: (remark: Remark) => string;
}
