// Opens a link, a file or pasted text on the page. A shared run seeks to its saved instant, has its hash
// checked there, and then plays if it was shared playing. A transcript plays from its start, unless it is the
// copy of a served run.
// Boundary: a refusal is returned as a value, and leaves the page's run as it is.
import { importFormatDetection } from '../../../figures/page/lazy.ts';
import { authoredIn } from '../../../runs/share/authored.ts';
import { authoredOf } from '../../../runs/share/readAuthored.ts';
import { isTranscriptLink } from '../../../runs/share/codec.ts';
import { readLink } from '../../../runs/share/readLink.ts';
import { idleAction } from '../../../runs/share/idle.ts';
import { isLessonLink, parseKey, parseQuery } from '../../../runs/urls/query.ts';
import type { Query } from '../../../runs/urls/query.ts';
import { isRefusal, limits, wrongLine } from '../../../runs/share/refusal.ts';
import type { ShareRefusal } from '../../../runs/share/refusal.ts';
import { RULES, isSameRun } from '../../../runs/share/rules.ts';
import type { SharedBranches, SharedRun } from '../../../runs/share/run.ts';
import { setUpIn } from '../../../runs/share/sharedView.ts';
import { hashNamedIn } from '../../../runs/share/storedHash.ts';
import { givenActionsOf } from '../../../runs/timeline/branches.ts';
import {
  beside,
  controls,
  frames,
  lazyImport,
  reportLoadFailure,
  loadFailureReporter,
  useStore,
} from '../../store/index.ts';
import { pageAddress } from '../../store/browserHistory.ts';
import type { Mistake, Script } from '../../../runs/transcript/index.ts';
import type { Opening, RunRecord, SharedRunInfo, StartOptions } from '../../store/index.ts';
import { setComparedBranch, updatePair } from '../../store/runs/openRuns.ts';
import { lessonLoader } from '../../ui/loading/lessonLoader.ts';
import { importAuditControls } from '../../../audit/page/lazy.ts';
import { withTranscriptDefaults, findMatchingPreset } from './matchPreset.ts';
import { runTranscriptInBackground } from '../../../worker/page/backgroundJobs.ts';
import type { TranscriptResult } from '../../../worker/protocol.ts';

/** A parsed link that is ready to open: how to start its run, and what to do afterwards. */
export interface LinkArrival {
  readonly start: Omit<StartOptions, 'remote' | 'opening'> & { readonly opening: Opening };
  /** Finishes the opening, for example by checking the hash. Call it once the run has been opened. */
  readonly follow: () => void;
}

/**
 * Parses a link to a run, figure or lesson, and returns how to open it. `text` is the URL's fragment without
 * the #. Query parameters override what the link has stored.
 */
export async function prepareLink(text: string, query: Query): Promise<LinkArrival | ShareRefusal> {
  const opensLesson = isLessonLink(text) || (query.beat && query.lesson !== null);
  if (opensLesson && lessonLoader.load) return prepareLessonLink(text, query, lessonLoader.load);
  if (isTranscriptLink(text)) return prepareFigureLink(text);
  const shared = await readLink(text);
  if (isRefusal(shared)) return shared;
  const run = withQueryOverrides(
    shared,
    shared.marks ? parseQuery(pageAddress().search, shared.marks) : query,
  );
  return { start: startOfSharedRun(run), follow: () => restoreAndVerify(run, 'link', shared) };
}

async function prepareFigureLink(hash: string): Promise<LinkArrival | ShareRefusal> {
  const { search } = location;
  const figure = await (await loadFormatDetection()).readPlayableFigure({ form: 'link', hash, search });
  if (!('script' in figure)) return isRefusal(figure) ? figure : { why: 'damaged' };
  const { script } = figure;
  const result = await runTranscriptInBackground(script).catch(() => null);
  if (!result) return { why: 'unreadable' };
  if ('mistake' in result) return refusalOf(script, result.mistake);
  return { start: startOfScript(script, result, search), follow: () => showScriptHints(script, result) };
}

