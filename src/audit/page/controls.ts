// The actions of the audit panel: they parse pasted text, apply the user's answers and choices, and start the
// trials that measure each loss.
// Boundary: audit/verdict makes the verdict, and workers run the trials. This file is lazy loaded with the
// panel.
import { auditOf, modelOf } from '../verdict/index.ts';
import type { Model } from '../verdict/index.ts';
import type { Outcome } from '../../runs/study/outcome.ts';
import { summarise } from '../../runs/study/summary.ts';
import type { NoStageVerdict } from '../texts/panel.ts';
import { withoutSecrets } from '../read/index.ts';
import { buildLossRows, defaultLossQuestion, requiredRunCounts } from '../trials/rows.ts';
import type { LossQuestion, SummariesByTranscript } from '../trials/rows.ts';
import { startStudy } from '../../worker/page/study.ts';
import type { Pool } from '../../worker/page/pool.ts';
import { createTrialScheduler } from '../../worker/page/trialScheduler.ts';
import { saveDeployment, loadSavedDeployments } from './savedDeployments.ts';
import { showVerdict } from './stage/stage.ts';
import { isOfStage, reportRunFailure, useYourCluster } from './state.ts';
import type { LastPaste } from './state.ts';
import { decideEdit, decidePaste, parseDeployment } from './paste/pasting.ts';
import type { PasteDecision, ParsedDeployment } from './paste/pasting.ts';

/** The running study, and a cache of the finished runs for the current text, by transcript. */
const trials: { study: Pool | null; readonly outcomes: Map<string, readonly Outcome[]> } = {
  study: null,
  outcomes: new Map(),
};

function currentDeployment(): ParsedDeployment | null {
  const { text, audit } = useYourCluster.getState();
  return audit && !audit.model.topology.isSimulated ? { text, model: audit.model } : null;
}

const newKey = (): string => Math.random().toString(36).slice(2);

function showDeployment({ text, model }: ParsedDeployment, key: string, lastPaste: LastPaste | null): void {
  const { key: before, question } = useYourCluster.getState();
  trials.outcomes.clear();
  useYourCluster.setState({ key, text, lastPaste, pasting: null, tab: 'losses', open: null });
  useYourCluster.setState({ question: key === before ? { ...question, chosen: [] } : defaultLossQuestion });
  auditModel(model);
}

/** Shows the audit of the world on the stage, or the reason why it has none. */
export function showStageModel(model: Model | NoStageVerdict): void {
  const state = useYourCluster.getState();
  stopTrials();
  trials.outcomes.clear();
  if (!isOfStage(state)) useYourCluster.setState({ key: '', lastPaste: null, open: null, tab: 'losses' });
  if (!isOfStage(state) || !state.audit) useYourCluster.setState({ question: defaultLossQuestion });
  if (typeof model === 'string') useYourCluster.setState({ audit: null, unjudged: model });
  else auditModel(model);
}

/**
 * Shows the result of a paste. If the text was refused, this shows the reason and keeps the earlier
 * deployment.
 */
function applyPaste({ effect, taken, other }: PasteDecision): void {
  const { key, pasting } = useYourCluster.getState();
  useYourCluster.setState({ unread: [] });
  if ('why' in taken) return useYourCluster.setState({ refusal: taken, pasting: pasting ?? 'new' });
  const before = currentDeployment();
  showDeployment(taken, effect === 'replaced' ? newKey() : key, before && { effect, before, key, other });
}

/** Parses the whole text of the paste field, and shows its verdict. */
export function auditText(text: string): void {
  const before = currentDeployment();
  applyPaste(
    before ? decideEdit(before, text) : { effect: 'replaced', taken: parseDeployment(text), other: null },
  );
}

/**
 * Handles a further paste. A text about the current deployment is added to it, and one about another
 * deployment replaces it.
 */
export const auditPastedText = (text: string): void =>
  applyPaste(decidePaste(currentDeployment() ?? useYourCluster.getState().refusal, text));

/** Adds a text to the current deployment, and never replaces it. The "Add it" button calls this. */
export const addPastedText = (text: string): void => applyPaste(decidePaste(currentDeployment(), text, true));

export function undoPaste(): void {
  const { lastPaste } = useYourCluster.getState();
  if (lastPaste) showDeployment(lastPaste.before, lastPaste.key, null);
}

/**
 * Switches the latest paste to its alternative: adds a text that replaced the earlier one, or shows an added
 * text alone.
 */
export function switchPasteEffect(): void {
  const { lastPaste } = useYourCluster.getState();
  const now = currentDeployment();
  if (!lastPaste?.other) return;
  const isAdded = lastPaste.effect === 'replaced';
  const key = isAdded ? lastPaste.key : newKey();
  showDeployment(lastPaste.other, key, {
    ...lastPaste,
    effect: isAdded ? 'added' : 'alone',
    other: isAdded ? now : null,
  });
}

/**
 * Restores the audit that this tab had before a reload, unless it already has a newer one. The stage does not
 * change. Returns whether it restored one.
 */
