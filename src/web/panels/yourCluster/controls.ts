// The actions of the audit panel: they parse pasted text, apply the user's answers and choices, and start the
// trials that measure each loss.
// Boundary: audit/verdict makes the verdict, and workers run the trials. This file is lazy loaded with the
// panel.
import { auditOf, modelOf } from '../../../audit/verdict';
import type { Model } from '../../../audit/verdict';
import type { Outcome } from '../../../runs/study/outcome';
import { summarise } from '../../../runs/study/summary';
import { withoutSecrets } from '../../../audit/read';
import { rowsOf, usualQuestion, wantedRuns } from '../../../audit/trials/rows';
import type { LossQuestion, Summaries } from '../../../audit/trials/rows';
import { startStudy } from '../../../worker/page/study';
import type { Study } from '../../../worker/page/study';
import { turnsOf } from '../../../worker/page/turns';
import { keepYours, keptYours } from './kept';
import { showVerdict } from './stage';
import { fail, useYours } from './state';
import type { LastPaste } from './state';
import { choiceForEdit, choiceForPaste, readingOf } from './pasting';
import type { Choice, Reading } from './pasting';

/** The running study, and a cache of the finished runs for the current text, by transcript. */
const held: { study: Study | null; readonly outcomes: Map<string, readonly Outcome[]> } = {
  study: null,
  outcomes: new Map(),
};

function present(): Reading | null {
  const { text, audit } = useYours.getState();
  return audit && { text, model: audit.model };
}

const newKey = (): string => Math.random().toString(36).slice(2);

function show({ text, model }: Reading, key: string, lastPaste: LastPaste | null): void {
  const { key: before, question } = useYours.getState();
  held.outcomes.clear();
  useYours.setState({ key, text, lastPaste, pasting: null, tab: 'losses', open: null });
  useYours.setState({ question: key === before ? { ...question, chosen: [] } : usualQuestion });
  /** Stores a model, audits it, starts its trials, and shows its verdict. */
  judge(model);
}

/**
 * Shows the result of a paste. If the text was refused, this shows the reason and keeps the earlier
 * deployment.
 */
function take({ effect, taken, other }: Choice): void {
  const { key, pasting } = useYours.getState();
  useYours.setState({ unread: [] });
  if ('why' in taken) return useYours.setState({ refusal: taken, pasting: pasting ?? 'new' });
  const before = present();
  show(taken, effect === 'replaced' ? newKey() : key, before && { effect, before, key, other });
}

/** Parses the whole text of the paste field, and shows its verdict. */
export function read(text: string): void {
  const before = present();
  take(before ? choiceForEdit(before, text) : { effect: 'replaced', taken: readingOf(text), other: null });
}

/**
 * Handles a further paste. A text about the current deployment is added to it, and one about another
 * deployment replaces it.
 */
export const readMore = (text: string): void =>
  take(choiceForPaste(present() ?? useYours.getState().refusal, text));

/** Adds a text to the current deployment, and never replaces it. The "Add it" button calls this. */
export const add = (text: string): void => take(choiceForPaste(present(), text, true));

export function undoPaste(): void {
  const { lastPaste } = useYours.getState();
  if (lastPaste) show(lastPaste.before, lastPaste.key, null);
}

/**
 * Switches the latest paste to its alternative: adds a text that replaced the earlier one, or shows an added
 * text alone.
 */
export function pasteOtherWay(): void {
  const { lastPaste } = useYours.getState();
  const now = present();
  if (!lastPaste?.other) return;
  const isAdded = lastPaste.effect === 'replaced';
  const key = isAdded ? lastPaste.key : newKey();
  show(lastPaste.other, key, {
    ...lastPaste,
    effect: isAdded ? 'added' : 'alone',
    other: isAdded ? now : null,
  });
}

/**
 * Restores the audit that this tab had before a reload, unless it already has a newer one. The stage does not
 * change. Returns whether it restored one.
 */
export function recall(): boolean {
  const { audit, refusal } = useYours.getState();
  const [saved] = audit || refusal ? [] : keptYours();
  const reading = saved && readingOf(saved.text, () => saved.answers);
  if (!saved || !reading || 'why' in reading) return false;
  useYours.setState({ key: saved.key, text: saved.text, pasting: null });
  measure(auditOf(reading.model));
  return true;
}

