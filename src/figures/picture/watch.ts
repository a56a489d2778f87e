// Looks at a run as a paused page does, without a page: the same host sends the same frames. Boundary: no language and no drawing.
import type { Action, Config, TimedAction } from '../../engine/index.ts';
import { isSentinel, isServer } from '../../story/state/servers.ts';
import type { StageInput } from '../../scene/diagram/input.ts';
import {
  failoverRedirectAt,
  runMetricsOf,
  firstBriefNoteNumber,
  firstRecentNoteNumber,
} from '../../story/state/facts.ts';
import type { RunFacts } from '../../story/state/facts.ts';
import type { DataSubscription } from '../../story/state/run.ts';
import type { KeyView } from '../../worker/key/keyView.ts';
import type { Frame } from '../../worker/protocol.ts';
import { formatClients, formatExchanges } from '../../worker/messages/formatRequest.ts';
import type { Message, Work } from './work.ts';

/** The run to draw. A shared run fits this type, and so does the triple of a transcript. */
export interface WatchedRun {
  readonly config: Config;
  readonly seed: number;
  readonly timeline: readonly TimedAction[];
  /** The scenario whose script the timeline begins with. Those actions are not the user's. */
  readonly presetName?: string;
  readonly view?: { readonly setUp?: readonly number[] };
}

/** The state of a run that is paused at an instant, with everything that is needed to draw it. */
export interface Moment extends Pick<
  StageInput,
  'at' | 'nodes' | 'metrics' | 'data' | 'flights' | 'requests' | 'exchanges' | 'clientDetails'
> {
  readonly facts: RunFacts;
  readonly keyView: KeyView | null;
  readonly hash: string | null;
  /** Whether the servers are still reacting to the last change. */
  readonly isWaiting: boolean;
}

export interface Watcher {
  /** Jumps to an instant, and returns its state. `timeline` replaces the run's own from now on. */
  momentAt(at: number, timeline?: readonly TimedAction[]): Work<Moment>;
  /** Returns the last moment's `data` again, with the optional data that a view wants. */
  dataWith(wanted: DataSubscription): Work<Moment['data']>;
  /**
   * Starts playing from `from` to `until` (µs) at the director's speed, and returns the first frame. Each
   * later step of the work gets the next frame.
   */
  play(from: number, until: number): Work<Frame>;
  /** Takes the actions, plays on as one press of a presentation clicker does, and returns the moment of the pause. */
  pressClicker(actions: readonly Action[]): Work<Moment>;
}

const JUMP_TICK_MS = 100;

/**
 * Creates a watcher, which reads a run's state at any instant. `follow` is a key, as bytes. Each piece of
 * work needs its own.
 */
export function watch(run: WatchedRun, follow: string | null): Watcher {
  const { seed, timeline } = run;
  let { config } = run;
  const opening: Message[] = [
    { type: 'open', config, seed, timeline, from: 0 },
    { type: 'follow', key: follow },
  ];
  /**
   * Sends messages, and ticks until the jump has ended. That last frame is complete, except for the
   * configuration, which changes in the lab and is not sent again.
   */
  function* jump(...messages: Message[]): Work<Frame> {
    let waiting = [...opening.splice(0), ...messages];
    for (;;) {
      const frame = yield { messages: waiting, elapsed: JUMP_TICK_MS };
      config = frame.config ?? config;
      if (!frame.behind) return frame;
      waiting = [];
    }
  }
  return {
    *momentAt(at, other) {
      const goal: Message = other
        ? { type: 'replaceTimeline', timeline: other, at, until: null }
        : { type: 'seek', at };
      return momentOf(yield* jump(goal, { type: 'pause' }), { ...run, config });
    },
    *dataWith(wanted) {
      return (yield* jump({ type: 'subscribe', wanted })).data;
    },
    play: (at, until) => jump({ type: 'replaceTimeline', timeline, at, until }),
    *pressClicker(actions) {
      let frame = yield* jump(...actions.map((action) => ({ type: 'act', action }) as const), {
        type: 'skip',
      });
      if (frame.playing) frame = yield* jump({ type: 'skip' }); // a second press plays at top speed
      while (frame.playing) frame = yield* jump();
      return { ...(yield* this.momentAt(frame.at)), isWaiting: frame.isWaiting === true };
    },
  };
}

function momentOf(frame: Frame, { config, seed, view, presetName: preset }: WatchedRun): Moment {
  const { at, notes, metrics, data, flights, requests, hash } = frame;
  const nodes = frame.nodes.toSorted((a, b) => a.index - b.index);
  const facts: RunFacts = {
    run: {
      number: 1,
      preset: preset ?? null,
      config,
      seed,
      processes: frame.processes ?? [],
      setUp: view?.setUp,
    },
    nodes: nodes.filter(isServer),
    sentinels: nodes.filter(isSentinel),
    ring: frame.ring ?? [],
    outlook: frame.outlook ?? [],
    cuts: frame.cuts ?? [],
    notes,
    ...runMetricsOf(frame.totals, frame.clients),
    justFrom: firstBriefNoteNumber(notes, at),
    recentFrom: firstRecentNoteNumber(notes, at),
    failoverRedirect: failoverRedirectAt(notes, at, config),
  };
  const exchanges = formatExchanges(frame.exchanges, view?.setUp);
  return {
    at,
    facts,
    nodes,
    metrics,
    data,
    flights,
    requests,
    exchanges,
    clientDetails: formatClients(frame.clientDetails),
    hash,
    isWaiting: frame.isWaiting === true,
    keyView: frame.keyView ?? null,
  };
}
