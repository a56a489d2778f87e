// The startup of index.html and embed.html: parses the URL, chooses language and theme, starts the engine and
// opens the first run.
// Boundary: renders nothing.
import type { ShareRefusal } from '../../runs/share/refusal.ts';
import { parseQuery } from '../../runs/urls/query.ts';
import type { Query, QueryProblem } from '../../runs/urls/query.ts';
import { recordEngine } from '../offline/usage.ts';
import {
  onNextRetry,
  controls,
  lazyImport,
  reportLoadFailure,
  useStore,
  loadFailureReporter,
} from '../store/index.ts';
import { checkSite } from '../store/page/lazyImport.ts';
import { runIdOf } from '../store/saving/reloadState.ts';
import type { SavedRun } from '../store/saving/reloadState.ts';
import { returnToRun } from '../store/saving/reopenRun.ts';
import { savedRunTexts, tabRunTexts } from '../store/saving/runStorage.ts';
import type { FoundRuns } from '../store/saving/savedRuns.ts';
import { setEntryRun } from '../store/saving/tabRuns.ts';
import { restartWorkerWhenLost } from '../store/connection/workerRecovery.ts';
import { wasShowingAudit } from '../store/saving/auditHistory.ts';
import { bufferedConnection } from '../../worker/page/engineConnection.ts';
import { startEngine } from '../../worker/page/startEngine.ts';
import { followHistory, writeAddress } from '../panels/share/addressHistory.ts';
import type { LinkArrival } from '../panels/share/openInput.ts';
import { importAuditControls } from '../../audit/page/lazy.ts';
import { loadFirstLanguage } from '../ui/loading/languageLoading.ts';
import {
  applyDisplayParameters,
  isSharedRunHash,
  onBoardIf,
  urlProblemsOf,
  firstRunFromUrl,
} from '../ui/run/pageUrl.ts';
import type { FirstRun } from '../ui/run/pageUrl.ts';

/** What the page needs from startup for its first render. */
export interface StartupResult {
  /** The URL parameters with invalid values, for which the defaults are used. */
  readonly fallen: readonly QueryProblem[];
  /** The reason why the run in the URL was refused, or null. After a refusal, no run is open. */
  readonly refusal: ShareRefusal | null;
  readonly query: Query;
  /** The run that an earlier visit has saved, which the playground offers to reopen. */
  readonly stored?: SavedRun | null;
}

/** A function that decodes the run in a URL's hash, given without its #, or says why it is refused. */
export type LinkDecoder = (hash: string, query: Query) => Promise<LinkArrival | ShareRefusal>;

/**
 * The connection to the engine that starts with the page. Another engine replaces it if its worker is lost.
 */
export const engine = startEngine('core');
engine.then(recordEngine, () => undefined); // `begin` reports it

/**
 * Starts the page from a URL, and follows the browser's history from then on. Resolves as soon as the texts
 * have loaded, without waiting for the engine. `panes` says whether the page may show two runs side by side.
 * Rejects if the code for a link or a saved run cannot be loaded.
 */
export async function startFromUrl(
  { search, hash }: Pick<Location, 'search' | 'hash'>,
  panes: 'one' | 'two',
  arriveAt: LinkDecoder,
): Promise<StartupResult> {
  const query = parseQuery(search);
  followHistory(panes);
  const { href } = location;
  const hasSavedRun =
    history.state?.handedOver || (panes === 'two' && [...savedRunTexts(), ...tabRunTexts()].length > 0);
  const { resumed = null, stored = null, isUrlBehind } = hasSavedRun ? await readSavedRuns(panes) : {};
  let isResumed = false;
  const beginOrResume = (named: FirstRun): void => {
    const fromUrl = panes === 'two' ? onBoardIf(query, named) : named;
    isResumed =
      resumed !== null &&
      returnToRun(resumed, fromUrl.opening, (playback, opening, beside) =>
        startFirstRun({ ...playback, opening, beside }),
      );
    if (!isResumed) startFirstRun(fromUrl);
    const { opened } = useStore.getState();
    if (opened && panes === 'two' && location.href === href) setEntryRun(runIdOf(opened.world));
    if (isResumed && isUrlBehind) writeAddress({ ...useStore.getState(), opened: null });
  };
  const arrival = isSharedRunHash(hash) ? arriveAt(hash.slice(1), query) : null;
  const started = arrival ? null : firstRunFromUrl(query, panes).then(beginOrResume);
  applyDisplayParameters(query);
  syncThemeAttribute();
  await loadFirstLanguage();
  const arrived = await arrival;
  if (arrived && 'why' in arrived) return { fallen: [], refusal: arrived, query };
  if (arrived) {
    const { start, follow } = arrived;
    beginOrResume(panes === 'one' ? { ...start, beside: null } : start);
    if (!isResumed && !query.design) follow();
  }
  if (panes === 'two' && wasShowingAudit())
    await Promise.resolve(started)
      .then(() => reopenAuditAfterReload(isResumed))
      .catch(loadFailureReporter('yours'));
  if (query.version && query.lesson !== null) await started?.catch(() => undefined); // a missing lesson is reported elsewhere
  return { fallen: urlProblemsOf(query, hash), refusal: null, query, stored };
}

/** Returns the saved runs with which the page starts. A figure has none in storage. */
async function readSavedRuns(panes: 'one' | 'two'): Promise<FoundRuns> {
  const { loadSavedRuns, takeHandedOver } = await import('../store/saving/savedRuns.ts');
  return panes === 'two' ? loadSavedRuns() : { resumed: takeHandedOver(), stored: null };
}

/**
 * Restores the audit of a pasted cluster after a reload, since the URL holds neither its names nor its
 * verdict. If a run was resumed, that run stays on screen.
 */
async function reopenAuditAfterReload(isRunResumed: boolean): Promise<void> {
  const { restoreAudit, showVerdict } = await importAuditControls();
  if (!restoreAudit() || isRunResumed) return;
  showVerdict();
  controls.showPanel('yours');
}

/**
 * Reports that the engine could not be loaded, and reloads the page at the first retry (a click, or the
 * network's return) that reaches the site. No run is open yet, so the reload loses nothing.
 */
function reportMissingEngine(): void {
  reportLoadFailure('engine');
  onNextRetry(() => void lazyImport(checkSite, loadFailureReporter('engine')).then(() => location.reload()));
}

/**
 * Keeps the root element's `data-theme` in step with the settings. Call it before the stage reads its
 * colours.
 */
function syncThemeAttribute(): void {
  const show = () => (document.documentElement.dataset['theme'] = useStore.getState().settings.theme);
  show();
  useStore.subscribe(show);
}

/** Opens the first run without waiting for the engine. What the user does meanwhile is queued. */
export function startFirstRun(first: FirstRun): void {
  controls.startPage({ remote: bufferedConnection(engine), ...first });
  engine.then((remote) => restartWorkerWhenLost(remote, startEngine), reportEngineFailure);
}

function reportEngineFailure(reason: unknown): void {
  const isMissing = reason instanceof TypeError; // browsers throw this when a script fails to load
  const text = reason instanceof Error ? reason.message : String(reason);
  if (isMissing) reportMissingEngine();
  else useStore.setState({ problem: { kind: 'engine', text } });
}
