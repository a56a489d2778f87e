// Follows the run of `hashslot serve`: reads its HTTP stream into the engine, and posts a person's actions to
// the servers.
// Boundary: lazily loaded. An action shows only when it comes back in the stream; worker/servedRun.ts replays
// it.
import type { ActionRefusal } from '../../../engine/actions/refusals.ts';
import type { Action } from '../../../engine/record.ts';
import { LAZY_MODULES_META } from '../../../runs/urls/siteFiles.ts';
import { LIVE } from '../../../runs/timeline/feed.ts';
import type { FeedLine } from '../../../runs/timeline/feed.ts';
import { actionToJson } from '../../../runs/transcript/actionJson.ts';
import { metaContent } from '../../offline/register.ts';
import { initialServedConnection, useServedConnection } from './servedState.ts';
import type { ServedConnection } from './servedState.ts';
import { MAX_PICTURE_LAG_US, sendToRun, session } from '../connection/session.ts';
import type { Opening, ServedRun } from '../connection/session.ts';
import { frames, useStore } from '../stores.ts';

/** The served run that this tab followed last. Once the servers have stopped, this is its only copy. */
const lastServed: { opening: Opening | null; over: ServedConnection['over'] } = { opening: null, over: null };

/**
 * The number of actions still to be replayed at which reading the stream pauses. This backpressure keeps a
 * paused or hidden tab from taking more from the servers.
 */
const MAX_UNREPLAYED_ACTIONS = 20_000;
const WAIT_MS = 50;

async function* readJsonLines(body: ReadableStream<Uint8Array>): AsyncGenerator<FeedLine, undefined> {
  const reader = body.getReader();
  const decoder = new TextDecoder();
  let partialLine = '';
  try {
    for (let read = await reader.read(); !read.done; read = await reader.read()) {
      const [first = '', ...others] = decoder.decode(read.value, { stream: true }).split('\n');
      const lines = [partialLine + first, ...others];
      partialLine = lines.pop() ?? '';
      for (const line of lines) yield JSON.parse(line) as FeedLine;
    }
  } catch {
    // The servers were killed, or the response is not the stream. Either way, the stream ends here.
  } finally {
    reader.cancel().catch(() => null);
  }
}

/**
 * Preloads all lazy modules without running them, because they can no longer be fetched once the servers
 * stop.
 */
function preloadLazyModules(): void {
  if (document.querySelector('link[rel="modulepreload"]')) return;
  for (const href of metaContent(LAZY_MODULES_META)?.split(' ') ?? [])
    document.head.append(Object.assign(document.createElement('link'), { rel: 'modulepreload', href }));
}

/**
 * Returns an opening that replays the last served run as far as this tab read it, or null if there was none.
 */
function lastServedOpening(over: ServedConnection['over']): Opening | null {
  const { opening } = lastServed;
  useServedConnection.setState({ ...initialServedConnection, over: opening ? over : 'absent' });
  if (!opening?.served) return null;
  const { actions, until } = opening.served;
  function begin(): void {
    sendToRun({ type: 'grow', actions, until, isOver: true });
    sendToRun({ type: 'goLive' });
  }
  return { ...opening, served: { ...opening.served, now: until, isOver: true, begin } };
}

/**
 * Connects to the stream of `hashslot serve` and returns the opening for its run. If the servers are gone, it
 * returns the last run that was followed, or null. Reading starts once the run is open, and stops when
 * another run is opened.
 */
export async function servedOpening(): Promise<Opening | null> {
  if (lastServed.over === 'ended') return lastServedOpening('ended');
  const response = await fetch(LIVE).catch(() => null);
  const lines = response?.ok && response.body ? readJsonLines(response.body) : null;
  const world = (await lines?.next())?.value;
  if (!lines || world?.type !== 'world') return lastServedOpening('missed');
  useServedConnection.setState(initialServedConnection);
  preloadLazyModules();
  const served: ServedRun = {
    actions: [],
    until: 0,
    now: 0,
    isOver: false,
    act: createActionQueue(),
    begin: () => void followStream(lines, served),
  };
  // The page allows DEBUG unless a world says otherwise, and a copy must replay the same refusals.
  const parameters = { 'enable-debug-command': 'no', ...world.config.parameters };
  lastServed.opening = {
    config: { ...world.config, parameters },
    seed: world.seed,
    timeline: [],
    from: 0,
    preset: null,
    served,
  };
  return lastServed.opening;
}

/** Returns the latest frame if it belongs to the open run, or else null. */
function latestFrameOfOpenRun() {
  const latest = frames.current();
  return latest?.run === session.front?.run ? latest : null;
}

async function followStream(lines: AsyncIterable<FeedLine>, served: ServedRun): Promise<void> {
  const isOpen = (): boolean => session.front?.opening.served === served;
  const sendToWorker = (actions: ServedRun['actions']): void => {
    const { until, isOver } = served;
    if (isOpen()) session.pump?.send({ type: 'grow', run: session.front?.run ?? 0, actions, until, isOver });
  };
  let over: ServedConnection['over'] = 'ended';
  for await (const line of lines) {
    if (!isOpen()) return;
    if (line.type === 'tooLong') over = 'tooLong';
    if (line.type !== 'actions') continue;
    for (const timed of line.actions) served.actions.push(timed);
    served.until = Math.max(served.until, line.until);
    served.now = line.now;
    sendToWorker([...line.actions]);
    const isFull = (): boolean =>
      (served.actions.at(-MAX_UNREPLAYED_ACTIONS)?.at ?? 0) > (latestFrameOfOpenRun()?.end ?? 0);
    setBehind({ isBehind: isFull() || line.now - (latestFrameOfOpenRun()?.at ?? 0) > MAX_PICTURE_LAG_US });
    const receivedAt = performance.now();
    while (isFull() && isOpen()) {
      await new Promise((done) => setTimeout(done, WAIT_MS));
      served.now = line.now + Math.round((performance.now() - receivedAt) * 1000); // the servers do not wait
    }
  }
  served.isOver = true;
  sendToWorker([]);
  if (!isOpen()) return;
  lastServed.over = over;
  useServedConnection.setState({ over, isBehind: false });
}

function setBehind({ isBehind }: Pick<ServedConnection, 'isBehind'>): void {
  if (isBehind !== useServedConnection.getState().isBehind) useServedConnection.setState({ isBehind });
}

/**
 * Returns a function that posts actions to the servers one at a time, because an offer's actions and typed
 * lines must arrive in order. It records why an action was not sent.
 */
function createActionQueue(): ServedRun['act'] {
  let sent = Promise.resolve();
  return (action, isLive) => {
    const { over, isBehind } = useServedConnection.getState();
    const notSent = over ? 'over' : !isLive ? 'past' : isBehind ? 'behind' : null;
    useServedConnection.setState({
      notSent,
      repointed: !notSent && action.type === 'repoint' ? action.id : null,
    });
    if (!notSent)
      sent = sent
        .then(() => postAction(action))
        .catch(() => useServedConnection.setState({ notSent: 'over' }));
  };
}

async function postAction(action: Action): Promise<void> {
  const response = await fetch(`act?${LIVE}`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(actionToJson(action)),
  });
  const { refusal, error } = (await response.json()) as { refusal?: ActionRefusal | null; error?: string };
  if (refusal) useStore.setState({ problem: { kind: 'action', error: refusal } });
  else if (error)
    useStore.setState({
      problem: { kind: 'action', error: { why: 'outOfRange', about: action.type, allowed: error } },
    });
}
