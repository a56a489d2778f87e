// The shape of a language's texts for what is wrong with a deployment.
// Boundary: the rules are in src/analysis/topology; here are only the words for what they find.
import type { Finding, FindingType, Severity, Step } from '../analysis/topology/findings';

export interface FindingText {
  /** One short sentence with the names of the servers. */
  readonly title: string;
  /** What it costs, now or at the next fault. */
  readonly cost: string;
  /** The rule of Redis behind it. */
  readonly rule: string;
  /** What to do, above the commands if there are any. */
  readonly todo: string;
}

export interface FindingTexts {
  readonly heading: (count: number) => string;
  readonly none: string;
  readonly severities: Readonly<Record<Severity, string>>;
  /** Where a command is typed. */
  readonly where: (step: Step) => string;
  readonly cost: string;
  readonly rule: string;
  readonly todo: string;
  /** Each mend fits what was read, and changes it. */
  readonly readAgain: string;
  readonly of: { readonly [Type in FindingType]: (finding: Finding<Type>) => FindingText };
}

export const findingText = <Type extends FindingType>(
  texts: FindingTexts,
  finding: Finding<Type>,
): FindingText => texts.of[finding.type](finding);
