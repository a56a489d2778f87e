// The handlers of cues: the requests that `seek()`, a <hashslot-link>, a clicker or a deck makes of a figure.
// Boundary: a handler throws if the author's value is wrong.
import { parseQuery } from '../../../runs/urls/query.ts';
import { parseSelectedName } from '../../../scene/figureMistakes.ts';
import { isMotionReduced } from '../../../web/ui/browser/reducedMotion.ts';
import { filterUserActions } from '../../../web/panels/time/actionText.ts';
import type { Cue } from '../player/messages.ts';
import { controls, frames, useStore } from '../../../web/store/index.ts';
import { pageAddress } from '../../../web/store/browserHistory.ts';
import { clickerHandlers } from '../../../web/store/figure/clickerHandlers.ts';
import { performLinkLines } from './command.ts';
import { showDeckStep } from './deckSteps.ts';
import { endGlide, startGlide } from './glide.ts';
import { keepAwakeDuring, cancelAutoplay } from './visibility.ts';

const openedMarks = () => controls.currentOpening()?.marks ?? [];

/** Returns the instant of a mark's name or of a time such as `2.5s`, in µs. Throws if it is neither. */
function parseInstant(moment: string): number {
  const { t, problems } = parseQuery(new URLSearchParams({ t: moment }).toString(), openedMarks());
  if (t === null) throw new Error(`expected ${problems[0]?.allowed}, not ${moment}`);
  return t;
}

/** Resolves when the seek to `at` that was just requested has finished, or a later seek has. */
const waitForSeek = (at: number): Promise<void> =>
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
  return keepAwakeDuring(waitForSeek(at));
}

/**
 * Plays from the previous mark to `moment`, which is a mark or a time. It jumps instead under reduced motion,
 * and when going back without `playsBackwards`. Marks refer to the author's run, so the reader's actions are
 * dropped.
 */
async function playToMoment(moment: string, playsBackwards: boolean): Promise<void> {
  const to = parseInstant(moment);
  const opening = controls.currentOpening();
  const now = frames.current()?.at ?? 0;
  if (!opening) return;
  const { branches, strip, settings } = useStore.getState();
  const hasActed = filterUserActions(branches, strip.actions).length > 0;
  cancelAutoplay();
  if (hasActed) controls.replaceTimeline(opening);
  const before = openedMarks().findLast(({ at }) => at < to)?.at ?? opening.from;
  if (before < to && (playsBackwards || now < to) && !isMotionReduced(settings.motion))
    return startGlide(!hasActed && now > before && now < to ? now : before, to);
  const arrived = seek(to);
  controls.pause();
  await arrived;
}

/** Performs transcript lines, separated by `;`, one after another while the run plays. */
async function performLines(lines: string): Promise<void> {
  cancelAutoplay();
  endGlide();
  await keepAwakeDuring(performLinkLines(lines.split(';').filter((each) => each.trim() !== '')));
}

/** Selects the process with this name. An empty name restores the selection that the author has set. */
function highlightProcess(name: string): void {
  const { run } = useStore.getState();
  const chosen = name || new URLSearchParams(pageAddress().search).get('selected');
  controls.select(run && chosen ? parseSelectedName(chosen, run.config) : null);
}

export const cueHandlers: Readonly<Record<Cue, (value: string) => Promise<void>>> = {
  seek: async (moment) => seek(parseInstant(moment)),
  go: (moment) => playToMoment(moment, true),
  step: (moment) => playToMoment(moment, false),
  act: performLines,
  beat: async (direction) => clickerHandlers.getState()[direction === 'back' ? 'back' : 'next']?.(),
  deck: (step) => showDeckStep(step, seek),
  point: async (name) => highlightProcess(name),
};