async function prepareLessonLink(
  text: string,
  query: Query,
  load: NonNullable<typeof lessonLoader.load>,
): Promise<LinkArrival | ShareRefusal> {
  const opening = await (await lazyImport(load, loadFailureReporter('lessons'))).begin(query, text);
  if (!opening || isRefusal(opening)) return opening ?? { why: 'damaged' };
  const { speed } = query;
  const start = { opening, playing: false, speed: speed ?? 1, director: speed === null };
  return { start, follow: () => undefined };
}

/**
 * Applies the URL's time, autoplay and speed to a shared run. If that changes the run's instant, its hash is
 * dropped, since it no longer applies.
 */
function withQueryOverrides(run: SharedRun, { t, autoplay, speed, present }: Query): SharedRun {
  const at = t ?? run.at;
  const view = {
    ...run.view,
    playing: autoplay ?? (run.view.playing && !present),
    ...(speed !== null && { speed, director: false }),
  };
  return { ...run, at, view, hash: at === run.at ? run.hash : null };
}

const loadFormatDetection = () => lazyImport(importFormatDetection, () => reportLoadFailure());

/**
 * Opens a file that was chosen or dropped. If it is refused, the page keeps its run. `others` are further
 * files, which are used only if any of the files is a log.
 */
export async function openFile(file: File, others: readonly File[] = []): Promise<void> {
  const areLogs = await Promise.all([file, ...others].map((await loadFormatDetection()).isLogFile));
  if (areLogs.includes(true)) return openLogs([file, ...others]);
  // One byte over the limit is enough to refuse the file.
  const bytes = await file
    .slice(0, limits.transcriptBytes + 1)
    .arrayBuffer()
    .catch(() => null);
  if (bytes === null) return showFileRefusal(file.name, { why: 'unreadable' });
  return openBytes(file.name, new Uint8Array(bytes));
}

/** Opens text that was pasted outside any input field, if it looks like something that the page can open. */
export async function openPasted(text: string): Promise<void> {
  const { isLogText, isOpenableText } = await loadFormatDetection();
  if (isLogText(text)) await openLogs([text]);
  else if (isOpenableText(text)) await openBytes('', new TextEncoder().encode(text));
}

/** Detects the format of the bytes, and opens them. `name` is the file's name, or '' for pasted text. */
async function openBytes(name: string, bytes: Uint8Array): Promise<void> {
  const detected = await (await loadFormatDetection()).detectFormat(bytes, name === '');
  if (isRefusal(detected)) return showFileRefusal(name, detected);
  if ('script' in detected) return openScript(name, detected.script, detected.search);
  if ('report' in detected) return openReport(detected.report);
  if ('lesson' in detected) {
    if (!lessonLoader.load) return;
    const refusal = await (
      await lazyImport(lessonLoader.load, loadFailureReporter('lessons'))
    ).open(detected.lesson);
    return refusal ? showFileRefusal(name, refusal) : undefined;
  }
  const run = withQueryOverrides(detected.run, parseQuery(detected.search ?? '', detected.run.marks));
  const { opening, beside: other, ...pace } = startOfSharedRun(run);
  controls.openWithPlayback(pace, opening, other);
  setComparedBranch(run.branches?.compared ?? null);
  const key = parseKey(run.view.follow ?? null);
  if (key !== null) controls.followKey(key);
  applyFigureOptions(detected.search);
  restoreAndVerify(run, 'file', detected.run);
}

/** Applies a figure's view and followed key to the page. The page keeps its own theme and language. */
function applyFigureOptions(search = ''): void {
  const { view, follow: key } = parseQuery(search);
  if (key !== null) controls.followKey(key);
  if (view && view !== 'terminal' && view !== 'key') useStore.setState({ view });
}

const loadAuditControls = () => lazyImport(importAuditControls, loadFailureReporter('yours'));

async function openLogs(sources: readonly (File | string)[]): Promise<void> {
  const { auditPastedText, restoreAudit, importLogs } = await loadAuditControls();
  restoreAudit();
  controls.showPanel('yours');
  await importLogs(sources, auditPastedText);
}

/**
 * Opens the output of real servers in the audit. If it cannot be parsed, the audit's panel shows it with the
 * reason.
 */
async function openReport(text: string): Promise<void> {
  if ((await loadFormatDetection()).isLogText(text)) return openLogs([text]);
  const { auditPastedText, restoreAudit } = await loadAuditControls();
  restoreAudit();
  auditPastedText(text);
  controls.showPanel('yours');
}