export function restoreAudit(): boolean {
  const [saved] = currentDeployment() || useYourCluster.getState().refusal ? [] : loadSavedDeployments();
  const reading = saved && parseDeployment(saved.text, () => saved.answers);
  if (!saved || !reading || 'why' in reading) return false;
  useYourCluster.setState({ key: saved.key, text: saved.text, pasting: null });
  startTrials(auditOf(reading.model));
  return true;
}

/**
 * Shows the verdict of a deployment that this tab has audited, by its key. Returns false if it is no longer
 * stored.
 */
export function returnToAudit(key: string): boolean {
  if (key === useYourCluster.getState().key) {
    setPasteMode(null);
    showVerdict();
    return true;
  }
  const saved = loadSavedDeployments().find((one) => one.key === key);
  const reading = saved && parseDeployment(saved.text, () => saved.answers);
  if (!reading || 'why' in reading) return false;
  showDeployment(reading, key, null);
  return true;
}

export { showVerdict };
export { importLogs } from './logs/logControls.ts';

/** Shows the paste form to replace the text (`new`) or add to it (`more`), or hides it (null). */
export const setPasteMode = (pasting: 'new' | 'more' | null): void =>
  useYourCluster.setState({ pasting, refusal: null, unread: [] });

/** Sets the user's value for an assumption, and audits again. Returns false if the value is invalid. */
export function answerAssumption(key: string, value: string): boolean {
  const before = useYourCluster.getState().audit?.model;
  if (!before) return false;
  const model = modelOf(before.topology, { ...before.answers, [key]: value });
  if ('why' in model || model.wrongAnswers.some((wrong) => wrong.key === key)) return false;
  useYourCluster.setState({ lastPaste: null }); // to undo it now would lose this answer
  auditModel(model);
  return true;
}

/** Changes what the rows ask about, such as the kind of fault or another timeout, and measures them again. */
export function changeQuestion(change: Partial<LossQuestion>): void {
  const { question, open } = useYourCluster.getState();
  useYourCluster.setState({ question: { ...question, ...change }, open: change.chosen ? 'chosen' : open });
  startTrials();
}

export const openRow = (open: string | null): void => useYourCluster.setState({ open });

export const pointAtRow = (pointed: string): void => useYourCluster.setState({ pointed });

export function leaveRow(key: string): void {
  if (useYourCluster.getState().pointed === key) useYourCluster.setState({ pointed: null });
}

/** Audits a model, and starts its trials. A pasted one is also stored, and put on the stage with its verdict. */
function auditModel(model: Model): void {
  const { key, question, text } = useYourCluster.getState();
  const isRunningServer = (name: string): boolean =>
    !model.dead.includes(name) && model.config.servers.some((server) => server.name === name);
  startTrials(auditOf(model), { ...question, chosen: question.chosen.filter(isRunningServer) });
  if (model.topology.isSimulated) return;
  useYourCluster.setState({
    isKept: saveDeployment({ key, text: withoutSecrets(text), answers: model.answers }),
  });
  showVerdict();
}

export const outcomesOf = (transcript: string): readonly Outcome[] => trials.outcomes.get(transcript) ?? [];

function withSummaries(before: SummariesByTranscript, transcripts: readonly string[]): SummariesByTranscript {
  const summaries = new Map(before);
  for (const transcript of transcripts) {
    const summary = summarise(outcomesOf(transcript));
    if (summary) summaries.set(transcript, summary);
  }
  return summaries;
}

/** Computes the rows of the audit, and starts the trials that are still missing. */
function startTrials(
  audit = useYourCluster.getState().audit,
  question = useYourCluster.getState().question,
): void {
  stopTrials();
  if (!audit) return;
  const rows = buildLossRows(audit, question);
  const runs = requiredRunCounts(rows);
  const transcripts = [...runs.keys()];
  const done = transcripts.reduce((sum, transcript) => sum + outcomesOf(transcript).length, 0);
  const wanted = [...runs.values()].reduce((sum, count) => sum + count, 0);
  const summaries = withSummaries(new Map(), transcripts);
  useYourCluster.setState({
    audit,
    question,
    rows,
    summaries,
    runsDone: done,
    runsWanted: wanted,
    isRunning: done < wanted,
    refusal: null,
    unjudged: null,
    failure: null,
  });
  if (done >= wanted) return;
  const turns = createTrialScheduler(runs, (transcript) => outcomesOf(transcript).map(({ seed }) => seed));
  const study = startStudy(turns, onOutcomes);
  trials.study = study;
  void study.done.catch(reportRunFailure).then(() => trials.study === study && stopTrials());
}

/** Continues the trials after the user or the time limit has stopped them. */
export const resumeTrials = (): void => startTrials();

function onOutcomes(transcript: string, outcomes: readonly Outcome[]): void {
  trials.outcomes.set(transcript, [...outcomesOf(transcript), ...outcomes]);
  useYourCluster.setState(({ summaries, runsDone: done }) => ({
    runsDone: done + outcomes.length,
    summaries: withSummaries(summaries, [transcript]),
  }));
}

export function stopTrials(): void {
  trials.study?.stop();
  trials.study = null;
  useYourCluster.setState({ isRunning: false });
}
