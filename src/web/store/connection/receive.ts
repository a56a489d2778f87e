// Turns the worker's messages into state. Events go to the store; what changes with every frame goes to the
// stage and to the throttled `live` store.
import type { Note } from '../../../engine/record.ts';
import type { NodeView } from '../../../engine/survey/view.ts';
import type { Frame, FromWorker } from '../../../worker/protocol.ts';
import { formatClients, formatExchanges } from '../../../worker/messages/formatRequest.ts';
import { MAX_NOTES } from '../state.ts';
import type { LiveValues, RunInfo, State } from '../state.ts';
import { beside, emptyRun, front } from '../stores.ts';
import type { RunStores } from '../stores.ts';
import { isComparing } from '../runs/openRuns.ts';

/** The throttle interval for text that changes all the time, such as the clock, in real milliseconds. */
const LIVE_EVERY_MS = 200;
const liveUpdatedAt = new WeakMap<RunStores, number>();

export function receiveMessage(
  stores: RunStores,
  message: FromWorker,
  { preset = null, setUp, scripted }: Partial<Pick<RunInfo, 'preset' | 'setUp' | 'scripted'>> = {},
): void {
  const { state: store } = stores;
  switch (message.type) {
    case 'opened': {
      const { run: number, config, seed, processes } = message;
      const { verdict } = store.getState(); // set after this run was asked for
      store.setState({
        ...emptyRun,
        verdict,
        run: {
          number,
          preset,
          ...(setUp && { setUp }),
          ...(scripted && { scripted }),
          config,
          seed,
          processes,
        },
      });
      return;
    }
    case 'frame':
      return receiveFrame(stores, message.frame, message.run);
    case 'refused':
      if (message.error === 'cancelled' || message.error === 'noRun') return; // the user knows why
      store.setState({ problem: { kind: 'action', error: message.error } });
      return;
    case 'panic':
      store.setState({ problem: { kind: 'panic', report: message.report }, playing: false });
      return;
    case 'ready':
    case 'acted':
    case 'loading':
    case 'stalled':
    case 'preloaded':
    case 'forServers':
    case 'hash':
    case 'scripting':
    case 'scripted':
    case 'printed':
    case 'studied':
    case 'compared':
    case 'ordersCounted':
    case 'charted':
    case 'traced':
    case 'answer':
      return;
  }
}

function receiveFrame(stores: RunStores, frame: Frame, run: number): void {
  const { state: store, frames } = stores;
  const changed = changedFields(frame, store.getState());
  if (Object.keys(changed).length > 0) store.setState(changed);
  const state = store.getState();
  const { at, end, speed, totals, clients, expiry } = frame;
  if (stores === front && isComparing()) updateIsInStep(frame);
  updateLiveStore(stores, frame);
  const { nodes, ring, playing, selection, highlight, settings } = state;
  stores.show({
    run,
    at,
    end,
    speed,
    totals,
    clients,
    expiry,
    hash: frame.hash,
    seekTarget: frame.seekTarget,
    reset: frame.reset,
    fresh: frame.notes,
    exchanges: formatExchanges(frame.exchanges, state.run?.setUp),
    clientDetails: formatClients(frame.clientDetails),
    metrics: frame.metrics,
    data: frame.data ?? frames.current()?.data ?? null,
    flights: frame.flights,
    requests: frame.requests,
    processes: frame.processes ?? frames.current()?.processes ?? [],
    nodes,
    ring,
    playing,
    selection,
    highlight,
    settings,
  });
}

/** Records whether the compared run, whose frame arrives first, has caught up with this frame of the main run. */
function updateIsInStep({ at, behind }: Frame): void {
  const { run, isInStep: wasInStep } = beside.state.getState();
  const other = beside.frames.current();
  const isInStep = other !== null && other.run === run?.number && (!behind || other.at === at);
  if (isInStep === wasInStep) return;
  liveUpdatedAt.delete(front); // the figures that appear now must not be throttled ones
  beside.state.setState({ isInStep });
}

