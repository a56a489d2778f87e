// Exports the current run as a link, a run file, a transcript, compose.yaml, notes or the ledger.
// Boundary: it builds and saves them; the Share dialog shows and copies them.
import { importAuditExports } from '../../../audit/page/lazy.ts';
import { composeOf } from '../../../export/compose/index.ts';
import type { Catalogue } from '../../../i18n/index.ts';
import { takeAlongTextsOf } from '../../../i18n/lazy/takeAlong.ts';
import { printLink } from '../../../runs/share/codec.ts';
import { FILE_ENDING, printFile } from '../../../runs/share/file.ts';
import { limits } from '../../../runs/share/refusal.ts';
import { RULES } from '../../../runs/share/rules.ts';
import { areWithinLimits, mayFit } from '../../../runs/share/printRun.ts';
import type { SharedBranches, SharedRun } from '../../../runs/share/run.ts';
import { setUpIn, titleIn } from '../../../runs/share/sharedView.ts';
import { beside, controls, front, lazyImport, loadFailureReporter, useStore } from '../../store/index.ts';
import type { RunRecord, State } from '../../store/index.ts';
import { authoredNow } from '../../store/playback/marks.ts';
import { shownView } from '../../store/stage/views.ts';
import { auditHistoryEntries } from '../../store/saving/auditHistory.ts';
import { toBytes } from '../../../runs/transcript/bytes.ts';
import { isPlayingBehindDialog } from '../../ui/dialogs/usePause.ts';
import { saveBlob, saveFile } from '../../ui/browser/saveFile.ts';
import { currentComparisonResult } from '../../store/runs/comparisonResult.ts';
import { comparedBranch, comparisonTitle } from '../../store/runs/openRuns.ts';
import { findMatchingPreset } from './matchPreset.ts';
import {
  queryDeployment,
  printLedgerCsv,
  printRunNotes,
  sharedRunTranscript,
  transcriptInChunks,
} from './runAsText.ts';
import type { QueryableRun } from './runAsText.ts';
import { printKey, printQuery } from '../../../runs/urls/query.ts';
import { defaultView } from '../../../runs/scenarios/defaultView.ts';

/**
 * Returns a shareable snapshot of the current run, with any compared run and the state of the view. Null if
 * no run is open.
 */
export async function snapshotCurrentRun(): Promise<SharedRun | null> {
  // The engine's record of a served run ends at the instant shown, so the received actions are used instead.
  const received = useStore.getState().opened?.world.served?.actions.slice();
  const authored = authoredNow();
  const [record, other] = await Promise.all([controls.fetchRunRecord(), controls.fetchRunRecord(beside)]);
  if (!record) return null;
  const { speed, director, selection, as, settings } = useStore.getState();
  const panels = Object.entries(settings.panels).flatMap(([name, isOpen]) => (isOpen ? [name] : []));
  const result = currentComparisonResult();
  const view = {
    playing: isPlayingBehindDialog() && !result, // the reader sees a result first
    speed,
    director,
    selection,
    panels,
    ...(as !== null && { as }),
  };
  const toSharedRun = (
    { hash, triple: { config, seed, timeline, end: at } }: RunRecord,
    { state }: typeof front,
  ): SharedRun => ({
    rules: RULES,
    config,
    seed,
    timeline,
    at,
    hash,
    view: { ...view, ...setUpIn(state.getState().run?.setUp) },
    ...sharedBranchesOf(state.getState(), state === useStore ? comparedBranch() : null),
  });
  const run = toSharedRun(record, front);
  const second = other && toSharedRun(other, beside);
  return {
    ...run,
    view: { ...run.view, ...titleIn(other && comparisonTitle()) },
    ...authored,
    ...(received && { timeline: received }),
    ...(second && { beside: { ...second, view: { ...second.view, ...(result && { since: result.from }) } } }),
  };
}

/** Returns `{ branches }`, or nothing for a run with a single branch that has no name. */
function sharedBranchesOf(
  { branches, opened }: State,
  compared: number | null,
): { branches?: SharedBranches } {
  const { current, given, all } = branches;
  if (all.length <= 1 && !all[0]?.name) return {};
  const { marks, end } = opened?.world ?? {};
  return { branches: { current, given, all, marks, end, ...(compared !== null && { compared }) } };
}

/**
 * Returns the `view` parameter for a shared URL, or null if the view is the ring and the run opens with the
 * ring anyway.
 */
