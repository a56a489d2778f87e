// Keeps the browser's URL and history in sync with the run on the page. Opening another world pushes a
// history entry; another seed, a comparison and the like replace the current one. Back and Forward open the
// entry's saved run, or else what its URL names.
import type { Config } from '../../../engine/config.ts';
import {
  isSameWorld,
  namingFields,
  queryOf,
  runOf,
  setKeyNamesParameter,
} from '../../../runs/urls/address.ts';
import { authoredUpTo } from '../../../runs/share/authored.ts';
import type { RunStart } from '../../../runs/scenarios/compared.ts';
import { presetNamed } from '../../../runs/scenarios/presets.ts';
import {
  BEAT,
  DESIGN,
  TOUR,
  isLessonLink,
  parseQuery,
  printKey,
  printQuery,
} from '../../../runs/urls/query.ts';
import type { SharedRun } from '../../../runs/share/run.ts';
import { givenActionsOf } from '../../../runs/timeline/branches.ts';
import { LIVE } from '../../../runs/timeline/feed.ts';
import type { EngineConnection } from '../../../worker/page/engineConnection.ts';
import { startEngine } from '../../../worker/page/startEngine.ts';
import { controls, lazyImport, loadFailureReporter, useStore } from '../../store/index.ts';
import { writeHistory } from '../../store/browserHistory.ts';
import { withoutDetails } from '../../store/page/panel.ts';
import type { LessonPlace, Opening, State } from '../../store/index.ts';
import {
  applyDisplayParameters,
  isSharedRunHash,
  hasUrlChanged,
  firstRunFromUrl,
  onBoardIf,
} from '../../ui/run/pageUrl.ts';
import { lessonLoader } from '../../ui/loading/lessonLoader.ts';
import { loadOpenInput } from './lazyOpenInput.ts';
import { currentAuditEntry, auditHistoryEntries } from '../../store/saving/auditHistory.ts';
import type { AuditHistoryEntry } from '../../store/saving/auditHistory.ts';
import { captureRun, runIdOf } from '../../store/saving/reloadState.ts';
import type { SavedRun } from '../../store/saving/reloadState.ts';
import { returnToRun } from '../../store/saving/reopenRun.ts';
import { entryRunId, setEntryRun, tabRuns } from '../../store/saving/tabRuns.ts';
import { filterUserActions } from '../time/actionText.ts';
import { importAuditControls } from '../../../audit/page/lazy.ts';

type OpenedRuns = State['opened'];

/** The run that was last opened from the URL. The URL already names it, so it is not rewritten. */
const openedFromUrl: { opened: OpenedRuns } = { opened: null };

/** Follows the browser's Back and Forward from now on. `panes` is how many runs the page has room for. */
export function followHistory(panes: 'one' | 'two'): void {
  hasUrlChanged(); // remembers the current URL
  addEventListener('popstate', () => {
    const world = useStore.getState().opened?.world;
    const isOtherRun = world && entryRunId() !== runIdOf(world) && tabRuns.has(entryRunId());
    // The URL omits real server names, so two pasted clusters may have the same one.
    if (hasUrlChanged() || currentAuditEntry() || isOtherRun) void openFromUrl(panes);
    else if (world && !entryRunId()) setEntryRun(runIdOf(world)); // a link to an anchor has made a new entry
  });
}

/** Opens the run, lesson or audit of the current history entry. */
async function openFromUrl(panes: 'one' | 'two'): Promise<void> {
  const { href, search, hash } = location;
  const query = parseQuery(search);
  const link = hash.slice(1);
  const id = entryRunId();
  if (await restoreAuditEntry(id)) return;
  if (!tabRuns.has(id) && lessonLoader.load && (query.lesson !== null || isLessonLink(link)))
    if (await (await lazyImport(lessonLoader.load, loadFailureReporter('lessons'))).follow(query, link))
      return;
  const arrival = isSharedRunHash(hash)
    ? await (await loadOpenInput()).prepareLink(hash.slice(1), query)
    : null;
  const isRefused = arrival && 'why' in arrival;
  if (isRefused || !useStore.getState().opened) return location.reload(); // a page without a run says why a link was refused
  const { opening, beside, ...pace } = onBoardIf(
    query,
    arrival?.start ?? (await firstRunFromUrl(query, panes)),
  );
  if (location.href !== href) return; // the user has navigated meanwhile
  applyDisplayParameters(query);
  const { playing = true, speed = 1, director = true } = pace;
  const saved = savedRunOf(id);
  const isResumed = saved !== undefined && returnToRun(saved, opening);
  if (!isResumed)
    controls.openWithPlayback({ playing, speed, director }, opening, panes === 'two' ? beside : null);
  openedFromUrl.opened = useStore.getState().opened;
  if (useStore.getState().settings.panels['yours']) controls.showDefaultPanel(); // the audit is about another world
  if (!isResumed && !query.design) arrival?.follow();
}

