// Connects the page to the engine and opens runs: presets, configs, saved and shared runs, and a second run
// for comparison.
import { MAX_SEED, checkSeed, isConfigError, parseConfig } from '../../../engine/config.ts';
import type { Config, ConfigError } from '../../../engine/config.ts';
import type { Version } from '../../../engine/versions/index.ts';
import { presetNamed, versioned, withKeyNames } from '../../../runs/scenarios/presets.ts';
import { trackUnconfirmed } from '../../../worker/page/unconfirmedMessages.ts';
import type { FromWorker } from '../../../worker/protocol.ts';
import { createTickLoop } from '../../../worker/page/tickLoop.ts';
import type { TickClock } from '../../../worker/page/tickLoop.ts';
import type { EngineConnection } from '../../../worker/page/engineConnection.ts';
import { clusterIn } from '../actions/acting.ts';
import { defaultPanelOf, openPanelOf, tools, withPanel } from '../page/panel.ts';
import { showDefaultPanel } from '../page/page.ts';
import type { Tool } from '../page/panel.ts';
import { resolveNextQuery, cancelQueriesExcept } from '../connection/pendingQueries.ts';
import { refusePendingPresses, settlePress } from '../actions/presses.ts';
import { receiveMessage } from '../connection/receive.ts';
import { session, sendToRun, seekThrottle, sleeper } from '../connection/session.ts';
import type { Opening } from '../connection/session.ts';
import type { State } from '../state.ts';
import { beside, emptyRun, front, useStore } from '../stores.ts';
import { followForLesson, sendFollowedKey } from '../actions/followKey.ts';
import { resendDataRequest } from '../connection/dataRequests.ts';
import { comparedBranch, showComparison, showOneRun } from './openRuns.ts';
import { chosenVersion, convertOpeningToVersion } from './version.ts';
import { auditHistoryEntries } from '../saving/auditHistory.ts';
import { scriptEndOf } from '../../../story/state/guide.ts';

export interface StartOptions {
  readonly remote: EngineConnection;
  readonly opening: Opening | string;
  /** A second run to compare with from the start. */
  readonly beside?: Opening | null;
  readonly playing?: boolean;
  readonly speed?: number;
  readonly director?: boolean;
  readonly clock?: TickClock;
}

/** Connects the page to an engine and opens the first run. main.tsx calls it once. */
export function startPage(options: StartOptions): void {
  const {
    remote,
    opening,
    beside: other,
    playing,
    speed: chosenSpeed,
    director: isDirectorOn,
    clock,
  } = options;
  connectEngine(remote, clock);
  const { speed: defaultSpeed, director: defaultDirector } = useStore.getState();
  const playback = {
    playing: playing ?? true,
    speed: chosenSpeed ?? defaultSpeed,
    director: isDirectorOn ?? defaultDirector,
  };
  if (typeof opening !== 'string') {
    openWithPlayback(playback, opening, other);
  } else {
    useStore.setState(playback);
    openPreset(opening);
  }
}

/**
 * Sends all further messages to this engine, and routes its messages to the stores. With `isReplay`, the page
 * keeps its picture until the engine has caught up with it.
 */
export function connectEngine(
  remote: EngineConnection,
  clock: TickClock = sleeper.clock,
  isReplay = false,
): void {
  const { connection, unconfirmed } = trackUnconfirmed(remote);
  session.unconfirmed = unconfirmed;
  let held: FromWorker[] | null = isReplay ? [] : null;
  session.pump = createTickLoop(connection, clock, (message) => {
    if (!held) return routeMessage(message);
    held.push(message);
    const isThere = message.type === 'frame' && message.run === session.front?.run && !message.frame.behind;
    if (!isThere && message.type !== 'panic') return;
    const messages = held;
    held = null;
    messages.forEach(routeMessage);
  });
}

function routeMessage(message: FromWorker): void {
  if (message.type === 'ready') return;
  if (message.type === 'panic' && message.missingPart) return; // workerRecovery.ts replaces the worker
  if (message.type === 'answer' || message.type === 'hash') return resolveNextQuery(message);
  if (message.type === 'acted') return settlePress(message.press, { ...message, refusal: null });
  if (message.type === 'refused') settlePress(message.press, { refusal: message.error });
  if (message.type === 'panic') refusePendingPresses('noRun');
  const { front: first, beside: second } = session;
  if (message.type === 'forServers')
    return message.run === first?.run ? first.opening.served?.act(message.action, message.isLive) : undefined;
  if (message.type === 'frame' && !message.frame.behind) seekThrottle.onArrival();
  if (message.run === first?.run && (message.type === 'frame' || message.type === 'panic')) {
    const isLoading = message.type === 'frame' && message.frame.behind && !hasRunLoaded();
    if (isLoading !== useStore.getState().isLoading) useStore.setState({ isLoading });
  }
  if (message.run === first?.run || message.run === 0) receiveMessage(front, message, first?.opening);
  else if (message.run === second?.run) receiveMessage(beside, message, second.opening);
  const hasLoaded = message.type === 'frame' && !message.frame.behind && !first?.opening.postponed;
  if (message.run !== first?.run || !(hasLoaded || message.type === 'panic')) return;
  runLoading.run = first.run;
  for (const resolve of runLoading.waiting.splice(0)) resolve();
}

