// Navigates an embedded figure to another URL without a reload, when its host page asks for that.
// Boundary: startup.ts opens the first URL.
import { leadIn } from '../../runs/transcript/leadIn.ts';
import { presetNamed } from '../../runs/scenarios/presets.ts';
import { parseQuery } from '../../runs/urls/query.ts';
import type { Query } from '../../runs/urls/query.ts';
import { controls, useStore } from '../store/index.ts';
import { pageAddress, replaceFigureAddress } from '../store/browserHistory.ts';
import type { Address } from '../store/browserHistory.ts';
import {
  applyDisplayParameters,
  isSharedRunHash,
  urlProblemsOf,
  firstRunFromUrl,
} from '../ui/run/pageUrl.ts';
import type { FirstRun } from '../ui/run/pageUrl.ts';
import { startFirstRun } from './startup.ts';
import type { LinkDecoder, StartupResult } from './startup.ts';

/**
 * Applies a new URL to the open page, and returns the new `StartupResult`. If only time, speed or appearance
 * differ, the run is kept.
 */
export async function navigateEmbed(
  { search, hash }: Address,
  { refusal }: StartupResult,
  arrive: LinkDecoder,
): Promise<StartupResult> {
  const marks = useStore.getState().opened?.world.marks;
  const shown = pageAddress();
  const before = parseQuery(shown.search, marks);
  const query = parseQuery(search, marks);
  const isSame =
    !refusal && runKeyOfUrl({ search, hash }) === runKeyOfUrl(shown) && isSameWorld(before, query);
  replaceFigureAddress({ search, hash });
  applyDisplayParameters(query);
  if (isSame) applySpeedAndTime(before, query);
  else {
    const arrived = isSharedRunHash(hash) ? await arrive(hash.slice(1), query) : null;
    if (arrived && 'why' in arrived) return { fallen: [], refusal: arrived, query };
    replaceRun(arrived?.start ?? (await firstRunFromUrl(query, 'one')));
    arrived?.follow();
  }
  return { fallen: urlProblemsOf(query, hash), refusal: null, query };
}

/**
 * Returns a string for comparing the runs of two URLs. It holds the URL's hash and its `setting` parameters,
 * with which sliders change the transcript.
 */
const runKeyOfUrl = ({ search, hash }: Address): string =>
  JSON.stringify([hash.slice(1), new URLSearchParams(search).getAll('setting')]);

const isSameWorld = (a: Query, b: Query): boolean =>
  (['scenario', 'deployment', 'version', 'seed', 'preload', 'key-names'] as const).every(
    (field) => a[field] === b[field],
  );

/** Applies a new URL's speed and time to the open run. */
function applySpeedAndTime(before: Query, { t, speed }: Query): void {
  if (speed !== before.speed) {
    if (speed === null) controls.setDirector(true);
    else controls.setSpeed(speed);
  }
  if (t !== before.t) controls.seek(t ?? defaultStartTime());
}

function defaultStartTime(): number {
  const { opened, run } = useStore.getState();
  if (opened?.world.isScheduled) return leadIn(opened.world.timeline);
  return presetNamed(run?.preset ?? '')?.from ?? 0;
}

/** Replaces the open run. If the page's first URL was refused, no run is open yet, and this starts one. */
function replaceRun({ opening, ...pace }: FirstRun): void {
  const { opened, speed, director } = useStore.getState();
  if (opened === null) startFirstRun({ opening, ...pace, beside: null });
  else controls.openWithPlayback({ playing: true, speed, director, ...pace }, opening);
}
