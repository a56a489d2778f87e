// The exit code of `hashslot audit`, with its reasons. Source: audit/SPEC.md V6.
// Boundary: whatever could not be judged is named, also if the code is 0.
import {
  rulingApplies,
  judgeLoss,
  deploymentLayoutOf,
  lossesOf,
  modelOf,
  isFatalRuling,
} from '../verdict/index.ts';
import type { Assumption, Audit, Loss } from '../verdict/index.ts';
import { endOfLoss } from '../trials/result.ts';
import type { LossResult } from '../trials/result.ts';
import { yours } from '../texts/en/panel.ts';
import { UsageError } from '../../node/cli/options.ts';
import type { Arguments } from '../../node/cli/options.ts';
import type { ReportedDeployment } from './reported/read.ts';
import { isTroubledNow } from './reported/remarks.ts';

/** The levels of --fail-on. Each includes those before it. */
const levels = ['now', 'server', 'host', 'zone', 'pair'] as const;
type Level = (typeof levels)[number];

export interface Threshold {
  /** The level of --fail-on. Null means every server, and the hosts and zones that are known. */
  readonly level: Level | null;
  /**
   * Whether --strict is given: all that could not be judged counts, not only what leaves no basis for a
   * verdict.
   */
  readonly isStrict: boolean;
}

export interface Gate {
  readonly exitCode: 0 | 1 | 3;
  readonly failures: readonly string[];
  readonly notJudged: readonly string[];
}

export function thresholdIn({ flags, values }: Arguments): Threshold {
  const text = values.get('fail-on');
  const level = levels.find((one) => one === text) ?? null;
  if (text !== undefined && level === null)
    throw new UsageError(`--fail-on takes ${levels.join(', ')}; not ${text || 'nothing'}`);
  return { level, isStrict: flags.has('strict') };
}

const reaches = ({ level }: Threshold, wanted: Level): boolean =>
  levels.indexOf(level ?? 'zone') >= levels.indexOf(wanted);
const levelOf = ({ of }: Loss): Level => (of === 'host' || of === 'zone' || of === 'pair' ? of : 'server');

const MAX_VALUE_LENGTH = 60;

/** Something that could not be judged. If it `isGrave`, a pass would mean nothing. */
interface Gap {
  readonly text: string;
  readonly isGrave: boolean;
}

export function gateOf(
  reported: ReportedDeployment,
  audit: Audit,
  all: readonly LossResult[],
  threshold: Threshold,
): Gate {
  const results = all.filter(({ loss }) => reaches(threshold, levelOf(loss)));
  const failures = failuresIn(audit, results);
  // A failure is reported in any case. The report says whether it rests on a guess.
  if (failures.length > 0) return { exitCode: 1, failures, notJudged: [] };
  const gaps = [
    ...gapsInEvidence(audit),
    ...gapsInRules(audit, results),
    ...gapsInAssumptions(audit, threshold),
    ...gapsInPlacement(audit, threshold),
    ...gapsInText(reported),
  ];
  const isOpen = gaps.some(({ isGrave }) => isGrave || threshold.isStrict);
  return { exitCode: isOpen ? 3 : 0, failures, notJudged: gaps.map(({ text }) => text) };
}

function failuresIn(audit: Audit, results: readonly LossResult[]): readonly string[] {
  if (isTroubledNow(audit.verdict)) return [yours.verdict(audit).title];
  return results
    .filter((result) => ['down', 'lost'].includes(endOfLoss(audit.model, result)))
    .map(({ loss, summary }) => yours.ifLost(audit, loss, summary));
}

/**
 * Returns what cannot be judged because the model does not explain a reported fault, or rests on a guess that
 * only more text can replace.
 */
function gapsInEvidence(audit: Audit): readonly Gap[] {
  const guesses = audit.deciding.filter(({ isGuess, alternatives }) => isGuess && alternatives.length === 0);
  const grave = [
    ...(audit.verdict.type === 'unexplained' ? [yours.verdict(audit).line] : []),
    ...guesses.map((one) => `${yours.assumption(one)} That is a guess.`),
  ].map((text) => ({ text, isGrave: true }));
  const settings = audit.deciding.filter(({ key }) => key === 'harmless');
  return [...grave, ...settings.map((one) => ({ text: yours.assumption(one), isGrave: false }))];
}