/**
 * The number of the last run that reached its starting instant, and the callbacks that wait for the next one.
 */
const runLoading = { run: 0, waiting: [] as (() => void)[] };

/** Whether the open run has been computed up to the instant at which it was opened. Also true if none is open. */
export const hasRunLoaded = (): boolean => !session.front || session.front.run === runLoading.run;

/** Resolves when the open run has been computed up to its starting instant, or its engine has thrown. */
export const whenRunLoaded = (): Promise<void> =>
  hasRunLoaded() ? Promise.resolve() : new Promise((resolve) => void runLoading.waiting.push(resolve));

/**
 * Opens a run in place of the current one, and returns null. If its config or seed is invalid, returns the
 * error and keeps the current run.
 */
export function openNewRun(opening: Opening): ConfigError | null {
  const isSameScenario = session.front ? opening.preset === session.front.opening.preset : isReload();
  return openAndCloseTools(opening, isSameScenario ? ['compare'] : tools);
}

const closeListeners = new Set<() => void>();

/** Calls `listener` each time that another run is about to replace the open one. Returns a function that stops that. */
export function beforeRunCloses(listener: () => void): () => void {
  closeListeners.add(listener);
  return () => void closeListeners.delete(listener);
}

export const isReload = (): boolean =>
  performance.getEntriesByType('navigation').some((entry) => 'type' in entry && entry.type === 'reload');

/**
 * Opens a run like `openNewRun`, and `other` beside it. If one of `toolsToClose` is open, it is closed, because
 * it was about the previous run.
 */
function openAndCloseTools(
  opening: Opening,
  toolsToClose: readonly Tool[],
  other?: Opening | null,
): ConfigError | null {
  const config = validateOpening(opening);
  if (isConfigError(config)) return config;
  for (const listener of closeListeners) listener();
  session.beside = null;
  session.front = { run: ++session.runs, opening };
  cancelQueriesExcept([session.front.run]);
  if (other) showComparison(null, front);
  else showOneRun(null);
  const { playing, speed, director: on, settings } = useStore.getState();
  const home = config.lab && defaultPanelOf(opening) === 'story' ? 'terminal' : defaultPanelOf(opening);
  const switchesPanel = home !== 'story' || ['lesson', ...toolsToClose].includes(openPanelOf(settings));
  useStore.setState({
    ...emptyRun,
    ...(switchesPanel && { settings: { ...settings, panels: withPanel(settings, home) } }),
    run: null,
    opened: { world: opening, other: null },
    actedAt: opening.actedAt ?? 0,
    problem: null,
    shared: null,
  });
  const { seed, timeline, from, resumeAt = from, branches, isScheduled, served } = opening;
  seekThrottle.reset();
  sendToRun({
    type: 'open',
    scriptEnd: opening.lesson || timeline.length === 0 ? 0 : scriptEndOf(opening.preset),
    config,
    seed,
    timeline,
    from: resumeAt,
    ...(branches && { branches }),
    ...(isScheduled && { isScheduled }),
    ...(served && { servedUntil: 0 }),
  });
  if (!opening.lesson) followForLesson(null);
  sendFollowedKey(session.front);
  resendDataRequest(front);
  sendToRun({ type: 'speed', speed });
  sendToRun({ type: 'director', on });
  sendToRun({ type: served ? 'goLive' : playing ? 'play' : 'pause' });
  served?.begin();
  if (other) openBeside(other);
  return null;
}

/** Opens a run, or two that are compared, and sets whether they play and how fast. */
export function openWithPlayback(
  playback: Pick<State, 'playing' | 'speed' | 'director'>,
  opening: Opening,
  other?: Opening | null,
): void {
  useStore.setState(playback);
  if (other) openAndCloseTools(opening, [], other);
  else openNewRun(opening);
}

/**
 * Parses an opening's config and checks its seed. Returns the config, or the error, which is also shown on
 * the page. It does not check lines of redis.conf: see worldCheck.ts.
 */
export function validateOpening({ config, seed }: Pick<Opening, 'config' | 'seed'>): Config | ConfigError {
  const result = checkSeed(seed) ?? parseConfig(withDebugEnabled(config));
  if (isConfigError(result)) useStore.setState({ problem: { kind: 'config', error: result } });
  return result;
}

/**
 * Returns the config with DEBUG enabled by default, so that people can try DEBUG SLEEP and SEGFAULT. A real
 * server forbids them by default.
 */