const showFileRefusal = (name: string, refusal: ShareRefusal): void =>
  useStore.setState({ problem: { kind: 'file', name, refusal } });

/**
 * Whether a transcript is the copy of a long served run, as Share saves it: with a hash, and with socket
 * actions.
 */
const isServedCopy = (script: Script): boolean =>
  Boolean(hashNamedIn(script)) && script.lines.some(({ text }) => /^at \S+ socket /.test(text));

/** Opens the copy of a served run, paused at its end, just as a link to the same run would. */
async function openServedCopy(opening: Opening, verdict: SharedRunInfo['verdict']): Promise<void> {
  controls.openWithPlayback({ playing: false, speed: 1, director: true }, opening);
  const shared: SharedRunInfo = { from: 'file', rules: RULES, verdict: 'pending' };
  useStore.setState({ shared });
  await controls.whenRunLoaded();
  if (useStore.getState().shared === shared)
    useStore.setState({ shared: { ...shared, from: 'transcript', verdict } });
}

/**
 * Opens a parsed transcript as the page's run. A transcript's lines may wait for replies, so it first runs in
 * the background to give each action its time. `search` is a query string with options for the playback.
 */
async function openScript(name: string, script: Script, search = ''): Promise<void> {
  const isCopy = isServedCopy(script);
  const computing: SharedRunInfo = { from: 'transcript', rules: RULES, verdict: 'pending', hints: [] };
  let status = isCopy ? { ...computing, percent: 0 } : computing;
  useStore.setState({ shared: status, problem: null });
  const result = await runTranscriptInBackground(script, (percent) => {
    if (isCopy && useStore.getState().shared === status)
      useStore.setState({ shared: (status = { ...computing, percent }) });
  });
  if (useStore.getState().shared !== status) return; // something else has been opened meanwhile
  useStore.setState({ shared: null });
  if ('mistake' in result) return showFileRefusal(name, refusalOf(script, result.mistake));
  const { end } = result.triple;
  if (isCopy)
    return openServedCopy({ ...worldOfResult(result), end, from: end }, checkScriptHash(script, result));
  const { opening, ...pace } = startOfScript(script, result, search);
  controls.openWithPlayback(pace, opening);
  applyFigureOptions(search);
  showScriptHints(script, result);
}

type ScriptResult = Exclude<TranscriptResult, { readonly mistake: Mistake }>;

const refusalOf = ({ lines }: Script, mistake: Mistake): ShareRefusal =>
  wrongLine(lines.find(({ number }) => number === mistake.line)?.text ?? '', mistake);

const worldOfResult = ({ triple: { config, seed, timeline } }: ScriptResult) => ({
  config: withTranscriptDefaults(config),
  seed,
  timeline,
  preset: findMatchingPreset(config, timeline),
});

const checkScriptHash = (script: Script, { hash }: ScriptResult): SharedRunInfo['verdict'] =>
  isSameRun(hash, hashNamedIn(script) ?? hash) ? 'same' : 'other';

function startOfScript(script: Script, result: ScriptResult, search: string) {
  const authored = authoredOf(script, result.instants);
  const { t, speed, autoplay, present } = parseQuery(search, authored.marks);
  const opening = { ...worldOfResult(result), ...authored, from: t ?? 0 };
  return { opening, playing: autoplay ?? !present, speed: speed ?? 1, director: speed === null };
}

/** Shows the notice about a transcript's doubtful lines, or about a hash that differs. */
function showScriptHints(script: Script, result: ScriptResult): void {
  const verdict = checkScriptHash(script, result);
  const parserHints = script.hints.filter(({ why }) => why !== 'outputLimit'); // that has its own notice
  // If a line has a parser hint, that explains why its command failed, so the failure is not reported too.
  const hints = [
    ...result.hints.filter(
      ({ line, why }) => why !== 'command' || !parserHints.some((hint) => hint.line === line),
    ),
    ...parserHints,
  ];
  if (hints.length > 0 || verdict === 'other')
    useStore.setState({ shared: { from: 'transcript', rules: RULES, verdict, hints } });
}

