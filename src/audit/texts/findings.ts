// The shape of a language's texts for what is wrong with a deployment.
// Boundary: the rules are in src/audit/findings; here are only the words for what they find.
import type { Audit } from '../verdict';
import { textWithCli } from '../verdict/cli';
import type { Fix, FixStep, Missing } from '../fix';
import type { ManagedService } from '../read';
import type { Symptom } from '../read/topology';
import type { Finding, FindingType, PromotionCheck, Severity, Step } from '../findings/findings';

/** Where a command that names no server is typed. A sentinel keeps a change to itself, and any of them answers a question. */
export function placeOf({ argv: [program, verb] }: Step): 'shell' | 'everySentinel' | 'sentinel' | 'server' {
  if (program === 'redis-cli' || program === 'valkey-cli' || program === 'kubectl') return 'shell';
  if (program !== 'SENTINEL') return 'server';
  return verb === 'SET' || verb === 'RESET' ? 'everySentinel' : 'sentinel';
}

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

export type LostMaster = Finding<'failedMaster' | 'lostAddress' | 'masterDown'>;

export interface FindingTexts {
  readonly heading: (count: number) => string;
  /** Only where every host and zone is known: `noFindingsText` chooses. */
  readonly none: string;
  readonly noneUnplaced: (unknown: 'hosts' | 'zones' | 'both') => string;
  readonly fix: FixTexts;
  readonly severities: Readonly<Record<Urgency, string>>;
  /** Where a command is typed. */
  readonly where: (step: Step) => string;
  readonly cost: string;
  readonly rule: string;
  readonly todo: string;
  /** Each mend fits what was read, and changes it. */
  readonly readAgain: string;
  /** What to do about a finding whose remedy must wait. */
  readonly afterRepair: string;
  /** The same, while replicas have the last copy of the data. */
  readonly afterLastCopy: string;
  /** The same, while an atomic slot migration runs. */
  readonly afterMigration: string;
  /** The same, while these servers may be older than their masters. */
  readonly afterUpgrade: (servers: readonly string[]) => string;
  /** Before a remedy that adds or attaches a server, or moves slots, if the versions differ. */
  readonly whileMixed: string;
  /** What to do about any finding of a managed service. */
  readonly askProvider: (provider: ManagedService) => string;
  /** In place of a promotion that the texts do not show to be safe. */
  readonly beforePromotion: (finding: LostMaster, check: PromotionCheck) => ToDo;
  readonly of: { readonly [Type in FindingType]: (finding: Finding<Type>) => FindingText & ToDo };
}

/** `afterwards` is read below the commands, so that they stay in sight. */
export interface ToDo {
  readonly todo: string;
  readonly afterwards?: string;
}

export function findingParts<Type extends FindingType>(
  texts: FindingTexts,
  finding: Finding<Type>,
): FindingText & ToDo {
  const { title, cost, rule, todo, afterwards } = partsOf(texts, finding);
  const named = (text: string): string => textWithCli(text, finding.cli);
  return {
    title: named(title),
    cost: named(cost),
    rule: named(rule),
    todo: named(todo),
    ...(afterwards && { afterwards: named(afterwards) }),
  };
}

function partsOf<Type extends FindingType>(texts: FindingTexts, finding: Finding<Type>): FindingText & ToDo {
  const { afterwards, ...text } = texts.of[finding.type](finding);
  if (finding.awaitsLastCopy) return { ...text, todo: texts.afterLastCopy };
  if (finding.isDeferred) return { ...text, todo: texts.afterRepair };
  if (finding.provider) return { ...text, todo: texts.askProvider(finding.provider) };
  if (finding.awaitsMigration) return { ...text, todo: texts.afterMigration };
  if (finding.awaitsUpgrade) return { ...text, todo: texts.afterUpgrade(finding.awaitsUpgrade) };
  // Data that the sentinels are about to delete comes before the versions.
  if (finding.isMixed && !('demoted' in finding))
    return { ...text, todo: `${texts.whileMixed} ${text.todo}`, afterwards };
  const { check } = finding;
  return { ...text, ...(check ? texts.beforePromotion(finding as LostMaster, check) : { afterwards }) };
}

/** With all that is to do in one paragraph. */
export function findingText<Type extends FindingType>(
  texts: FindingTexts,
  finding: Finding<Type>,
): FindingText {
  const { afterwards, ...text } = findingParts(texts, finding);
  return afterwards ? { ...text, todo: `${text.todo} ${afterwards}` } : text;
}

/** What a finding is labelled as. Trouble that cannot be judged is no risk of a later fault: it may be an outage now. */
export type Urgency = Severity | 'unjudged';

/** Signs that tell what would happen later. */
const latent: ReadonlySet<Symptom['kind']> = new Set([
  'badSetting',
  'riskySetting',
  'blockedCommand',
  'blockedFix',
  'noQuorum',
  'noGoodReplica',
  'fullMemory',
  'loopback',
]);

export const urgencyOf = (finding: Finding): Urgency =>
  finding.type === 'unexplained' && finding.severity === 'risk' && !latent.has(finding.symptom.kind)
    ? 'unjudged'
    : finding.severity;

/** A part of a language's `of`. */
export type TextsOf<Type extends FindingType> = Pick<FindingTexts['of'], Type>;

export type PlacementFinding =
  | 'sameHost'
  | 'sameZone'
  | 'hostMajority'
  | 'zoneMajority'
  | 'replicasTogether'
  | 'sentinelsTogether';
export type SentinelFinding =
  | 'sentinelDown'
  | 'sentinelAbstains'
  | 'sentinelsDiffer'
  | 'masterUnreached'
  | 'fewSentinels'
  | 'evenSentinels';
export type SettingFinding =
  | 'fewerThanMinReplicas'
  | 'noSpareReplica'
  | 'noPersistence'
  | 'noFailover'
  | 'priorityZero'
  | 'emptyReplica'
  | 'emptySuccessor'
  | 'cannotCopy'
  | 'outOfMemory'
  | 'refusesWrites'
  | 'reportedDown'
  | 'unexplained'
  | 'eviction'
  | 'nodeTimeout'
  | 'validityFactor'
  | 'fullCoverage'
  | 'readsWhenDown'
  | 'quorum'
  | 'downAfter';

/** For an empty list. `isPlaced` is that of the audit. */
export function noFindingsText(texts: FindingTexts, { hosts, zones }: Audit['isPlaced']): string {
  if (hosts && zones) return texts.none;
  return texts.noneUnplaced(hosts ? 'zones' : zones ? 'hosts' : 'both');
}