function withDebugEnabled(config: unknown): Readonly<Record<string, unknown>> {
  // Drop `atStart`: a world that is made from a running one begins with its current values.
  const { atStart: _, ...given } = config as Readonly<Record<string, unknown>>;
  const parameters = given['parameters'] as object | undefined;
  return { ...given, parameters: { 'enable-debug-command': 'local', ...parameters } };
}

/**
 * Returns the Redis version for the next world: the current one, or the person's earlier choice if a scenario
 * prescribed the current one.
 */
export function nextVersion(): Version | undefined {
  const state = useStore.getState();
  const current = chosenVersion(state) ?? state.run?.config.version;
  const isPrescribed = current === presetNamed(state.run?.preset ?? '')?.config.version;
  return isPrescribed ? (state.userVersion ?? current) : current;
}

/**
 * Opens a preset by name, on the current Redis version unless the preset has its own. Returns false if there
 * is no such preset.
 */
export function openPreset(name: string): boolean {
  const preset = presetNamed(name);
  if (!preset) return false;
  resumeAfterLesson();
  const userVersion = nextVersion();
  useStore.setState({ userVersion });
  openNewRun({ ...versioned(withKeyNames(preset), preset.config.version ?? userVersion), preset: name });
  return true;
}

export function openConfig(config: unknown, seed: number): ConfigError | null {
  resumeAfterLesson();
  return openNewRun({ config, seed, timeline: [], from: 0, preset: null });
}

/** Turns playing back on when a lesson is left. Lesson steps are paused, but the next world should play. */
function resumeAfterLesson(): void {
  if (useStore.getState().opened?.world.lesson) useStore.setState({ playing: true });
}

/** Restarts the current world with the same seed, as it was opened. */
export const restartRun = (): void => restartAs((opening) => opening);

/**
 * Returns an opening for a fresh start: without the link to `hashslot serve`, and without what a person did
 * (branches, and actions repeated from another world).
 */
export const freshOpening = ({
  branches: _,
  actedAt: _actedAt,
  resumeAt: _resumeAt,
  isReopened: _reopened,
  served: _served,
  isStandIn: _standIn,
  repeated,
  ...opening
}: Opening): Opening =>
  repeated
    ? { ...opening, timeline: opening.timeline.filter((timed) => !repeated.includes(timed)) }
    : opening;

/**
 * Restarts the current world with a random seed. The lesson and marks are dropped, because they describe the
 * old seed.
 */
export function restartWithNewSeed(): void {
  const seed = Math.floor(Math.random() * (MAX_SEED + 1));
  restartAs(({ lesson: _, marks: _marks, ...opening }) => ({ ...opening, seed }));
}

/**
 * Reopens the current world and seed with another Redis version for every server and sentinel. A world that
 * it is compared with stays open. If `check` finds an error in the new world, the current one is kept.
 */
export function reopenOnVersion(
  version: Version,
  check: (world: Opening) => ConfigError | null,
): ConfigError | null {
  const current = currentOpening();
  if (!current) return null;
  const { lesson: _, marks: _marks, ...opening } = current;
  resumeAfterLesson();
  const world = convertOpeningToVersion(opening, version, clusterIn(front));
  const entry = auditHistoryEntries.get(opening.timeline);
  if (entry) auditHistoryEntries.set(world.timeline, entry); // it is still a run of that pasted cluster
  const other = comparedBranch() === null ? session.beside?.opening : null;
  return check(world) ?? openAndCloseTools(world, [], other && { ...freshOpening(other), from: world.from });
}

/**
 * Returns what reopens the current run from its start, without a person's actions. Null if no run is open.
 */
export const currentOpening = (): Opening | null => session.front && freshOpening(session.front.opening);

function restartAs(change: (opening: Opening) => Opening): void {
  const { front: first, beside: second } = session;
  if (!first) return;
  const other = second && comparedBranch() === null ? change(freshOpening(second.opening)) : null;
  useStore.setState({ playing: true });
  openAndCloseTools(change(freshOpening(first.opening)), [], other);
}

export function openBeside(opening: Opening): void {
  const config = validateOpening(opening);
  if (isConfigError(config) || !session.front) {
    if (!session.beside) showOneRun();
    return;
  }
  session.beside = { run: ++session.runs, opening };
  beside.state.setState({ ...emptyRun, run: null, problem: null });
  if (openPanelOf(useStore.getState().settings) === 'compare') showDefaultPanel();
  showComparison();
  useStore.setState({ opened: { world: session.front.opening, other: opening } });
  const { seed, timeline, from, branches } = opening;
  sendToRun(
    { type: 'open', config, seed, timeline, from, ...(branches && { branches }), beside: session.front.run },
    session.beside,
  );
  sendFollowedKey(session.beside);
  resendDataRequest(beside);
}
