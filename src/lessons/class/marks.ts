// What marking says about one piece of handed-in work. Boundary: types only. verdict.ts judges, and src/i18n has the words.
import type { TimedAction } from '../../engine/record.ts';
import type { ShareRefusal } from '../../runs/share/refusal.ts';
import type { Likeness } from './classmates.ts';
import type { Task } from './handedIn.ts';

export type WorkVerdict =
  /** The link cannot be read: it was cut short, or changed. */
  | { readonly kind: 'refused'; readonly refusal: ShareRefusal }
  /** A shared run that was not handed in from a lesson. */
  | { readonly kind: 'noLesson' }
  /** The link names a lesson or part that is not among those being marked. */
  | { readonly kind: 'unknownLesson'; readonly lesson: string; readonly part: Task['part'] }
  /** The lesson is known, but not in the version with which the work was made. */
  | { readonly kind: 'unknownVersion'; readonly lesson: string; readonly version: number }
  /** Work for an own lesson, but not for the one that was given; or, in an older link, not surely so. */
  | { readonly kind: 'otherLesson' }
  /** The run is longer than an hour of virtual time. */
  | { readonly kind: 'tooLong'; readonly at: number }
  /** The engine cannot replay it. */
  | { readonly kind: 'broken' }
  | JudgedWork;

export interface JudgedWork {
  readonly kind: 'judged';
  readonly lesson: string;
  readonly version: number;
  /** The checksum of the teacher's own lesson by which it was judged. */
  readonly fingerprint?: string;
  /** The part's position in that version, from 1. */
  readonly part: number;
  readonly seed: number;
  /** Whether the goal is reached at the end of the run. Null: the part has no task, or it cannot be judged. */
  readonly reached: boolean | null;
  readonly goal: GoalResult['goal'];
  readonly predictions: readonly ('right' | 'wrong' | 'none')[];
  /** The position of each chosen answer in the lesson's text, from 0. */
  readonly answers: readonly (number | null)[];
  readonly solutionSeen: boolean;
  /** How many actions the student has carried out. */
  readonly actions: number;
  readonly remarks: readonly Remark[];
}

export type Remark =
  | GoalRemark
  /** The number is not one of those that were given out; or the student has entered none. */
  | { readonly kind: 'notOnList' | 'noNumber' }
  /** Most of the class have handed in something else. */
  | { readonly kind: 'otherTask' }
  /** The student has looked at the solution; or has begun as a new student where there was work on this lesson. */
  | { readonly kind: 'solutionSeen' | 'anew' }
  /** The task was done before the student entered this number. */
  | { readonly kind: 'otherSeed' }
  | { readonly kind: 'formerNumber'; readonly number: number }
  | { readonly kind: 'unfinished'; readonly step: number; readonly steps: number }
  | Likeness;

interface GoalRemark {
  readonly kind:
    /**
     * The handed-in run has another world than the lesson's part. With `otherBeginning`, it lacks the part's
     * own actions.
     */
    | 'otherWorld'
    | 'otherBeginning'
    /**
     * Replaying gives another hash than the link states, under the same rules or under those of another
     * release.
     */
    | 'otherHash'
    | 'otherRules'
    /** The goal uses a quantity, such as `outage`, that was counted differently under the link's rules. */
    | 'otherMeaning';
}

export interface GoalResult {
  readonly goal: 'reached' | 'missed' | 'unknown' | 'none';
  /** The student's actions. */
  readonly own: readonly TimedAction[];
  readonly remarks: readonly GoalRemark[];
}
