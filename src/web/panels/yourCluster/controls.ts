// A person's own cluster: reads the text, takes answers and questions, and has the losses measured.
// Boundary: audit/verdict judges, and workers run the trials. The panel loads this file.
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

/** `outcomes`: the finished trials of this text, by transcript. */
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
  judge(model);
}

/** If the text says nothing, the one before stays. */
function take({ effect, taken, other }: Choice): void {
  const { key, pasting } = useYours.getState();
  useYours.setState({ unread: [] });
  if ('why' in taken) return useYours.setState({ refusal: taken, pasting: pasting ?? 'new' });
  const before = present();
  show(taken, effect === 'replaced' ? newKey() : key, before && { effect, before, key, other });
}

/** Reads the whole text, and shows its verdict. */
export function read(text: string): void {
  const before = present();
  take(before ? choiceForEdit(before, text) : { effect: 'replaced', taken: readingOf(text), other: null });
}

/** A text about the deployment that is judged is added to it. One about another deployment replaces it. */
export const readMore = (text: string): void =>
  take(choiceForPaste(present() ?? useYours.getState().refusal, text));

/** For "Add it", which replaces nothing. */
export const add = (text: string): void => take(choiceForPaste(present(), text, true));

export function undoPaste(): void {
  const { lastPaste } = useYours.getState();
  if (lastPaste) show(lastPaste.before, lastPaste.key, null);
}

/** Adds the text that has replaced the one before, or shows alone the one that was added. */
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

/** Judges the text that this tab had before a reload, unless there is a later one. The stage stays as it is. */
export function recall(): boolean {
  const { audit, refusal } = useYours.getState();
  const [kept] = audit || refusal ? [] : keptYours();
  const reading = kept && readingOf(kept.text, () => kept.answers);
  if (!kept || !reading || 'why' in reading) return false;
  useYours.setState({ key: kept.key, text: kept.text, pasting: null });
  measure(auditOf(reading.model));
  return true;
}

/** Shows the verdict on a deployment that this tab has had. False if it is not known any more. */
export function returnTo(key: string): boolean {
  if (key === useYours.getState().key) {
    paste(null);
    showVerdict();
    return true;
  }
  const kept = keptYours().find((one) => one.key === key);
  const reading = kept && readingOf(kept.text, () => kept.answers);
  if (!reading || 'why' in reading) return false;
  show(reading, key, null);
  return true;
}

export { showVerdict };
export { takeLogs } from './logControls';

export const paste = (pasting: 'new' | 'more' | null): void =>
  useYours.setState({ pasting, refusal: null, unread: [] });

/** False if the value is not one that this assumption can have. */
export function answer(key: string, value: string): boolean {
  const before = useYours.getState().audit?.model;
  if (!before) return false;
  const model = modelOf(before.topology, { ...before.answers, [key]: value });
  if ('why' in model || model.wrongAnswers.some((wrong) => wrong.key === key)) return false;
  useYours.setState({ lastPaste: null }); // to undo it now would lose this answer
  judge(model);
  return true;
}

export function ask(change: Partial<LossQuestion>): void {
  const { question, open } = useYours.getState();
  useYours.setState({ question: { ...question, ...change }, open: change.chosen ? 'chosen' : open });
  measure();
}

export const openRow = (open: string | null): void => useYours.setState({ open });

function judge(model: Model): void {
  const { key, question, text } = useYours.getState();
  useYours.setState({ isKept: keepYours({ key, text: withoutSecrets(text), answers: model.answers }) });
  const runs = (name: string): boolean =>
    !model.dead.includes(name) && model.config.servers.some((server) => server.name === name);
  measure(auditOf(model), { ...question, chosen: question.chosen.filter(runs) });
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

/** Plans the rows, and starts the trials that are still missing. */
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
    done,
    wanted,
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

/** Goes on after a stop, or after the time was up. */
export const resume = (): void => measure();

function onOutcomes(transcript: string, outcomes: readonly Outcome[]): void {
  held.outcomes.set(transcript, [...outcomesOf(transcript), ...outcomes]);
  useYours.setState(({ summaries, done }) => ({
    done: done + outcomes.length,
    summaries: withSummaries(summaries, [transcript]),
  }));
}

export function stop(): void {
  held.study?.stop();
  held.study = null;
  useYours.setState({ isRunning: false });
}
