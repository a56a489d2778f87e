// The rows about a pasted deployment, each with the transcripts that measure it, and their results from the runs so far.
// Boundary: runs nothing. Rows that need the same transcript share its runs.
import { chosenLoss, rollingRestartOf, rulesOf, stops, verdictOf } from '../verdict';
import type { Audit, Fault, Loss, Model, RollingRestart, Scenario, AuditVerdict } from '../verdict';
import { trialsOf } from './result';
import type { LossResult, RestartResult } from './result';
import type { Summary } from '../../runs/study/summary';
import { withVersion } from '../../engine/config';
import type { Config } from '../../engine/config';
import { wrongDirective } from '../../engine/directives';
import { versionName } from '../../engine/versions';
import type { Version } from '../../engine/versions';
import { printScenario } from './printScenario';

export interface Trial<S extends Scenario = Scenario> {
  readonly scenario: S;
  readonly transcript: string;
}

/** The clients outside a partition, or all clients; and those inside. */
export interface Sides {
  readonly outside: Trial | null;
  readonly inside: Trial | null;
}

export interface LossRow extends Sides {
  readonly key: string;
  readonly loss: Loss;
  readonly fault: Fault;
  /** With another timeout or version, if one is tried and the row is measured. */
  readonly changed: Sides | null;
}

export interface RestartRow {
  readonly key: string;
  readonly failoverFirst: boolean;
  readonly trial: Trial<RollingRestart>;
  /** With another timeout or version, if one is tried. */
  readonly changed: Trial<RollingRestart> | null;
}

export interface LossRows {
  readonly losses: readonly LossRow[];
  readonly restarts: readonly RestartRow[];
  /** The verdict follows these, whichever fault is shown. */
  readonly crashes: readonly LossRow[];
}

export interface LossQuestion {
  readonly fault: Fault;
  /** Servers that a person wants to lose together. */
  readonly chosen: readonly string[];
  /** Another `cluster-node-timeout` or `down-after-milliseconds` to try. */
  readonly timeoutMs: number | null;
  /** Another version to try, for all servers. */
  readonly version?: Version | null;
}

/** By transcript. */
export type Summaries = ReadonlyMap<string, Summary>;

export interface Judged {
  readonly audit: Audit;
  readonly rows: LossRows;
  readonly summaries: Summaries;
}

export const usualQuestion: LossQuestion = { fault: 'crash', chosen: [], timeoutMs: null };

const trialOf = <S extends Scenario>(scenario: S): Trial<S> => ({
  scenario,
  transcript: printScenario(scenario),
});

/** The line of a scenario after which the loss comes. */
export const isWaitForLoss = (line: string): boolean => /^run for=\S+\.\./.test(line);

export const timeoutSetting = ({ config }: Model) =>
  config.deployment === 'cluster' ? 'cluster-node-timeout' : 'down-after-milliseconds';

function withTimeout(model: Model, ms: number): Model {
  const setting = timeoutSetting(model);
  const servers = model.config.servers.map(({ parameters: { [setting]: _, ...parameters }, ...server }) => ({
    ...server,
    parameters,
  }));
  return { ...model, downAfters: new Map(), config: { ...model.config, servers, [setting]: ms } };
}

/** Settings that the version does not accept are dropped. */
function asVersion(model: Model, version: Version): Model {
  const accepted = (parameters: Config['parameters']): Config['parameters'] =>
    Object.fromEntries(
      Object.entries(parameters).filter(([name, value]) => !wrongDirective({ [name]: value }, version)),
    );
  const config = withVersion(model.config, version);
  const servers = config.servers.map((server) => ({ ...server, parameters: accepted(server.parameters) }));
  return { ...model, config: { ...config, servers, parameters: accepted(config.parameters) } };
}

/** With the wait of `like`, a seed has its loss at the same instant in both, so that they can be watched side by side. */
function sidesOf(model: Model, loss: Loss, fault: Fault, like?: Trial | null): Sides {
  const wait = like?.scenario.lines.find(isWaitForLoss);
  const { outside, inside } = trialsOf(model, loss, fault);
  const timed = (scenario: Scenario | undefined): Trial | null =>
    scenario
      ? trialOf({
          ...scenario,
          lines: scenario.lines.map((line) => (wait && isWaitForLoss(line) ? wait : line)),
        })
      : null;
  return { outside: timed(outside), inside: timed(inside) };
}

