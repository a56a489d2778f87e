// Interprets the page's URL: which run to open, and how to show the page.
// Boundary: opens no run.
import { otherWorld, versionOfWorld } from '../../../runs/scenarios/compared.ts';
import { SENTINEL_OR_CLUSTER, sentinelOrCluster } from '../../../runs/scenarios/sentinelOrCluster.ts';
import {
  firstPresets,
  preloaded,
  presetFor,
  versioned,
  withKeyNames,
} from '../../../runs/scenarios/presets.ts';
import { defaultKeyNames } from '../../../runs/urls/query.ts';
import type { Query, QueryProblem } from '../../../runs/urls/query.ts';
import { LIVE } from '../../../runs/timeline/feed.ts';
import { controls, lazyImport, loadFailureReporter, useStore } from '../../store/index.ts';
import { lessonLoader } from '../loading/lessonLoader.ts';
import type { Opening, StartOptions } from '../../store/index.ts';

/** Whether a URL's hash holds a shared run, and not the name of an anchor on the page. */
export const isSharedRunHash = (hash: string): boolean => /:|%(25)*3a|.{40}/i.test(hash);

/** Whether the URL asks for the run of `hashslot serve`. */
const isLiveAddress = (): boolean =>
  new URLSearchParams(location.search).has(LIVE) && !isSharedRunHash(location.hash);

const lastSeenUrl = { address: '' };

/** Whether the URL's parameters or shared run have changed since the last call. Remembers the current URL. */
export function hasUrlChanged(): boolean {
  const { search, hash } = location;
  const before = lastSeenUrl.address;
  lastSeenUrl.address = search + (isSharedRunHash(hash) ? hash : '');
  return lastSeenUrl.address !== before;
}

/**
 * Applies the URL's theme, language, view, followed key and Present mode to the store. Saved settings do not
 * change.
 */
export function applyDisplayParameters({ theme, lang, present, lesson, follow, view }: Query): void {
  controls.followKey(follow);
  const { settings, opened } = useStore.getState();
  const panels = lesson !== null && !opened ? { lesson: true } : settings.panels;
  useStore.setState({
    settings: { ...settings, theme: theme ?? settings.theme, lang: lang ?? settings.lang, panels },
    presenting: present ?? false,
    view: view === 'terminal' || view === 'key' ? null : view,
  });
}

/**
 * Returns the URL parameters to report as invalid or ignored. Call it once the run is open: `t` or `until`
 * may name one of the run's marks, and a link or a lesson keeps its own Redis version.
 */
export function urlProblemsOf({ problems: all, version }: Query, hash: string): readonly QueryProblem[] {
  const world = useStore.getState().opened?.world;
  const problems = all.filter(
    ({ field, value }) =>
      !((field === 't' || field === 'until') && world?.marks?.some(({ name }) => name === value)),
  );
  if (!version || !world || !(isSharedRunHash(hash) || world.lesson) || versionOfWorld(world) === version)
    return problems;
  const others = problems.filter(({ field }) => field !== 'version');
  return [...others, { field: 'version', value: version, allowed: '', ignored: version }];
}

/** Connects to `hashslot serve`, and returns its run, or null if there is none. */
export async function loadServedRun(): Promise<Opening | null> {
  const { servedOpening } = await lazyImport(
    () => import('../../store/runs/served.ts'),
    loadFailureReporter('part'),
  );
  return servedOpening();
}

/** The run to open at startup, with its playback settings and an optional second run to compare. */
export type FirstRun = Omit<StartOptions, 'remote' | 'opening'> & { readonly opening: Opening };

/** Puts a run on the design board, if the URL asks for that. */
export const onBoardIf = <Run extends FirstRun>({ design }: Query, run: Run): Run =>
  design ? { ...run, playing: false, opening: { ...run.opening, design: 'board' } } : run;

/** Returns the run that the URL's parameters name: a lesson's step, the served run, or a scenario. */
export async function firstRunFromUrl(query: Query, panes: 'one' | 'two'): Promise<FirstRun> {
  const { scenario, deployment, compare, seed, speed, autoplay, t } = query;
  if (query.lesson !== null && lessonLoader.load) {
    const { begin } = await lazyImport(lessonLoader.load, loadFailureReporter('lessons'));
    const opening = await begin(query, '');
    if (opening && !('why' in opening))
      return { opening, playing: false, speed: speed ?? 1, director: speed === null };
  }
  const wantsServed = panes === 'two' && isLiveAddress();
  const served = wantsServed && (await loadServedRun());
  if (served) return { opening: served };
  const name = scenario ?? firstPresets[deployment ?? 'cluster'];
  const page = panes === 'two' ? 'playground' : 'figure';
  const preset = withKeyNames(presetFor(name), query['key-names'] ?? defaultKeyNames(page, query.follow));
  const pace = { playing: autoplay ?? !query.present, speed: speed ?? 1, director: speed === null };
  const opening = {
    ...versioned(preloaded(preset, query.preload), query.version),
    seed: seed ?? preset.seed,
    from: t ?? preset.from,
    preset: name,
    ...(wantsServed && { isStandIn: true as const }),
  };
  if (compare === null || panes === 'one') return { opening, ...pace };
  if (compare === SENTINEL_OR_CLUSTER) {
    const [first, beside] = sentinelOrCluster(
      query.version ? { version: query.version } : {},
      seed ?? undefined,
    );
    return { opening: first, beside, ...pace };
  }
  const other = otherWorld(compare, opening);
  return { opening, beside: other && { ...other, from: opening.from }, ...pace };
}