/**
 * Shows the verdict of a deployment that this tab has audited, by its key. Returns false if it is no longer
 * stored.
 */
export function returnTo(key: string): boolean {
  if (key === useYours.getState().key) {
    paste(null);
    showVerdict();
    return true;
  }
  const saved = keptYours().find((one) => one.key === key);
  const reading = saved && readingOf(saved.text, () => saved.answers);
  if (!reading || 'why' in reading) return false;
  show(reading, key, null);
  return true;
}

export { showVerdict };
export { takeLogs } from './logControls';

/** Shows the paste form to replace the text (`new`) or add to it (`more`), or hides it (null). */
export const paste = (pasting: 'new' | 'more' | null): void =>
  useYours.setState({ pasting, refusal: null, unread: [] });

/** Sets the user's value for an assumption, and audits again. Returns false if the value is invalid. */
export function answer(key: string, value: string): boolean {
  const before = useYours.getState().audit?.model;
  if (!before) return false;
  const model = modelOf(before.topology, { ...before.answers, [key]: value });
  if ('why' in model || model.wrongAnswers.some((wrong) => wrong.key === key)) return false;
  useYours.setState({ lastPaste: null }); // to undo it now would lose this answer
  judge(model);
  return true;
}

/** Changes what the rows ask about, such as the kind of fault or another timeout, and measures them again. */
export function ask(change: Partial<LossQuestion>): void {
  const { question, open } = useYours.getState();
  useYours.setState({ question: { ...question, ...change }, open: change.chosen ? 'chosen' : open });
  measure();
}

export const openRow = (open: string | null): void => useYours.setState({ open });

function judge(model: Model): void {
  const { key, question, text } = useYours.getState();
  useYours.setState({ isKept: keepYours({ key, text: withoutSecrets(text), answers: model.answers }) });
  const isRunningServer = (name: string): boolean =>
    !model.dead.includes(name) && model.config.servers.some((server) => server.name === name);
  measure(auditOf(model), { ...question, chosen: question.chosen.filter(isRunningServer) });
  showVerdict();
}

export const outcomesOf = (transcript: string): readonly Outcome[] => held.outcomes.get(transcript) ?? [];

function withSummaries(before: Summaries, transcripts: readonly string[]): Summaries {
  const summaries = new Map(before);
  for (const transcript of transcripts) {
    const summary = summarise(outcomesOf(transcript));
    if (summary) summaries.set(transcript, summary);
  }
  return summaries;
}

/** Computes the rows of the audit, and starts the trials that are still missing. */
function measure(audit = useYours.getState().audit, question = useYours.getState().question): void {
  stop();
  if (!audit) return;
  const rows = rowsOf(audit, question);
  const runs = wantedRuns(rows);
  const transcripts = [...runs.keys()];
  const done = transcripts.reduce((sum, transcript) => sum + outcomesOf(transcript).length, 0);
  const wanted = [...runs.values()].reduce((sum, count) => sum + count, 0);
  const summaries = withSummaries(new Map(), transcripts);
  useYours.setState({
    audit,
    question,
    rows,
    summaries,
    runsDone: done,
    runsWanted: wanted,
    isRunning: done < wanted,
    refusal: null,
    failure: null,
  });
  if (done >= wanted) return;
  const turns = turnsOf(runs, (transcript) => outcomesOf(transcript).map(({ seed }) => seed));
  const study = startStudy(turns, onOutcomes);
  held.study = study;
  void study.done.catch(fail).then(() => held.study === study && stop());
}

/** Continues the trials after the user or the time limit has stopped them. */
export const resume = (): void => measure();

function onOutcomes(transcript: string, outcomes: readonly Outcome[]): void {
  held.outcomes.set(transcript, [...outcomesOf(transcript), ...outcomes]);
  useYours.setState(({ summaries, runsDone: done }) => ({
    runsDone: done + outcomes.length,
    summaries: withSummaries(summaries, [transcript]),
  }));
}

export function stop(): void {
  held.study?.stop();
  held.study = null;
  useYours.setState({ isRunning: false });
}