/** Returns the run with this id. Two history entries may name the open run, which is newer than its saved copy. */
function savedRunOf(id: string): SavedRun | undefined {
  const open = captureRun();
  return open?.id === id ? open : tabRuns.get(id);
}

/**
 * Restores the audit of a pasted deployment that belongs to the current history entry. Its names and verdict
 * are kept in the tab, never in the URL. Returns whether the navigation needs no further handling.
 */
async function restoreAuditEntry(runId: string): Promise<boolean> {
  const entry = currentAuditEntry();
  if (!entry) return false;
  const { returnToAudit } = await lazyImport(importAuditControls, loadFailureReporter('yours'));
  if (currentAuditEntry()?.yours !== entry.yours) return true; // the user has navigated meanwhile
  if (!returnToAudit(entry.yours)) return false;
  const saved = tabRuns.get(runId);
  if (saved) returnToRun(saved);
  controls.showPanel('yours');
  return true;
}

/**
 * Whether the audit needs a new history entry. A pasted deployment has one entry for the audit's verdict, and
 * one for all runs of that deployment.
 */
const needsNewAuditEntry = (current: AuditHistoryEntry | null, next: AuditHistoryEntry | null): boolean =>
  current?.yours !== next?.yours || (next?.isRun === true && !current?.isRun);

/**
 * Returns the start of a run, for its URL. A saved run resumes where it was left, but its URL names the world
 * in which it began.
 */
function runStartOf({ branches, ...opening }: Opening): RunStart {
  const world = opening as RunStart;
  if (!branches) return world;
  return { ...world, timeline: givenActionsOf(branches), from: presetNamed(world.preset ?? '')?.from ?? 0 };
}

/** Returns the query string and the fragment of a lesson step's URL. */
function lessonStepUrlParts({
  id,
  step,
  stored = step,
  seed,
  rivalLink,
}: LessonPlace): readonly [string, string] {
  const isBuiltIn = !isLessonLink(id);
  const query = printQuery({ lesson: isBuiltIn ? id : null, step: step === 1 ? null : stored, seed });
  if (rivalLink) return [`${query}&${BEAT}`, `#${rivalLink}`];
  return [id === TOUR ? query.replace('lesson=', '') : query, isBuiltIn ? '' : `#${id}`];
}

/** Whether two opened runs differ enough to get separate history entries. */
function needsNewHistoryEntry(earlier: NonNullable<OpenedRuns>, { world }: NonNullable<OpenedRuns>): boolean {
  const { world: before } = earlier;
  if (before.served || world.served) return true;
  if (before.design === 'board' || world.design === 'board') return before.design !== world.design;
  if (before.lesson || world.lesson)
    return before.lesson?.id !== world.lesson?.id || before.lesson?.step !== world.lesson?.step;
  return !isSameWorld(runStartOf(before), runStartOf(world));
}

/**
 * Encodes a run as a link, with anonymized servers. A URL shows up in histories and on shared screens, so it
 * never has a password or the names of a user's servers.
 */
async function linkWithoutNames(run: SharedRun): Promise<string | null> {
  const [{ printLink }, { anonymizeRun }] = await lazyImport(() =>
    Promise.all([import('../../../runs/share/codec.ts'), import('../../store/connection/replay.ts')]),
  );
  const lazy: { engine?: Promise<EngineConnection> } = {};
  try {
    return await printLink(await anonymizeRun(run, () => (lazy.engine ??= startEngine())));
  } finally {
    (await lazy.engine)?.close();
  }
}

/**
 * Returns the query string and the fragment that name the opened run. A run that no query can describe is
 * encoded in the fragment.
 */
