// The handlers of cues: the requests that `seek()`, a <hashslot-link> or a clicker's key makes of a figure.
// Boundary: a handler throws if the author's value is wrong.
import { parseQuery } from '../../runs/share/query';
import { selectedIn } from '../../scene/figureMistakes';
import { isReduced } from '../panels/scene/Stage';
import { ownActions } from '../panels/time/actionText';
import type { Cue } from '../player/messages';
import { controls, frames, useStore } from '../store';
import { beats } from '../store/beats';
import { actForReader, actionOf } from './command';
import { endGlide, startGlide } from './glide';
import { awake, stopWaiting } from './seen';

const marks = () => controls.opened()?.marks ?? [];

/** Returns the instant of a mark's name or of a time such as `2.5s`, in µs. Throws if it is neither. */
function instantOf(moment: string): number {
  const { t, problems } = parseQuery(new URLSearchParams({ t: moment }).toString(), marks());
  if (t === null) throw new Error(`expected ${problems[0]?.allowed}, not ${moment}`);
  return t;
}

/** Resolves when the seek to `at` that was just requested has finished, or a later seek has. */
const arrival = (at: number): Promise<void> =>
  new Promise((resolve) => {
    const before = frames.current();
    let hasStarted = false;
    const stop = frames.subscribe((latest) => {
      hasStarted ||= latest !== before && latest.reset;
      const isStill = !latest.playing && !useStore.getState().isJumping;
      if (!hasStarted || controls.isSeeking() || (latest.at < at && !isStill)) return;
      stop();
      resolve();
    });
  });

function seek(at: number): Promise<void> {
  endGlide();
  controls.seek(at);
  return awake(arrival(at));
}

/**
 * Plays from the previous mark to `moment`, which is a mark or a time. It jumps instead under reduced motion,
 * and when going back without `playsBackwards`. Marks refer to the author's run, so the reader's actions are
 * dropped.
 */
async function go(moment: string, playsBackwards: boolean): Promise<void> {
  const to = instantOf(moment);
  const opening = controls.opened();
  const now = frames.current()?.at ?? 0;
  if (!opening) return;
  const { branches, strip, settings } = useStore.getState();
  const hasActed = ownActions(branches, strip.actions).length > 0;
  stopWaiting();
  if (hasActed) controls.replaceTimeline(opening);
  const before = marks().findLast(({ at }) => at < to)?.at ?? opening.from;
  if (before < to && (playsBackwards || now < to) && !isReduced(settings.motion))
    return startGlide(!hasActed && now > before && now < to ? now : before, to);
  const arrived = seek(to);
  controls.pause();
  await arrived;
}

/** Performs transcript lines, separated by `;`, one after another while the run plays. */
async function act(lines: string): Promise<void> {
  stopWaiting();
  endGlide();
  for (const line of lines.split(';').filter((each) => each.trim() !== '')) {
    const done = actForReader(actionOf(line));
    controls.play();
    await awake(done);
  }
}

/** Selects the process with this name. An empty name restores the selection that the author has set. */
function point(name: string): void {
  const { run } = useStore.getState();
  const chosen = name || new URLSearchParams(location.search).get('selected');
  controls.select(run && chosen ? selectedIn(chosen, run.config) : null);
}

export const cues: Readonly<Record<Cue, (value: string) => Promise<void>>> = {
  seek: async (moment) => seek(instantOf(moment)),
  go: (moment) => go(moment, true),
  step: (moment) => go(moment, false),
  act,
  beat: async (direction) => beats.getState()[direction === 'back' ? 'back' : 'next']?.(),
  point: async (name) => point(name),
};
