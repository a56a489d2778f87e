// Keeps the audit on the world that is on the stage, and plays its fix there.
// Boundary: audit/read/simulated.ts describes the world, and controls.ts measures its losses.
import type { Fix } from '../../fix/index.ts';
import { movesOf } from '../../fix/playFix.ts';
import { readSimulated } from '../../read/simulated.ts';
import { modelOf } from '../../verdict/index.ts';
import type { Model } from '../../verdict/index.ts';
import { isConfigError } from '../../../engine/config.ts';
import { controls, frames, front, useStore } from '../../../web/store/index.ts';
import { playMove } from '../../../web/store/actions/playMove.ts';
import { auditHistoryEntries } from '../../../web/store/saving/auditHistory.ts';
import { worldOnStage } from '../../../design/stageWorld.ts';
import { showStageModel, stopTrials, resumeTrials } from '../controls.ts';
import { fixedWorld } from '../fix/fixedWorld.ts';
import { isWatchingTrial } from './stage.ts';
import { hideOwnVerdict, showOwnVerdict } from './stageVerdict.ts';
import { isOfStage, reportRunFailure, useYourCluster } from '../state.ts';

const REFRESH_MS = 700;
/** The least speed of a played fix, whose steps mostly wait for gossip and copies. */
const FIX_SPEED = 2;
/** How long a step of a fix may take before the rest is given up. */
const MAX_MOVE_US = 120_000_000;

/**
 * Whether the panel is about the stage now. It is not while it shows pasted text, logs or a trial, plays a fix,
 * or is hidden by a presentation.
 */
function isFollowing(): boolean {
  const state = useYourCluster.getState();
  const { opened, presenting } = useStore.getState();
  const world = opened?.world;
  if (!world || presenting || state.pasting || state.logs || state.progress !== null) return false;
  if (state.playedFix || state.isPreparing || isWatchingTrial()) return false;
  return isOfStage(state) || !auditHistoryEntries.has(world.timeline);
}

/** The fields of a topology that change all the time. */
const volatileFields = new Set(['offset', 'usage', 'linkDownSeconds']);
const fingerprintOf = ({ topology, stuck, emptyReplicas }: Model): string =>
  JSON.stringify([topology, stuck, emptyReplicas], (field, value: unknown) =>
    volatileFields.has(field) ? undefined : value,
  );

async function judgeIfChanged(signal: AbortSignal): Promise<void> {
  const topology = await readSimulated((question) => controls.query(front, question));
  if (!topology || signal.aborted || !isFollowing()) return;
  if (typeof topology === 'string') return showStageModel(topology);
  const { audit } = useYourCluster.getState();
  const before = audit?.model.topology.isSimulated ? audit.model : null;
  const model = modelOf(topology, before?.answers);
  if ('why' in model) showStageModel('unsupported');
  else if (!before || fingerprintOf(before) !== fingerprintOf(model)) showStageModel(model);
  showOwnVerdict();
}

/**
 * Judges the stage now, and again whenever its world has changed, and makes the verdict its headline. Returns a
 * function that stops this.
 */
export function followStage(): () => void {
  let judged: unknown = null;
  let isBusy = false;
  const control = new AbortController();
  const refresh = (): void => {
    const frame = isFollowing() && controls.hasRunLoaded() ? frames.current() : null;
    if (isBusy || frame === judged) return;
    judged = frame;
    if (!frame) return hideOwnVerdict();
    isBusy = true;
    void judgeIfChanged(control.signal)
      .catch(reportRunFailure)
      .finally(() => (isBusy = false));
  };
  if (isOfStage(useYourCluster.getState())) resumeTrials();
  refresh();
  const timer = setInterval(refresh, REFRESH_MS);
  return () => {
    clearInterval(timer);
    control.abort();
    hideOwnVerdict();
    if (isOfStage(useYourCluster.getState())) stopTrials();
  };
}

/** Leaves a pasted text for what its world has become on the stage. */
export const judgeStage = (): void => showStageModel('pending');

const isStopped = (): boolean => !useYourCluster.getState().playedFix;

/** Performs the steps of a fix on the stage, each as a press that can be undone. */
export async function playFix(fix: Fix): Promise<void> {
  const moves = movesOf(fix, frames.current()?.nodes ?? []);
  const { speed, director } = useStore.getState();
  controls.setSpeed(Math.max(speed, FIX_SPEED));
  for (const [index, move] of moves.entries()) {
    if (index === 0 || !isStopped())
      useYourCluster.setState({ playedFix: { fix, step: Math.min(index, fix.steps.length - 1) } });
    else if (!move.isDue) break;
    const mayStop = !moves[index + 1]?.isDue;
    if ((await playMove(move, { maxUs: MAX_MOVE_US, isStopped: () => mayStop && isStopped() })) !== 'done')
      break;
  }
  stopFix();
  controls.setSpeed(speed);
  controls.setDirector(director);
}

/** Opens the stage's world anew, after the steps of a fix and with the servers that it lacks. */
export async function openFixedWorld(fix: Fix): Promise<void> {
  const snapshot = await controls.query(front, { kind: 'deployment' });
  if (!snapshot) return;
  const config = fixedWorld(worldOnStage(snapshot), fix);
  if (isConfigError(config)) useStore.setState({ problem: { kind: 'config', error: config } });
  else controls.openConfig(config, useStore.getState().run?.seed ?? 1);
}

export const stopFix = (): void => useYourCluster.setState({ playedFix: null });