async function runUrlParts({ world, other }: NonNullable<OpenedRuns>): Promise<readonly [string, string]> {
  if (world.served) return [LIVE, ''];
  if (world.lesson) return lessonStepUrlParts(world.lesson);
  const { strip, branches, playing, speed, director, settings } = useStore.getState();
  const first = runStartOf(world);
  const second = other && runStartOf(other);
  const userActions = second ? filterUserActions(branches, strip.actions) : []; // both worlds of a comparison begin with them
  const mainRun = { ...first, timeline: [...first.timeline, ...userActions].toSorted((a, b) => a.at - b.at) };
  const authored = authoredUpTo(world, userActions[0]?.at ?? Infinity);
  const isOnBoard = world.design === 'board';
  const query = authored.marks || isOnBoard ? null : queryOf(mainRun, second);
  if (query) return [printQuery(query), ''];
  const panels = Object.keys(settings.panels).filter((name) => withoutDetails(settings).panels[name]);
  const view = { playing, speed, director, selection: null, panels };
  const run = runOf(mainRun, view);
  const beside = second && runOf(second, view);
  const link = run && (await linkWithoutNames({ ...run, ...authored, ...(beside && { beside }) }));
  return [isOnBoard ? DESIGN : '', link ? `#${link}` : ''];
}

/** Prints the query parameters that do not name the run. Slashes stay unescaped, and flags have no `=`. */
const printOtherParams = (params: URLSearchParams): string =>
  params
    .toString()
    .replaceAll('%2F', '/')
    .replace(new RegExp(`(^|&)(${LIVE}|${TOUR}|${DESIGN}|${BEAT})=(?=&|$)`), '$1$2');

/**
 * Returns the `key-names` setting of an opened scenario. Null for a link, a lesson or a served run, which
 * bring their own setting.
 */
function scenarioKeyNames(opened: OpenedRuns, hash: string): Config['key-names'] | null {
  const world = opened?.world;
  if (!world || world.lesson || world.served || isSharedRunHash(hash)) return null;
  return (world as RunStart).config['key-names'] ?? 'app';
}

async function updateUrl(before: State): Promise<void> {
  const { opened, presenting, view, settings, followed: followedKey, isLessonKey } = useStore.getState();
  const urlQuery = parseQuery(location.search);
  const params = new URLSearchParams(location.search);
  if (presenting !== (urlQuery.present ?? false)) params.delete('present');
  if (presenting && !urlQuery.present) params.set('present', 'yes');
  if (view === null) params.delete('view');
  else params.set('view', view);
  if (urlQuery.lang !== settings.lang) params.delete('lang');
  if (urlQuery.theme !== settings.theme) params.delete('theme');
  const key = isLessonKey ? null : followedKey;
  if (key === null) params.delete('follow');
  else if (key !== urlQuery.follow) params.set('follow', printKey(key));
  const { href } = location;
  const currentEntry = currentAuditEntry();
  let { hash } = location;
  let runQuery = '';
  const isNewRun = opened && opened !== before.opened && opened !== openedFromUrl.opened;
  if (isNewRun) {
    for (const field of [...namingFields, LIVE, TOUR]) params.delete(field);
    [runQuery, hash] = await runUrlParts(opened);
  }
  setKeyNamesParameter(params, scenarioKeyNames(opened, hash));
  const search = [runQuery, printOtherParams(params)].filter((part) => part !== '').join('&');
  const address = `${location.pathname}${search && `?${search}`}${hash}`;
  if (location.href !== href || currentAuditEntry()?.yours !== currentEntry?.yours) return; // Back was pressed meanwhile
  const nextEntry =
    isNewRun && before.opened ? (auditHistoryEntries.get(opened.world.timeline) ?? null) : currentEntry;
  const isOtherEntry = needsNewAuditEntry(currentEntry, nextEntry);
  const run = opened && opened !== before.opened ? runIdOf(opened.world) : entryRunId();
  if (!isOtherEntry && address === location.pathname + location.search + location.hash)
    return setEntryRun(run);
  const isPush =
    isOtherEntry || (!nextEntry && isNewRun && before.opened && needsNewHistoryEntry(before.opened, opened));
  if (
    !writeHistory(isPush ? 'pushState' : 'replaceState', isOtherEntry ? nextEntry : currentEntry, address)
  ) {
    urlUpdateQueue.refused = { before, href };
    return;
  }
  setEntryRun(run);
  hasUrlChanged(); // records the new URL
}

const urlUpdateQueue: {
  last: Promise<void>;
  /** The state that the URL `href` still names, if the browser has refused the latest update. */
  refused: { readonly before: State; readonly href: string } | null;
} = { last: Promise.resolve(), refused: null };

/**
 * Updates the URL to match the page, after any earlier update has finished. `before` is the state that the
 * URL names so far.
 */
export function writeAddress(before: State): void {
  const update = (): Promise<void> => {
    const { refused } = urlUpdateQueue;
    urlUpdateQueue.refused = null;
    return updateUrl(refused?.href === location.href ? refused.before : before);
  };
  urlUpdateQueue.last = urlUpdateQueue.last.then(update).catch(() => undefined); // later updates must still run
}