function startOfSharedRun(run: SharedRun) {
  const { speed, director } = run.view;
  const other = run.beside && openingOfSharedRun(run.beside);
  return { opening: openingOfSharedRun(run), beside: other, playing: false, speed, director };
}

const openingOfSharedRun = ({ config, seed, timeline, at, view, ...run }: SharedRun): Opening => ({
  ...authoredIn(run),
  config,
  seed,
  timeline,
  // Older links do not store which actions are set-up. For listed servers, actions at time 0 count as set-up.
  ...setUpIn(
    view.setUp ?? (config.servers.length > 0 && !run.isAuthored && timeline[0]?.at === 0 ? [0] : undefined),
  ),
  from: at,
  since: view.since,
  preset: findMatchingPreset(config, timeline),
  storedRules: run.rules,
  ...(run.branches && { ...authoredIn(run.branches), ...openingOfBranches(config, run.branches) }),
});

function openingOfBranches(config: SharedRun['config'], { all, current, given }: SharedBranches) {
  const branches = { all, current, given };
  const timeline = givenActionsOf(branches);
  return { branches, timeline, preset: findMatchingPreset(config, timeline) };
}

/**
 * Restores a shared run's panels, waits until the run has reached its saved instant, and then checks its
 * hash. `stored` is the run as it was shared, before the URL's parameters were applied.
 */
function restoreAndVerify(run: SharedRun, from: SharedRunInfo['from'], stored = run): void {
  const idle = from === 'file' ? idleAction(run) : null;
  // A link never has the text of a pasted deployment, so the audit's panel would be an empty form.
  const isPasted = run.view.panels.includes('yours') && run.config.servers.length > 0;
  // The panel that starts a comparison would stand in the place of its result.
  const panelNames = run.view.panels.filter(
    (name) => name !== 'yours' && !(run.beside && name === 'compare'),
  );
  const shared: SharedRunInfo = {
    from,
    rules: run.rules,
    verdict: 'pending',
    idle,
    ...(isPasted && { isPasted }),
  };
  const { settings } = useStore.getState();
  const panels = Object.fromEntries(panelNames.map((name) => [name, true]));
  useStore.setState({ shared, settings: { ...settings, panels } }); // for this visit only
  updatePair({ title: (run.beside && run.view.title) ?? '' });
  let isOver = false;
  const unsubscribe = frames.subscribe((frame) => {
    const { shared: current, run: opened } = useStore.getState();
    if (isOver || (current === shared && (opened?.number !== frame.run || frame.at < run.at))) return;
    isOver = true;
    queueMicrotask(() => unsubscribe());
    if (current === shared) void finishOpening(run, shared, stored);
  });
}

/**
 * Compares a run with the hash that it was shared with. The result is 'unknown' without a hash, or if
 * `record` is from another instant.
 */
const checkRunHash = ({ at, hash }: SharedRun, record: RunRecord | null): SharedRunInfo['verdict'] =>
  record?.triple.end !== at || hash === null ? 'unknown' : isSameRun(record.hash, hash) ? 'same' : 'other';

const loadReplay = () =>
  lazyImport(
    () => import('./replayStoredRun.ts'),
    () => reportLoadFailure(),
  );

/** Restores the selection, checks the hashes, and starts playing if the run was shared playing. */
async function finishOpening(run: SharedRun, shared: SharedRunInfo, stored: SharedRun): Promise<void> {
  const { view } = run;
  controls.select(view.selection);
  const [record, comparedRecord] = await Promise.all([
    controls.fetchRunRecord(),
    controls.fetchRunRecord(beside),
  ]);
  if (useStore.getState().shared !== shared) return; // another run has been opened meanwhile
  if (view.as && useStore.getState().run?.processes.includes(view.as)) controls.showBeliefsOf(view.as);
  const hasComparedChanged = run.beside && checkRunHash(run.beside, comparedRecord) === 'other';
  const verdict = hasComparedChanged ? 'other' : checkRunHash(run, record);
  const settled = { ...shared, verdict };
  useStore.setState({ shared: settled });
  if (view.playing) controls.play();
  if (verdict !== 'unknown' || stored.rules === RULES) return;
  if (!(await (await loadReplay()).replaysToOtherHash(stored))) return;
  if (useStore.getState().shared === settled) useStore.setState({ shared: { ...shared, verdict: 'other' } });
}
