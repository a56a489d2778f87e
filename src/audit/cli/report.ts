// The result of an audit as plain data: what `--json` prints, and what text.ts lays out. docs/reference/audit.md describes every field.
// Boundary: programs read this, so each field is named here and none is passed through.
import { roleOf, ruleVersionsOf, verdictOf } from '../verdict/index.ts';
import type { Assumption, Audit, Model } from '../verdict/index.ts';
import type { Fix } from '../fix/index.ts';
import { endOfLoss } from '../trials/result.ts';
import type { LossResult } from '../trials/result.ts';
import { findingsOf } from '../findings/findings.ts';
import type { Finding, CommandStep } from '../findings/findings.ts';
import { logTexts, addWatchedNodesToModel, withLoggedReasons } from '../logs/index.ts';
import type { LogStory } from '../logs/index.ts';
import type { FindingTexts } from '../texts/findings.ts';
import { logsOf } from './logs.ts';
import { findings as words } from '../texts/en/findings.ts';
import { yours } from '../texts/en/panel.ts';
import { findingParts, findingText } from '../texts/findings.ts';
import { allowedFor } from './reported/answers.ts';
import { processesOf } from './reported/lost.ts';
import type { ReportedDeployment } from './reported/read.ts';
import { releaseLabel } from '../../node/cli/study/plan.ts';
import { urgencyOf } from '../advice/findings.ts';
import { restsOnGuess } from '../advice/caveats.ts';
import type { Gate } from './gate.ts';
import { unaskedOf, versionCommands } from './versions.ts';

interface AuditReportInput {
  readonly reported: ReportedDeployment;
  readonly audit: Audit;
  readonly results: readonly LossResult[];
  readonly fix: Fix;
  readonly gate: Gate;
  readonly story?: LogStory | null;
}

export type Report = ReturnType<typeof reportOf>;

export function reportOf({ reported, audit, results, fix, gate, story }: AuditReportInput) {
  const { model, isPlaced } = audit;
  const { topology } = model;
  const texts = story ? withLoggedReasons(words, { story, servers: topology.servers }, logTexts.en) : words;
  return {
    format: 'hashslot audit',
    version: 1,
    by: releaseLabel,
    rules: ruleVersionsOf(model),
    deployment: model.config.deployment,
    managed: topology.managed,
    exitCode: gate.exitCode,
    failures: gate.failures,
    notJudged: gate.notJudged,
    verdict: verdictIn(audit, results),
    placed: { hosts: isPlaced.hosts, zones: isPlaced.zones },
    servers: serversOf(model),
    losses: results.map((result) => lossOf(audit, result)),
    findings: findingsOf(story ? addWatchedNodesToModel(model, story) : model).map((one) =>
      findingOf(one, texts),
    ),
    fix: fixOf(
      fix,
      results.some((one) => one.loss.of !== 'pair' && isFatal(model, one)),
    ),
    assumptions: model.assumptions.map((one) => assumptionOf(audit, one)),
    ignored: model.ignored.map(({ what, name }) => ({ what, name })),
    unread: topology.unread.map(({ line, why }) => ({ place: reported.placeOf(line), why })),
    refused: reported.refused,
    logs: story ? logsOf(story) : null,
  };
}

const LOST: readonly Finding['type'][] = [
  'emptyReplica',
  'failedMaster',
  'masterDown',
  'lostAddress',
  'unownedSlots',
  'openSlots',
];

/**
 * Removes the verdict's advice from a report for a person, if a finding about lost slots or a lost master has
 * more exact advice.
 */
export function withAdviceOnce(report: Report, audit: Audit): Report {
  const remedy = yours.remedyNow(audit);
  if (
    remedy === '' ||
    !findingsOf(audit.model).some(({ type, severity }) => severity === 'down' && LOST.includes(type))
  )
    return report;
  const text = report.verdict.text.replace(remedy, 'The findings below say what to do.');
  return { ...report, verdict: { ...report.verdict, text } };
}

