// Messages from the run become state: what happened goes to the store, what moves goes to the stage and the clock.
import type { Note } from '../../engine/record';
import type { NodeView } from '../../engine/survey/view';
import type { Frame, FromWorker } from '../../worker/protocol';
import { shownClients, shownExchanges } from '../../worker/messages/wording';
import { reportOf } from './report';
import { MAX_NOTES } from './state';
import type { Live, State } from './state';
import { beside, emptyRun, front } from './stores';
import type { RunStores } from './stores';

/** Text that moves all the time is renewed this often (wall milliseconds). */
const LIVE_EVERY_MS = 200;
const shownAt = new WeakMap<RunStores, number>();

export function receive(
  stores: RunStores,
  message: FromWorker,
  preset: string | null,
  setUp?: readonly number[],
): void {
  const { state: store } = stores;
  switch (message.type) {
    case 'opened': {
      const { run: number, config, seed, processes } = message;
      const { verdict } = store.getState(); // set after this run was asked for
      store.setState({
        ...emptyRun,
        verdict,
        run: { number, preset, ...(setUp && { setUp }), config, seed, processes },
      });
      return;
    }
    case 'frame':
      return receiveFrame(stores, message.frame, message.run);
    case 'refused':
      store.setState({ problem: { kind: 'action', error: message.error } });
      return;
    case 'panic':
      store.setState({ problem: { kind: 'panic', report: reportOf(message) }, playing: false });
      return;
    case 'ready':
    case 'forServers':
    case 'hash':
    case 'scripting':
    case 'scripted':
    case 'printed':
    case 'studied':
    case 'charted':
    case 'traced':
    case 'seen':
      return;
  }
}

function receiveFrame(stores: RunStores, frame: Frame, run: number): void {
  const { state: store, frames } = stores;
  const changed = changes(frame, store.getState());
  if (Object.keys(changed).length > 0) store.setState(changed);
  const state = store.getState();
  const { at, end, speed, totals, clients } = frame;
  renewLive(stores, frame);
  const { nodes, ring, outlook, holding, playing, selection, highlight, settings } = state;
  stores.show({
    run,
    at,
    end,
    speed,
    totals,
    clients,
    hash: frame.hash,
    reset: frame.reset,
    fresh: frame.notes,
    exchanges: shownExchanges(frame.exchanges, state.run?.setUp),
    clientDetails: shownClients(frame.clientDetails),
    metrics: frame.metrics,
    data: frame.data ?? frames.current()?.data ?? null,
    flights: frame.flights,
    requests: frame.requests,
    processes: frame.processes ?? frames.current()?.processes ?? [],
    nodes,
    ring,
    outlook,
    holding,
    playing,
    selection,
    highlight,
    settings,
  });
}

const liveOf = ({ at, end, speed, totals, clients }: Live): Live => ({ at, end, speed, totals, clients });

/** The stage draws piles at once, so the counters of the same writes must not wait. */
function havePilesChanged({ live }: RunStores, { totals }: Frame): boolean {
  const shown = live.getState().totals;
  return (['writesAtRisk', 'writesLost', 'keysLost'] as const).some(
    (count) => shown[count] !== totals[count],
  );
}

/** Two runs show the figures of the same instant. The frame of the run beside comes first, and waits for the other. */
function renewLive(stores: RunStores, frame: Frame): void {
  const now = performance.now();
  // When service returns, the headline states the cost, so the totals must be those of the same frame.
  const isUrgent = frame.reset || frame.ring || !frame.playing || havePilesChanged(stores, frame);
  const isDue = stores !== beside && now - (shownAt.get(stores) ?? -Infinity) >= LIVE_EVERY_MS;
  if (!isUrgent && !isDue) return;
  shownAt.set(stores, now);
  stores.live.setState(liveOf(frame));
  if (stores === beside) shownAt.delete(front);
  const other = stores === front ? beside.frames.current() : null;
  if (other?.at === frame.at) beside.live.setState(liveOf(other));
}

/** Only the fields that differ, so that no reader of the store is woken for nothing. */
function changes(frame: Frame, state: State): Partial<State> {
  const changed: { -readonly [K in keyof State]?: State[K] } = {};
  if (frame.reset || frame.notes.length > 0)
    changed.notes = appended(frame.reset ? [] : state.notes, frame.notes);
  if (frame.reset || frame.nodes.length > 0)
    changed.nodes = merged(frame.reset ? [] : state.nodes, frame.nodes);
  if (frame.config?.deployment === 'cluster')
    // its sentinels have left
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
  if (frame.holding !== state.holding) changed.holding = frame.holding;
  if (frame.coming !== state.coming) changed.coming = frame.coming;
  return changed;
}

const appended = (notes: readonly Note[], fresh: readonly Note[]): readonly Note[] =>
  [...notes, ...fresh].slice(-MAX_NOTES);

function merged(nodes: readonly NodeView[], changed: readonly NodeView[]): readonly NodeView[] {
  const byIndex = new Map(nodes.map((node) => [node.index, node]));
  for (const node of changed) byIndex.set(node.index, node);
  return [...byIndex.values()].sort((a, b) => a.index - b.index);
}
