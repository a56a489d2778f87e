// Shows the audited deployment on the stage: paused with its verdict, or playing one of its runs.
import {
  rulingApplies,
  crashScenario,
  partitionScenarios,
  currentStateScenario,
  unsimulatedIn,
} from '../../verdict/index.ts';
import type { Model, TrialScenario } from '../../verdict/index.ts';
import type { Config } from '../../../engine/index.ts';
import type { Instant } from '../../../engine/record.ts';
import { isWaitForLoss, lossResultOf, currentVerdict } from '../../trials/rows.ts';
import type { LossRow } from '../../trials/rows.ts';
import { describeMistake, isMistake, parseTranscript } from '../../../runs/transcript/index.ts';
import { printScenario } from '../../trials/printScenario.ts';
import { runTranscriptInBackground } from '../../../worker/page/backgroundJobs.ts';
import * as controls from '../../../web/store/controls.ts';
import { sendToRun, session } from '../../../web/store/connection/session.ts';
import type { RunMessage, Opening } from '../../../web/store/connection/session.ts';
import { frames, useStore } from '../../../web/store/stores.ts';
import { saveAuditAddress, auditHistoryEntries } from '../../../web/store/saving/auditHistory.ts';
import { captureRun } from '../../../web/store/saving/reloadState.ts';
import { reopenRun } from '../../../web/store/saving/reopenRun.ts';
import { isOfStage, reportRunFailure, useYourCluster } from '../state.ts';
import type { YourClusterState } from '../state.ts';
import { auditTextsIn } from '../words.ts';
import { stageVerdictOf } from './stageVerdict.ts';

// The verdict on a pasted deployment describes its pasted state, so it is removed when time moves or the user acts.
frames.subscribe(({ run, playing, at }) => {
  const { verdict, strip } = useStore.getState();
  if (!verdict?.isPasted || run !== session.front?.run) return;
  const { from, timeline } = session.front.opening;
  if (playing || at > from || strip.actions.length > timeline.length) useStore.setState({ verdict: null });
});

type PreparedOpening = Opening & { readonly config: Config };

/**
 * Returns how to open a scenario with a seed, just before its loss. The scenario is run once to learn when
 * each action happens, since commands wait for their replies and the seed chooses the waits.
 */
async function prepareOpening(scenario: TrialScenario, seed: number): Promise<PreparedOpening> {
  const script = parseTranscript(printScenario(scenario, seed));
  if (isMistake(script)) throw new Error(describeMistake(script));
  const done = await runTranscriptInBackground(script);
  if ('mistake' in done) throw new Error(describeMistake(done.mistake));
  const { config, timeline, end } = done.triple;
  const lostAt = done.instants[script.lines.findIndex(({ text }) => isWaitForLoss(text))];
  const setUp = timeline.map(({ at }) => at).filter((at) => at < (lostAt ?? Infinity));
  return {
    config,
    seed,
    timeline,
    setUp,
    from: lostAt === undefined ? end : lostAt - LEAD_IN_US,
    preset: null,
  };
}

const LEAD_IN_US = 500_000;

/** The id of the latest request to open a run. A result that arrives for an earlier one is ignored. */
let latestRequestId = 0;

const markAsAuditRun = ({ timeline }: Opening, isRun: boolean): void =>
  void auditHistoryEntries.set(timeline, { yours: useYourCluster.getState().key, isRun });

// Without the verdict, the stage lists the damage that is not simulated. The run could otherwise be taken for
// the real servers.
useStore.subscribe(({ verdict, opened }, before) => {
  if (verdict === before.verdict && opened === before.opened) return;
  const { audit } = useYourCluster.getState();
  const facts =
    audit && !verdict && opened && auditHistoryEntries.has(opened.world.timeline) ? unsimulatedIn(audit) : [];
  useStore.setState({
    unsimulated: facts.length > 0 ? ({ language }) => auditTextsIn(language).yours.unsimulated(facts) : null,
  });
});

function saveUrlOnLeave(): void {
  const world = useStore.getState().opened?.world;
  saveAuditAddress(world !== undefined && auditHistoryEntries.has(world.timeline));
}
// A browser may discard a hidden tab without another event, so the URL is saved when the tab is hidden.
addEventListener('visibilitychange', saveUrlOnLeave);
addEventListener('pagehide', saveUrlOnLeave);

function openPaused(opening: Opening): void {
  markAsAuditRun(opening, false);
  useStore.setState({ playing: false });
  if (!controls.openNewRun(opening))
    useStore.setState({ verdict: stageVerdictOf(useYourCluster.getState()) });
}

/** Resolves when the run that the user asked to watch has been prepared. It never rejects. */
let pendingWatch = Promise.resolve();

/**
 * Opens the pasted state on the stage, paused and with its verdict. Dead servers show at once. Other damage
 * has to be simulated first, and the user's actions are postponed until then.
 */