const isFatal = (model: Model, result: LossResult): boolean =>
  ['down', 'lost'].includes(endOfLoss(model, result));

function verdictIn(audit: Audit, results: readonly LossResult[]) {
  const { model, now, losses } = audit;
  const fatal = new Map(results.filter((one) => isFatal(model, one)).map((one) => [one.loss, one]));
  const verdict = verdictOf(model, now, losses, (loss) => fatal.has(loss));
  const summary = verdict.type === 'fatal' ? fatal.get(verdict.loss)?.summary : null;
  const { title, line } = yours.verdict(audit, verdict, summary);
  const unplaced = verdict.type === 'fatal' ? yours.unknownPlacementCaveat(audit) : '';
  return {
    type: verdict.type,
    title,
    text: [line, yours.remedyNow(audit), unplaced, yours.lossesCaveat(audit)].filter(Boolean).join(' '),
    guess: restsOnGuess(audit),
  };
}

const serversOf = (model: Model) =>
  processesOf(model).map(({ name, ip, port, master, host, zone }) => ({
    name,
    role: roleOf(model, { name, master }),
    master,
    ip: ip || null,
    port,
    host,
    zone,
    down: model.stopped.includes(name),
    standIn: model.assumptions.some(({ key, value }) => key === 'stand-in' && value === name),
  }));

function lossOf(audit: Audit, result: LossResult) {
  const { loss, summary } = result;
  const end = endOfLoss(audit.model, result);
  const { median = null, low = null, high = null, worst = null } = summary?.outage ?? {};
  return {
    of: loss.of,
    cases: loss.cases.map(({ domain, names }) => ({ place: domain || null, servers: names })),
    end,
    rule: loss.ruling.rule,
    title: yours.lossName(loss, 'crash', audit.losses),
    text:
      end === 'back' && !summary ? 'Should recover by itself; not measured.' : yours.result(audit, result),
    reason: yours.reason(audit, loss),
    runs: summary?.runs ?? 0,
    stuck: summary?.stuck ?? 0,
    outage: summary && { median, low, high, worst },
  };
}

const commandOf = ({ on, address, mayBeDead, argv }: CommandStep) => ({
  on,
  ...(address && { address }),
  ...(mayBeDead && { mayBeDead }),
  argv: argv.map((word) => (word === '""' ? '' : word)), // the quotes are for a person's prompt
});

function findingOf(finding: Finding, texts: FindingTexts) {
  const { title, cost, todo } = findingText(texts, finding);
  const { type, severity, commands } = finding;
  const label = words.severities[urgencyOf(finding)];
  const { afterwards = '' } = findingParts(texts, finding);
  return { type, severity, label, title, text: cost, todo, afterwards, commands: commands.map(commandOf) };
}

const fixOf = (fix: Fix, hasFatalLoss: boolean) => ({
  outcome: fix.outcome,
  text: [
    fix.outcome === 'needless' && hasFatalLoss ? words.fix.byTrials : words.fix.summary(fix),
    ...(fix.pausesMigration ? [words.fix.migration] : []),
  ].join(' '),
  commands: fix.steps.map((step) => ({ ...commandOf(step), text: words.fix.step(step) })),
  stillFatal: fix.fatal.map((loss) => yours.lossName(loss, 'crash', fix.fatal)),
  missing: fix.missing.map(words.fix.missing),
});

const assumptionOf = ({ deciding, model }: Audit, one: Assumption) => ({
  key: one.key,
  value: one.value,
  text: yours.assumption(one),
  servers: one.names,
  guess: one.isGuess,
  decides: deciding.includes(one) || unaskedOf(one).length > 0,
  answered: one.isAnswered,
  allowed: allowedFor(one),
  ask: one.ask && commandOf(one.ask),
  shell: versionCommands(model, unaskedOf(one)),
});
