// The shape of a language's texts for what is wrong with a deployment.
// Boundary: audit/findings says what is wrong, and audit/advice what to do. Here are only the words.
import type { Audit } from '../verdict';
import type { Fix, FixStep, Missing } from '../fix';
import type { Symptom } from '../read/symptomTypes';
import type { Cli, Finding, FindingType, CommandStep } from '../findings/findings';
import { adviceOn, waitingStep } from '../advice/findings';
import type { AdvisedType, Urgency } from '../advice/findings';
import type { RowsOf, Steps } from '../advice/steps';
import type { caseOf } from '../advice/symptoms';
import { sentences } from '../../i18n/sentences';

export interface Description {
  /** One short sentence with the names of the servers. */
  readonly title: string;
  /** What it costs, now or at the next fault. */
  readonly cost: string;
  /** The rule of Redis behind it. */
  readonly rule: string;
}

export interface FindingText extends Description {
  /** What to do, above the commands if there are any. */
  readonly todo: string;
}

export interface FixTexts {
  readonly heading: string;
  /** The button that plans it. */
  readonly find: string;
  readonly before: string;
  readonly after: string;
  /** The button that saves its script. */
  readonly script: string;
  /** What it achieves, or why nothing is planned. */
  readonly summary: (fix: Fix) => string;
  /** What a command does. `FindingTexts.where` says where it is typed. */
  readonly step: (step: FixStep) => string;
  readonly missing: (missing: Missing) => string;
  /** Below the steps, if `pausesMigration`. */
  readonly migration: string;
  /** In place of the summary of a needless fix, where trials have made a loss fatal. */
  readonly byTrials: string;
  /** Above the losses in `fatal`. */
  readonly stillFatal: string;
}

export interface FindingTexts {
  readonly heading: (count: number) => string;
  /** Only where every host and zone is known: `noFindingsText` chooses. */
  readonly none: string;
  readonly noneUnplaced: (unknown: 'hosts' | 'zones' | 'both') => string;
  readonly fix: FixTexts;
  readonly severities: Readonly<Record<Urgency, string>>;
  /** Where a command is typed. */
  readonly where: (step: CommandStep) => string;
  readonly cost: string;
  readonly rule: string;
  readonly todo: string;
  /** Each remedy fits what was read, and changes it. */
  readonly readAgain: string;
  readonly say: (steps: Steps) => string;
  readonly of: {
    readonly [Type in FindingType]: (
      finding: Finding<Type>,
    ) => Type extends AdvisedType ? Description : FindingText;
  };
}

export type SymptomRows = Readonly<
  Record<ReturnType<typeof caseOf>, (symptom: Symptom, cli: Cli) => readonly [shown: string, todo: string]>
>;

/** Turns steps into one paragraph, with the rows of a language. */
export const sayWith =
  (rows: RowsOf) =>
  (steps: Steps): string =>
    steps
      .map((step) => {
        if (typeof step === 'string') return rows[step];
        const [name, ...values] = step;
        return (rows[name] as (...values: readonly unknown[]) => string)(...values);
      })
      .join(' ');

const rowOf = <Type extends FindingType>(
  texts: FindingTexts,
  finding: Finding<Type>,
): Description & { readonly todo?: string } => texts.of[finding.type](finding);

/** `afterwards` is read below the commands, so that they stay in sight. */
export function findingParts(
  texts: FindingTexts,
  finding: Finding,
): FindingText & { readonly afterwards?: string } {
  const row = rowOf(texts, finding);
  const { todo, afterwards } = adviceOn(finding);
  return {
    ...row,
    todo: sentences(texts.say(todo), !waitingStep(finding) && row.todo),
    ...(afterwards && { afterwards: texts.say(afterwards) }),
  };
}

/** With all that is to do in one paragraph. */
export function findingText(texts: FindingTexts, finding: Finding): FindingText {
  const { afterwards, ...text } = findingParts(texts, finding);
  return afterwards ? { ...text, todo: `${text.todo} ${afterwards}` } : text;
}

/** A part of a language's `of`. */
export type FindingRows = Partial<FindingTexts['of']>;

/** For an empty list. `isPlaced` is that of the audit. */
export function noFindingsText(texts: FindingTexts, { hosts, zones }: Audit['isPlaced']): string {
  if (hosts && zones) return texts.none;
  return texts.noneUnplaced(hosts ? 'zones' : zones ? 'hosts' : 'both');
}
