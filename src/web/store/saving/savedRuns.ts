// Parses the runs that an earlier page has saved, in storage or in the history entry. It loads only if there is
// one, since checking a run takes the tables of redis.conf.
// Boundary: another version of the page may have saved them.
import { readKept } from '../../../runs/share/kept.ts';
import { isCount } from '../../../runs/share/readBranches.ts';
import { RULES } from '../../../runs/share/rules.ts';
import { isObject } from '../../../runs/share/run.ts';
import { readView } from '../../../runs/share/sharedView.ts';
import type { SavedMitigationReplay } from '../runs/openRuns.ts';
import { pendingTypes, printSavedRun } from './reloadState.ts';
import type { PendingMessage, SavedRun } from './reloadState.ts';
import {
  saveTabRunText,
  savedRunTexts,
  tabRunTexts,
  takeLeftRunId,
  wasShownByOlderPage,
} from './runStorage.ts';
import { entryRunId, tabRuns } from './tabRuns.ts';
import { writeHistory } from '../browserHistory.ts';

export interface FoundRuns {
  /** The run to open in place of the one that the URL names. */
  readonly resumed: SavedRun | null;
  /** The run in which the user acted last, which the page offers to reopen. */
  readonly stored: SavedRun | null;
  /** Whether the page was reloaded before its URL named the resumed run. */
  readonly isUrlBehind?: boolean;
}

/** Reads this tab's runs into `tabRuns`, and returns those with which the page starts. */
export function loadSavedRuns(): FoundRuns {
  for (const run of tabRunTexts().map(readSavedRun)) if (run) tabRuns.set(run.id, run);
  const stored =
    savedRunTexts()
      .map(readSavedRun)
      .find((run) => run !== null) ?? null;
  if (stored && !tabRuns.has(stored.id)) {
    // The first action in another run will replace the stored one, so the tab needs a copy.
    tabRuns.set(stored.id, stored);
    saveTabRunText(stored.id, printSavedRun(stored));
  }
  const [visit] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  const leftId = takeLeftRunId();
  const id = (visit?.type === 'reload' && leftId) || entryRunId();
  const shownBefore = wasShownByOlderPage() && visit?.type !== 'navigate' ? stored : null;
  return {
    resumed: takeHandedOver() ?? tabRuns.get(id) ?? shownBefore,
    stored,
    isUrlBehind: id !== entryRunId(),
  };
}

/** Returns the run that `reloadWithRun` has handed over, and removes it from the history entry. */
export function takeHandedOver(): SavedRun | null {
  const { handedOver, ...rest } = (history.state ?? {}) as Record<string, unknown>;
  if (!isObject(handedOver)) return null;
  writeHistory('replaceState', rest);
  const [first, second] = [handedOver['first'], handedOver['second']].map((text) =>
    typeof text === 'string' ? readSavedRun(text) : null,
  );
  if (!first || !('speed' in handedOver)) return first ?? null;
  // Up to release 1.1, everything but the first run was beside its text.
  const { compared, isFree } = handedOver;
  return {
    ...first,
    view: readView(handedOver),
    isLessonStep: isFree === false,
    ...(second && { beside: second, ...(isCount(compared) && { compared }) }),
  };
}

export function readSavedRun(text: string): SavedRun | null {
  const run = readKept(text);
  if (!run) return null;
  const { id, compared, mitigationReplay, pending, isLessonStep, design } = JSON.parse(text) as Record<
    string,
    unknown
  >;
  const isCurrent = run.rules === RULES; // other rules may lead to another state, and another verdict
  return {
    ...run,
    id: typeof id === 'string' ? id : `${run.seed}-${run.actedAt ?? 0}`,
    isLessonStep: isLessonStep === true,
    ...((design === 'board' || design === 'run') && { design }),
    ...(isCount(compared) && { compared }),
    ...(isCurrent && isMitigationReplay(mitigationReplay) && { mitigationReplay }),
    ...(isCurrent && Array.isArray(pending) && { pending: pending.filter(isPendingMessage) }),
  };
}

const isPendingMessage = (input: unknown): input is PendingMessage =>
  isObject(input) && isObject(input['message']) && pendingTypes.has(input['message']['type']);

function isMitigationReplay(input: unknown): input is SavedMitigationReplay {
  if (!isObject(input) || !isObject(input['mitigation']) || !isObject(input['resume'])) return false;
  const { values, current, from } = input['mitigation'];
  return isObject(values) && isObject(current) && isCount(from) && isCount(input['resume']['at']);
}
