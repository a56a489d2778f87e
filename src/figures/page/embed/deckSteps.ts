// Takes a figure to the step that a slide deck asks for. The steps are its marks. A figure without marks finds
// them one by one, as the instants at which a clicker's presses pause it.
// Boundary: player/revealDeck.ts asks. Clicker.tsx decides what a press does.
import { NEWS_US } from '../../../runs/timeline/results.ts';
import { parseQuery } from '../../../runs/urls/query.ts';
import { MAX_DECK_STEPS } from '../player/messages.ts';
import { controls, frames, useStore } from '../../../web/store/index.ts';
import { pageAddress } from '../../../web/store/browserHistory.ts';
import { clickerHandlers } from '../../../web/store/figure/clickerHandlers.ts';
import { isScripted } from './figureEnd.ts';
import { currentGlide, glideOrJump, jumpAndPause } from './glide.ts';
import { cancelAutoplay, keepAwakeDuring } from './visibility.ts';

interface Steps {
  /** The start of the run, and the instant of each known step, in µs. */
  readonly stops: number[];
  isComplete: boolean;
  /** The step that the deck asked for last. */
  wanted: number;
  /** Whether `findSteps` is playing the run, to find the instant of the next step. */
  isSearching: boolean;
}

/** The instant (µs) to which a clicker press at time 0 seeks before it acts. It does not count as a step. */
const FIRST_PRESS_US = 1000;

const stepsByRun = new WeakMap<object, Steps>();

const figureQuery = () => parseQuery(pageAddress().search, controls.currentOpening()?.marks);

function currentSteps(): Steps | null {
  const { opened } = useStore.getState();
  const opening = controls.currentOpening();
  if (!opened || !opening) return null;
  const known = stepsByRun.get(opened);
  if (known) return known;
  const { from, marks = [] } = opening;
  const { until } = figureQuery();
  const end = typeof until === 'number' ? until : Infinity;
  const marked = new Set(marks.flatMap(({ at }) => (at > from ? Math.min(at, end) : [])));
  const steps = { stops: [from, ...marked], isComplete: marked.size > 0, wanted: 0, isSearching: false };
  stepsByRun.set(opened, steps);
  return steps;
}

/** Returns the number of the figure's steps, or null until it has found the last one. */
export function stepCount(): number | null {
  const steps = currentSteps();
  return steps?.isComplete ? steps.stops.length - 1 : null;
}

/** Waits until the run is paused at `from` (µs) or later, and resolves with the instant of that pause. */
const waitForRest = (from: number): Promise<number> =>
  new Promise((resolve) => {
    const check = (): void => {
      const { restingAt } = clickerHandlers.getState();
      if (restingAt === null || restingAt < from || controls.isSeeking()) return;
      stop();
      resolve(restingAt);
    };
    const stop = clickerHandlers.subscribe(check);
    check();
  });

/**
 * Calls the clicker's `next` handler repeatedly, and adds the instant of each pause to `steps.stops`. It ends
 * when the wanted step or the last step is known.
 */
async function findSteps(steps: Steps): Promise<void> {
  const { stops } = steps;
  const last = stops.at(-1) ?? 0;
  if ((frames.current()?.at ?? 0) < last) jumpAndPause(last);
  let now = await waitForRest(last);
  while (steps === currentSteps()) {
    const { next } = clickerHandlers.getState();
    steps.isComplete = next === null || stops.length > MAX_DECK_STEPS;
    if (!next || steps.isComplete || steps.wanted < stops.length) return;
    next();
    if (steps.wanted > stops.length) controls.hurry();
    now = await waitForRest(Math.max(now, FIRST_PRESS_US) + 1);
    stops.push(now);
  }
}

/** Plays to the wanted step if it is the next one, and jumps to any other. */
function goToKnownStep({ stops, wanted }: Steps): void {
  const stop = stops[Math.min(wanted, stops.length - 1)] ?? 0;
  const now = frames.current()?.at ?? 0;
  const isThere = now === stop || now === stop + NEWS_US;
  // The action of the following press is at the same instant, and does not belong to this step.
  const isPressedThere = !isScripted() && useStore.getState().strip.actions.some(({ at }) => at === stop);
  const to = isPressedThere ? Math.max(0, stop - 1) : stop;
  if (isThere && !currentGlide() && !useStore.getState().playing && !controls.isSeeking()) return;
  if (to > now && stops.find((at) => at > now + 1) === stop) glideOrJump(now, to);
  else jumpAndPause(to);
}

async function goToStep(step: number): Promise<void> {
  const steps = currentSteps();
  if (!steps) return;
  steps.wanted = step;
  if (steps.isSearching) return controls.hurry();
  if (!steps.isComplete && step >= steps.stops.length) {
    steps.isSearching = true;
    await keepAwakeDuring(findSteps(steps));
    steps.isSearching = false;
  }
  if (steps === currentSteps()) goToKnownStep(steps);
}

/**
 * Shows the step whose number is `value`. For the value `outcome`, it shows the end of the transcript, or
 * else the last step. `seek` jumps to an instant, and resolves when that instant is drawn.
 */
export async function showDeckStep(value: string, seek: (at: number) => Promise<void>): Promise<void> {
  cancelAutoplay();
  if (value !== 'outcome') return goToStep(Number(value) || 0);
  const { until, present } = figureQuery();
  const end = typeof until === 'number' ? until : controls.currentOpening()?.end;
  if (!end) return present ? goToStep(Infinity) : undefined;
  controls.pause();
  if (frames.current()?.at !== end) await seek(end);
  const lastNote = useStore.getState().notes.find(({ type }) => type === until);
  if (lastNote && lastNote.at < end) await seek(lastNote.at);
}