const liveOf = ({ at, end, speed, totals, clients, expiry }: LiveValues): LiveValues => ({
  at,
  end,
  speed,
  totals,
  clients,
  expiry,
});

/**
 * Whether a frame changes the counts of lost, at-risk or evicted data. The stage draws them at once, so the
 * counters must not be throttled.
 */
function haveDrawnCountsChanged({ live }: RunStores, { totals }: Frame): boolean {
  const shown = live.getState().totals;
  return (['writesAtRisk', 'writesLost', 'keysLost', 'keysEvicted', 'missRatio'] as const).some(
    (count) => shown[count] !== totals[count],
  );
}

/**
 * Updates the `live` store, at most every LIVE_EVERY_MS unless the frame is urgent. Two compared runs must
 * show values of the same instant, so the second run's frame, which arrives first, waits for the main run's.
 */
function updateLiveStore(stores: RunStores, frame: Frame): void {
  const now = performance.now();
  // When service returns, the headline states the cost, so the totals must be those of the same frame.
  const isUrgent = frame.reset || frame.ring || !frame.playing || haveDrawnCountsChanged(stores, frame);
  const isDue = stores !== beside && now - (liveUpdatedAt.get(stores) ?? -Infinity) >= LIVE_EVERY_MS;
  if (!isUrgent && !isDue) return;
  liveUpdatedAt.set(stores, now);
  stores.live.setState(liveOf(frame));
  if (stores === beside) liveUpdatedAt.delete(front);
  const other = stores === front ? beside.frames.current() : null;
  if (other?.at === frame.at) beside.live.setState(liveOf(other));
}

/** Returns only the state fields that a frame changes, so that no subscriber is notified needlessly. */
function changedFields(frame: Frame, state: State): Partial<State> {
  const changed: { -readonly [K in keyof State]?: State[K] } = {};
  if (frame.reset || frame.notes.length > 0)
    changed.notes = appendNotes(frame.reset ? [] : state.notes, frame.notes);
  if (frame.reset || frame.nodes.length > 0)
    changed.nodes = mergeNodes(frame.reset ? [] : state.nodes, frame.nodes);
  if (frame.config?.deployment === 'cluster')
    // A Sentinel deployment that became a cluster has no sentinels any more.
    changed.nodes = (changed.nodes ?? state.nodes).filter(({ role }) => role !== 'sentinel');
  if (frame.ring) changed.ring = frame.ring;
  if (frame.outlook) changed.outlook = frame.outlook;
  if (frame.cuts) changed.cuts = frame.cuts;
  if (frame.strip) changed.strip = frame.strip;
  if (frame.branches) changed.branches = frame.branches;
  if (frame.undo !== undefined) changed.branches = { ...state.branches, undo: frame.undo };
  if (frame.processes && state.run) changed.run = { ...state.run, processes: frame.processes };
  if (frame.config && state.run) changed.run = { ...(changed.run ?? state.run), config: frame.config };
  const { keyView = null } = frame;
  if (JSON.stringify(keyView) !== JSON.stringify(state.keyView)) changed.keyView = keyView;
  if (frame.playing !== state.playing) changed.playing = frame.playing;
  const { isLive = false, isWaiting = false } = frame;
  if (isWaiting !== state.isWaiting) changed.isWaiting = isWaiting;
  if (isLive !== state.isLive) changed.isLive = isLive;
  const isJumping = frame.behind && (!frame.playing || state.isJumping); // Play does not end a jump
  if (isJumping !== state.isJumping) changed.isJumping = isJumping;
  if (frame.director !== state.director) changed.director = frame.director;
  if (frame.coming !== state.coming) changed.coming = frame.coming;
  return changed;
}

const appendNotes = (notes: readonly Note[], fresh: readonly Note[]): readonly Note[] =>
  [...notes, ...fresh].slice(-MAX_NOTES);

function mergeNodes(nodes: readonly NodeView[], changed: readonly NodeView[]): readonly NodeView[] {
  const byIndex = new Map(nodes.map((node) => [node.index, node]));
  for (const node of changed) byIndex.set(node.index, node);
  return [...byIndex.values()].sort((a, b) => a.index - b.index);
}
