// The shape of a language's sentences about a pasted deployment: the verdict, the losses, and what had to be assumed.
// The page, the report and `hashslot audit` say the same ones.
import type { Assumption, Audit, Fault, Loss, Model, NoModel, Unsimulated, AuditVerdict } from '../verdict';
import type { LossEnd, LossResult, RestartResult } from '../trials/result';
import type { Summary } from '../../runs/study/summary';
import type { IgnoredFact } from '../read';

export interface VerdictSentences {
  /** Without a full stop. */
  readonly title: string;
  /** The reason, and whether it rests on a guess. */
  readonly line: string;
}

export interface VerdictTexts {
  /** `verdict` may know more than `audit.verdict`; `summary` then has the runs of its loss. */
  readonly verdict: (audit: Audit, verdict?: AuditVerdict, summary?: Summary | null) => VerdictSentences;
  /** What the rules, or stuck trials, say of the first case of a loss, without a full stop. */
  readonly ifLost: (audit: Audit, loss: Loss, summary?: Summary | null) => string;
  /** What cannot be judged because hosts or zones are unknown. '' if all are known. */
  readonly unplaced: (audit: Audit) => string;
  /** What a person can do about the present state. '' if it serves. */
  readonly remedyNow: (audit: Audit) => string;
  /** That the losses leave out what the verdict names. '' if they do not. */
  readonly lossesCaveat: (audit: Audit) => string;
  /** One sentence for a person who plays on from the verdict. */
  readonly unsimulated: (facts: readonly Unsimulated[]) => string;
  /** By the rules of Redis 7.0. */
  readonly rules: (versions: string) => string;
  /** The first case of a loss, as a noun: zone a. */
  readonly lost: (loss: Loss) => string;
}

export interface LossTexts {
  /** The heading of a row: Lose zone a. */
  /** If several losses of `among` would have this name, it also says which one this is. */
  readonly lossName: (loss: Loss, fault?: Fault, among?: readonly Loss[]) => string;
  /** What happens then. It holds for every case of the loss. */
  readonly result: (audit: Audit, result: LossResult) => string;
  /** The rule that decides the first case. */
  readonly reason: (audit: Audit, loss: Loss) => string;
  /** What an operator has to do then. */
  readonly remedy: (audit: Audit, result: LossResult) => string;
  readonly restartName: (result: Pick<RestartResult, 'failoverFirst'>) => string;
  readonly restartResult: (result: RestartResult) => string;
  /** Whose rules, how many runs, and the load that lost writes depend on. */
  readonly basis: (model: Model, result: LossResult | RestartResult) => string;
  /** Real servers under load need a second election more often. */
  readonly splitVotes: string;
  /** Severity without colour. */
  readonly endings: Readonly<Record<LossEnd, string>>;
}

export interface AssumptionTexts {
  /** What is assumed, as a sentence with the value. */
  readonly assumption: (assumption: Assumption) => string;
  /** One line for each kind of fact. */
  readonly ignored: (facts: readonly IgnoredFact[]) => readonly string[];
  /** `place` names the line of a refused file, if its number is not enough. */
  readonly noModel: (refusal: NoModel, place?: string) => string;
}

/** Names that are ports or ends of addresses do not read as names. */
export const areNumbers = (names: readonly string[]): boolean => names.every((name) => /^[\d-]+$/.test(name));

/** A loss of data takes the headline from “survives”. Other verdicts keep theirs, and the line goes on with it. */
export function withDataLoss(
  { title, line }: VerdictSentences,
  { type }: AuditVerdict,
  loss: VerdictSentences | false,
): VerdictSentences {
  if (!loss) return { title, line };
  if (type === 'survives') return { title: loss.title, line: `${loss.line} ${title}.` };
  return { title, line: `${line} ${loss.title}. ${loss.line}` };
}

/** What is wrong now takes the headline, and the line goes on with what might fail. */
export const withTroubleFirst = (said: VerdictSentences, trouble: string | false): VerdictSentences =>
  trouble ? { title: trouble, line: `${said.title}. ${said.line}` } : said;

/** µs as seconds: tenths below ten, and never 0 for a time that is not. */
export function roundedSeconds(us: number): string {
  const value = us / 1_000_000;
  if (value > 0 && value < 0.1) return String(Number(value.toPrecision(1)));
  return String(value < 10 ? Math.round(value * 10) / 10 : Math.round(value));
}

/** The names of each kind of fact, in the order in which the kinds first appear. */
export function byKind(facts: readonly IgnoredFact[]): readonly (readonly [IgnoredFact['what'], string[]])[] {
  const kinds = [...new Set(facts.map(({ what }) => what))];
  return kinds.map((kind) => [
    kind,
    [...new Set(facts.filter(({ what }) => what === kind).map(({ name }) => name))],
  ]);
}

/** The losses that have the name of this one, itself too. */
export const namesakesOf = (
  loss: Loss,
  among: readonly Loss[],
  nameOf: (loss: Loss) => string,
): readonly Loss[] => among.filter((other) => other.of === loss.of && nameOf(other) === nameOf(loss));

/** Whether the loss is one process with the name of a host that has a row of its own. */
export const isNamedLikeHost = ({ of, cases }: Loss, among: readonly Loss[]): boolean =>
  (of === 'master' || of === 'replica') &&
  cases.length <= 2 &&
  among.some(
    (other) =>
      other.of === 'host' && other.cases.some(({ domain }) => cases.some(({ names }) => names[0] === domain)),
  );

/** Whether what runs on its hosts tells it from its namesakes. */
export const differsByRoles = ({ of, roles }: Loss, namesakes: readonly Loss[]): boolean =>
  of === 'host' && namesakes.filter((other) => other.roles.join() === roles.join()).length === 1;