function viewParameter(view: ReturnType<typeof shownView>, { config, timeline }: SharedRun) {
  const defaultName = config.lab
    ? 'ring'
    : defaultView({ config, scenario: findMatchingPreset(config, timeline) });
  return view === 'ring' && view === defaultName ? null : view;
}

/** Returns the URL that shares a run, or null if the run is too large for a link. */
export async function shareUrlOf(run: SharedRun): Promise<string | null> {
  const link = await printLink(run);
  const state = useStore.getState();
  const view = viewParameter(shownView(state), run);
  const query = printQuery({ follow: state.followed, view });
  return link && `${location.href.split(/[?#]/)[0]}${query && `?${query}`}#${link}`;
}

/** A run to export as text. `letter` is set if it is a side of a comparison. */
export interface ExportedSide extends QueryableRun {
  readonly letter?: string;
}

const downloadFileName = (
  { run: { seed, at }, letter }: Omit<ExportedSide, 'query'>,
  ending: string,
): string => `hashslot-${letter ? `${letter}-` : ''}seed-${seed}-at-${Math.floor(at / 1000)}ms${ending}`;

/** Returns the run as a JSON file, or null if the page would refuse that for its size. */
function jsonFileOf(run: SharedRun): Blob | null {
  const trees = [run, run.beside].map((one) => one?.branches?.all ?? []);
  if (!mayFit(run, limits.fileBytes) || !trees.every(areWithinLimits)) return null;
  const file = new Blob([printFile(run)], { type: 'application/json' });
  return file.size <= limits.fileBytes ? file : null;
}

const withoutBranches = ({ branches: _, beside: other, ...run }: SharedRun): SharedRun => ({
  ...run,
  ...(other && { beside: withoutBranches(other) }),
});

/** What a saved file holds: the whole run, only its current branch, or more than the page can open again. */
export type SavedAs = 'whole' | 'oneBranch' | 'oneSide' | 'tooLarge';

/**
 * Downloads the run as a JSON file. If that would be too large, the other branches are left out, and then a
 * transcript is saved instead.
 */
export async function saveRun(run: SharedRun, onProgress: (share: number) => void): Promise<SavedAs> {
  function reportAndYield(share: number): Promise<void> | null {
    onProgress(share);
    return document.hidden ? null : new Promise((resume) => setTimeout(resume)); // a hidden tab slows its timers down
  }
  const { followed } = useStore.getState();
  const view = { ...run.view, ...(followed !== null && { follow: printKey(followed) }) };
  const whole = jsonFileOf({ ...run, view });
  const json = whole ?? (run.branches && jsonFileOf(withoutBranches({ ...run, view })));
  const file = json ?? new Blob(await transcriptInChunks(run, reportAndYield), { type: 'text/plain' });
  saveBlob(downloadFileName({ run }, json ? FILE_ENDING : '.txt'), file);
  if (file.size > limits.transcriptBytes) return 'tooLarge';
  if (!json && run.beside) return 'oneSide';
  return !whole && run.branches ? 'oneBranch' : 'whole';
}

/**
 * Downloads the run's deployment as compose.yaml. For a pasted deployment, the file also lists the audit's
 * assumptions.
 */
export async function saveCompose(shared: ExportedSide, words: Catalogue, hasNames: boolean): Promise<void> {
  const { opened } = useStore.getState();
  const deployment = await queryDeployment(shared);
  const lines = shared.letter ? [takeAlongTextsOf(words).ofSide('compose.yaml', shared.letter)] : [];
  if (opened && auditHistoryEntries.has(opened.world.timeline)) {
    const auditExports = await lazyImport(importAuditExports, loadFailureReporter('export'));
    auditExports.saveCompose(words, { config: shared.run.config, deployment, hasNames }, lines);
  } else {
    const { compose } = composeOf(deployment, words.language, { settings: [], lines });
    saveFile('compose.yaml', 'application/yaml', toBytes(compose));
  }
}

export const saveTranscript = (shared: ExportedSide): void =>
  saveFile(downloadFileName(shared, '.txt'), 'text/plain', toBytes(sharedRunTranscript(shared.run)));

export async function saveNotes(shared: ExportedSide, format: 'text' | 'json'): Promise<void> {
  const bytes = toBytes(await printRunNotes(shared, format));
  if (format === 'text') saveFile(downloadFileName(shared, '-notes.txt'), 'text/plain', bytes);
  else saveFile(downloadFileName(shared, '-notes.jsonl'), 'application/jsonl', bytes);
}

export const saveLedger = async (shared: ExportedSide): Promise<void> =>
  saveFile(downloadFileName(shared, '-ledger.csv'), 'text/csv', await printLedgerCsv(shared));