/** A run takes longer with each shard and with each server, so large clusters restart only some. */
const shardsToRestart = (servers: number): number => (servers <= 12 ? Infinity : servers <= 30 ? 3 : 1);

function restartsOf({ model, now }: Audit, other: Model | null): readonly RestartRow[] {
  if (now.rule !== 'served' || model.topology.managed) return [];
  return [false, true].flatMap((failoverFirst) => {
    const [trial, changed = null] = [model, other].map((one) => {
      const restart = one && rollingRestartOf(one, failoverFirst, shardsToRestart(one.config.servers.length));
      return restart && trialOf(restart);
    });
    return trial ? { key: `restart ${failoverFirst}`, failoverFirst, trial, changed } : [];
  });
}

export function rowsOf(audit: Audit, question: LossQuestion = usualQuestion): LossRows {
  const { fault, chosen, timeoutMs, version } = question;
  const { model, layout, now } = audit;
  const timed = timeoutMs === null ? null : withTimeout(model, timeoutMs);
  const other =
    version && rulesOf(model) !== versionName(version) ? asVersion(timed ?? model, version) : timed;
  const rowOf = (loss: Loss, how: Fault): LossRow => {
    const sides = sidesOf(model, loss, how);
    const { of, cases } = loss;
    const key = of === 'chosen' ? of : `${of} ${cases[0].names.join(' ')}`;
    const changed = other && sides.outside && how === fault ? sidesOf(other, loss, how, sides.outside) : null;
    return { key, loss, fault: how, ...sides, changed };
  };
  const crashes = audit.losses.map((loss) => rowOf(loss, 'crash'));
  const own = chosen.length > 0 && !stops(now) ? [rowOf(chosenLoss(layout, chosen), fault)] : [];
  const usual = fault === 'crash' ? crashes : audit.losses.map((loss) => rowOf(loss, fault));
  return { losses: [...own, ...usual], restarts: restartsOf(audit, other), crashes };
}

const RUNS = 200;
/** One of these is as long as dozens of failovers. */
const RESTART_RUNS = 20;

/** How often each transcript is to be run. Those of the rows in sight come first. */
export function wantedRuns({ losses, restarts, crashes }: LossRows): ReadonlyMap<string, number> {
  const sides = [...losses, ...losses.flatMap(({ changed }) => changed ?? []), ...crashes];
  return new Map([
    ...sides.flatMap(({ outside, inside }) =>
      [outside, inside].flatMap((one) => (one ? [[one.transcript, RUNS] as const] : [])),
    ),
    ...[...restarts.map(({ trial }) => trial), ...restarts.flatMap(({ changed }) => changed ?? [])].map(
      ({ transcript }) => [transcript, RESTART_RUNS] as const,
    ),
  ]);
}

export function resultOf(row: LossRow, summaries: Summaries, { outside, inside }: Sides = row): LossResult {
  const summaryOf = (trial: Trial | null) => (trial && summaries.get(trial.transcript)) ?? null;
  const canLoseWrites = outside?.scenario.canLoseWrites ?? false;
  return {
    loss: row.loss,
    fault: row.fault,
    summary: summaryOf(outside),
    inside: summaryOf(inside),
    canLoseWrites,
  };
}

export function restartResultOf({ failoverFirst, trial }: RestartRow, summaries: Summaries): RestartResult {
  const { shards, allShards, canLoseWrites, emptiesMaster, stranded, needCopies } = trial.scenario;
  return {
    failoverFirst,
    shards,
    allShards,
    canLoseWrites,
    emptiesMaster,
    stranded,
    needCopies,
    summary: summaries.get(trial.transcript) ?? null,
  };
}

/** The verdict by the rules and the runs so far, with the runs of its loss. */
export function verdictNow(
  { model, now, losses }: Audit,
  { crashes }: LossRows,
  summaries: Summaries,
): { readonly verdict: AuditVerdict; readonly summary: Summary | null } {
  const measured = new Map(crashes.map((row) => [row.loss, resultOf(row, summaries).summary]));
  const verdict = verdictOf(
    model,
    now,
    losses,
    (loss) => stops(loss.ruling) || (measured.get(loss)?.stuck ?? 0) > 0,
  );
  return { verdict, summary: (verdict.type === 'fatal' && measured.get(verdict.loss)) || null };
}