function gapsInRules(audit: Audit, results: readonly LossResult[]): readonly Gap[] {
  const { model } = audit;
  if (results.some((result) => endOfLoss(model, result) === 'unknown'))
    return [{ text: `${model.topology.managed} fails over by rules of its own.`, isGrave: true }];
  return results
    .filter(({ loss: { ruling }, summary }) => ruling.rule === 'open' && ruling.isUncertain && !summary)
    .map(({ loss }) => ({
      text: `${yours.lossName(loss, 'crash', audit.losses)}: only trials can tell; use --runs 5.`,
      isGrave: true,
    }));
}

function gapsInAssumptions({ model }: Audit, threshold: Threshold): readonly Gap[] {
  const failsWith = ({ key }: Assumption, value: string): boolean => {
    const other = modelOf(model.topology, { ...model.answers, [key]: value });
    if ('why' in other) return false;
    const layout = deploymentLayoutOf(other);
    const isFatal = (loss: Loss): boolean =>
      reaches(threshold, levelOf(loss)) && isFatalRuling(loss.ruling) && rulingApplies(other, loss.ruling);
    return judgeLoss(layout).rule !== 'served' || lossesOf(layout).some(isFatal);
  };
  // A quorum above the number of sentinels is too rare to warn of.
  const { size } = deploymentLayoutOf(model).voters;
  const likely = ({ key, alternatives }: Assumption): readonly string[] =>
    key === 'quorum' ? alternatives.map((value) => String(Math.min(size, Number(value)))) : alternatives;
  return model.assumptions
    .filter(({ isAnswered }) => !isAnswered)
    .flatMap((one) => {
      const value = likely(one).find((other) => failsWith(one, other));
      if (value === undefined) return [];
      const other =
        value.length > MAX_VALUE_LENGTH ? `another --assume ${one.key}` : `--assume ${one.key}=${value}`;
      const text = `${yours.assumption(one)} That is ${one.isGuess ? 'a guess' : 'assumed'}. With ${other} it fails.`;
      return [{ text, isGrave: one.isGuess }];
    });
}

function gapsInPlacement({ isPlaced, model, layout }: Audit, threshold: Threshold): readonly Gap[] {
  // If only sentinels have no known place, the loss of the master's place would seem to leave them all.
  const lacksSentinels = (what: 'host' | 'zone'): boolean =>
    model.config.deployment === 'sentinel' &&
    model.config.servers.every((one) => one[what] !== null || layout.voters.has(one.name));
  const hosts = 'the host of some server is not known, so each IP address counts as one.';
  const zones = 'the zone of some server is not known; use --zones or --assume zone:SERVER=NAME.';
  return [
    ...(reaches(threshold, 'host') && !isPlaced.hosts
      ? [{ text: hosts, isGrave: lacksSentinels('host') }]
      : []),
    ...(reaches(threshold, 'zone') && !isPlaced.zones
      ? [{ text: zones, isGrave: threshold.level === 'zone' || lacksSentinels('zone') }]
      : []),
  ];
}

/**
 * Returns the gaps from unread lines and refused commands. A damaged line of a known output is grave, since
 * it may be a whole server.
 */
function gapsInText(reported: ReportedDeployment): readonly Gap[] {
  const { unread } = reported.model.topology;
  const damaged = unread.find(({ why }) => !['unknown', 'log', 'error'].includes(why));
  const first = damaged ?? unread[0];
  const more = unread.length > 1 ? ` and ${unread.length - 1} more` : '';
  return [
    ...(first
      ? [{ text: `${reported.placeOf(first.line)}${more} could not be read.`, isGrave: !!damaged }]
      : []),
    ...reported.refused.map((refusal) => ({ text: `the server refused ${refusal}`, isGrave: false })),
  ];
}
