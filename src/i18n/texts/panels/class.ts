// The shape of a language's texts for classes: the student's number, handing in a run, and the table of what a class has handed in.
import type { JudgedWork, Remark, WorkVerdict } from '../../../lessons/class/marks.ts';

export type UnjudgedVerdict = Exclude<WorkVerdict, { readonly kind: 'judged' }>;

export interface ClassTexts {
  /**
   * The texts about the number that the teacher has given to the student, and about who is using this
   * browser.
   */
  readonly student: {
    readonly number: string;
    readonly offer: string;
    readonly required: string;
    readonly set: string;
    readonly wrongNumber: (most: number) => string;
    readonly is: (number: number) => string;
    readonly firstCounts: string;
    readonly otherNumber: (number: number, onPage: number) => string;
    readonly noNumber: string;
    readonly hasHandedIn: (number: number) => string;
    readonly goOnAs: (number: number) => string;
    readonly mine: (onPage: number) => string;
    readonly solvedBefore: string;
    readonly anew: string;
    readonly anewWarning: string;
    readonly erase: string;
    readonly cancel: string;
  };
  readonly handIn: {
    readonly heading: string;
    readonly answered: (answered: number, all: number) => string;
    /**
     * Says whether the task's goal is reached. `kept`: it was reached in an earlier run than the one on the
     * page.
     */
    readonly task: Readonly<Record<'reached' | 'kept' | 'open', string>>;
    readonly noNumber: string;
    readonly seen: string;
    readonly otherSeed: string;
    readonly copy: string;
    readonly copied: string;
    readonly notCopied: string;
    readonly tooLong: string;
    readonly kept: string;
  };
  /** The texts of the list of links that were handed in on this device. */
  readonly device: {
    readonly heading: (count: number) => string;
    readonly add: string;
    readonly save: string;
    readonly delete: string;
    readonly deleteAll: string;
  };
  readonly handed: {
    readonly title: string;
    readonly lead: string;
    readonly links: string;
    readonly openFiles: string;
    readonly list: string;
    readonly numbers: string;
    readonly numbersHelp: string;
    readonly wrongNumbers: string;
    readonly names: string;
    readonly namesHelp: string;
    readonly namesFound: (count: number) => string;
    readonly own: string;
    readonly ownField: string;
    readonly ownFound: (title: string) => string;
    readonly ownWrong: (line: number, message: string) => string;
    readonly give: string;
    readonly lesson: string;
    readonly none: string;
    readonly progress: (done: number, all: number) => string;
    readonly copy: string;
    readonly copied: string;
    readonly open: string;
    readonly failed: string;
    readonly unclear: string;
  };
  /** The remarks on which student a row belongs to. */
  readonly owner: {
    readonly unclear: (near: readonly string[]) => string;
    readonly several: (names: readonly string[]) => string;
    readonly byNumber: (name: string) => string;
    readonly namedByNumber: string;
    readonly otherNumber: (name: string) => string;
    readonly numbers: (range: string) => string;
    readonly notListed: string;
    readonly missing: string;
    /**
     * The remark for a student without a link, in place of "nothing handed in", while some links have no
     * known owner.
     */
    readonly maybeMissing: string;
    readonly unlinked: (line: number) => string;
  };
  readonly tally: {
    readonly question: string;
    readonly right: string;
    readonly unanswered: string;
    readonly mostWrong: string;
    readonly ofVersion: (title: string, version: number) => string;
    readonly rightOf: (right: number, students: number) => string;
    readonly chosen: (answer: string, students: number) => string;
  };
  readonly columns: {
    readonly row: string;
    readonly beside: string;
    readonly lesson: string;
    readonly goal: string;
    readonly predictions: string;
    readonly actions: string;
    readonly seed: string;
    readonly remarks: string;
  };
  readonly goal: Readonly<Record<JudgedWork['goal'], string>>;
  readonly predictions: (right: number, all: number) => string;
  readonly unjudged: (verdict: UnjudgedVerdict) => string;
  /** The text of a remark on a row. `lesson` is the name of the row's lesson. */
  readonly remark: (remark: Remark, lesson: string) => string;
}