export function showVerdict(): void {
  const model = useYourCluster.getState().audit?.model;
  if (!model) return;
  latestRequestId++;
  useYourCluster.setState({ isPreparing: false });
  const present = currentStateScenario(model);
  const timeline = model.stopped.map((id) => ({ at: 0 as Instant, action: { type: 'kill', id } as const }));
  const postponed: RunMessage[] | null = present.lines.every((line) => line.startsWith('run ')) ? null : [];
  openPaused({
    config: present.config,
    seed: 1,
    timeline,
    setUp: timeline.map(({ at }) => at),
    from: 0,
    preset: null,
    ...(postponed && { postponed }),
  });
  if (postponed) completeDamage(present, postponed).catch(reportRunFailure);
}

/** Simulates the damage of the pasted state, opens the result, and sends the messages that were postponed. */
async function completeDamage(present: TrialScenario, postponed: readonly RunMessage[]): Promise<void> {
  const opening = await prepareOpening(present, 1);
  await pendingWatch;
  if (session.front?.opening.postponed !== postponed) return;
  openPaused(opening);
  for (const message of postponed) sendToRun(message);
}

/** Returns a scenario without the waits after its last action, which add nothing to the timeline. */
function untilLastAction(scenario: TrialScenario): TrialScenario {
  const last = scenario.lines.findLastIndex((line) => !line.startsWith('run ') || isWaitForLoss(line));
  return { ...scenario, lines: scenario.lines.slice(0, last + 1) };
}

/** For each trial of the stage's world that was watched, by its timeline: what reopens the user's own run. */
const waysBack = new WeakMap<object, () => void>();

const currentWayBack = () => session.front && waysBack.get(session.front.opening.timeline);

/** Whether the stage shows a trial in place of the run that the audit is about. */
export const isWatchingTrial = (): boolean => Boolean(currentWayBack());

export const returnToOwnRun = (): void => currentWayBack()?.();

/** Returns what reopens the run on the stage as it is now. A served run cannot be saved, and is opened anew. */
function wayBackToStage(): () => void {
  const saved = captureRun();
  const opening = session.front?.opening;
  return () => {
    if (saved) reopenRun(saved, opening?.lesson);
    else if (opening) controls.openNewRun(opening);
  };
}

/** Plays a scenario from just before its loss, alone or side by side with another. */
export function watchScenario(scenario: TrialScenario, seed: number, beside?: TrialScenario): void {
  const requestId = ++latestRequestId;
  const { runs } = session;
  useYourCluster.setState({ isPreparing: true, failure: null });
  const prepare = (one: TrialScenario) => prepareOpening(untilLastAction(one), seed);
  const play = async (): Promise<void> => {
    const [first, other] = await Promise.all([prepare(scenario), beside ? prepare(beside) : null]);
    if (requestId !== latestRequestId) return;
    useYourCluster.setState({ isPreparing: false });
    if (isOfStage(useYourCluster.getState()))
      waysBack.set(first.timeline, currentWayBack() ?? wayBackToStage());
    else markAsAuditRun(first, true);
    if (runs === session.runs)
      controls.openWithPlayback({ playing: true, speed: 1, director: true }, first, other);
  };
  pendingWatch = play().catch(reportRunFailure);
}

/**
 * Returns the row of the loss that a fatal verdict names, and the seed of its worst run. Returns null for any
 * other verdict.
 */
function fatalRunOf({
  audit,
  rows,
  summaries,
}: YourClusterState): { readonly row: LossRow; readonly seed: number } | null {
  const verdict = audit && currentVerdict(audit, rows, summaries).verdict;
  const row = rows.crashes.find(({ loss }) => verdict?.type === 'fatal' && loss === verdict.loss);
  return row ? { row, seed: lossResultOf(row, summaries).summary?.outage.seed ?? 1 } : null;
}

/**
 * Returns the row and the seed of the loss that the stage highlights: the expanded row, or else the
 * verdict's.
 */
export function shownRunOf(state: YourClusterState): ReturnType<typeof fatalRunOf> {
  const { audit, rows, summaries, open } = state;
  const row = rows.losses.find(({ key }) => key === open);
  const fatal = fatalRunOf(state);
  if (!audit || !row || (row.loss === fatal?.row.loss && row.fault === 'crash')) return fatal;
  if (!rulingApplies(audit.model, row.loss.ruling)) return null;
  return { row, seed: lossResultOf(row, summaries).summary?.typical ?? 1 };
}

/** Returns how to open the run of a fatal verdict just before its loss, or null for any other verdict. */
export async function fatalOpening(): Promise<PreparedOpening | null> {
  const state = useYourCluster.getState();
  const run = fatalRunOf(state);
  return (
    state.audit && run && prepareOpening(untilLastAction(scenarioOfRow(state.audit.model, run.row)), run.seed)
  );
}

/**
 * Returns the scenario to play for a row. A measured row repeats its trial exactly. In the others the
 * workload keeps running, so that the clients' errors can be seen.
 */
export function scenarioOfRow(model: Model, { outside, loss, fault }: LossRow): TrialScenario {
  if (outside) return outside.scenario;
  const { names } = loss.cases[0];
  const { config, lines, canLoseWrites } =
    fault === 'partition' ? partitionScenarios(model, names).outside : crashScenario(model, names, fault);
  return {
    config: { ...config, rate: model.rate },
    lines: lines.filter((line) => line !== 'workload rate=0'),
    canLoseWrites,
  };
}
