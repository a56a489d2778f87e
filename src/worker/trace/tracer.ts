// Answers trace queries for the sequence diagram. It replays the run while recording it, and continues that
// replay when a later instant is queried.
// Boundary: the answer depends only on the query. A new action in the recorded past restarts the recording.
import { create } from '../../engine/index.ts';
import type { Instant, Simulation } from '../../engine/index.ts';
import { followedKeys } from '../../runs/urls/followedKeys.ts';
import type { Triple } from '../../runs/transcript/index.ts';
import { startRecording } from './recording.ts';
import type { RecordingSession } from './recording.ts';
import { traceOf } from './trace.ts';
import type { Trace, TraceQuery } from './types.ts';

interface Replay extends RecordingSession {
  readonly simulation: Simulation;
  readonly world: string;
  readonly done: string[];
}

function startReplay({ config, seed }: Triple, keys: readonly string[], world: string): Replay {
  let simulation: Simulation | null = null;
  const listening = startRecording(() => simulation, keys);
  simulation = create(config, seed, { listener: listening.listener });
  listening.lookAtAll();
  return { ...listening, simulation, world, done: [] };
}

/**
 * Whether the replay can be continued for this triple: its actions so far match, and no new action lies in
 * its past.
 */
function canContinueReplay({ done, simulation }: Replay, { timeline, end }: Triple, goesOn = false): boolean {
  const next = timeline[done.length];
  const isKnown = (action: string, i: number): boolean => action === JSON.stringify(timeline[i]);
  return (goesOn || done.every(isKnown)) && (!next || next.at >= simulation.now || next.at > end);
}

/**
 * Advances the replay to `until`, and records the state changes of processes. Chaos and the end of a process
 * come without an input, so then all processes are checked after each event that may have caused one.
 */
function runUntil({ simulation, lookAtAll }: Replay, until: Instant): void {
  const { state } = simulation;
  const isAnyEnding = (): boolean =>
    state.processes.some(({ busyUntil, status }) => busyUntil === Infinity && status !== 'dead');
  for (let seen = state.notes, isEnding = isAnyEnding(); simulation.step(until); seen = state.notes) {
    if (state.notes === seen && !isEnding) continue;
    if (state.chaos !== null || isEnding) lookAtAll();
    isEnding = isAnyEnding();
  }
  simulation.runUntil(until);
}

export function createTracer(): (wanted: TraceQuery) => Trace {
  let lastReplay: Replay | null = null;
  let lastTimeline: Triple['timeline'] = [];
  return (asked) => {
    const { key, goesOn } = asked;
    const timeline = goesOn ? lastTimeline.concat(asked.triple.timeline) : asked.triple.timeline;
    const triple = { ...asked.triple, timeline };
    const keys = followedKeys(key, timeline);
    const world = JSON.stringify([triple.config, triple.seed, keys]);
    const replay =
      lastReplay?.world === world && canContinueReplay(lastReplay, triple, goesOn)
        ? lastReplay
        : startReplay(triple, keys, world);
    lastReplay = null; // if the engine throws, the query can be repeated from the start
    for (const timed of triple.timeline.slice(replay.done.length)) {
      if (timed.at > triple.end) break;
      runUntil(replay, timed.at);
      replay.simulation.act(timed.action);
      replay.lookAtAll();
      replay.done.push(JSON.stringify(timed));
    }
    if (triple.end >= replay.simulation.now) runUntil(replay, triple.end);
    [lastReplay, lastTimeline] = [replay, timeline];
    return traceOf(replay.recording, replay.simulation.state, { ...asked, triple });
  };
}
