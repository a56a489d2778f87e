// What a further text does to the deployment on the page: it is added, supersedes older output, or replaces everything.
// Boundary: pure. yours.ts shows the result, and keeps the way back.
import { modelOf, namesIn } from '../../../audit/verdict';
import type { Answers, Model, NoModel } from '../../../audit/verdict';
import { isSameDeployment, laterNames, readTopology, withLaterText } from '../../../audit/read';
import type { NoTopology, Topology } from '../../../audit/read';
import type { PasteEffect } from '../../../audit/texts/yours';

export interface Reading {
  readonly text: string;
  readonly model: Model;
}

export interface Refused {
  readonly text: string;
  readonly why: NoTopology | NoModel;
}

export interface Choice {
  readonly effect: PasteEffect;
  readonly taken: Reading | Refused;
  /** The text alone if it was added, and the other way round. */
  readonly other: Reading | null;
}

export function readingOf(
  text: string,
  answersFor: (topology: Topology) => Answers = () => ({}),
): Reading | Refused {
  const topology = readTopology(text);
  const model = 'why' in topology ? topology : modelOf(topology, answersFor(topology));
  return 'why' in model ? { text, why: model } : { text, model };
}

/** The answers that a later text leaves open, with the names that it gives the servers. */
function carriedOver({ topology: earlier, answers, assumptions }: Model, topology: Topology): Answers {
  const names = laterNames(earlier, topology);
  const renamed = (name: string): string => names.get(name) ?? name;
  const lists = new Set<string>(
    assumptions.flatMap(({ key, input }) => (input.type === 'servers' ? key : [])),
  );
  const all = Object.entries(answers).map(([key, value]): [string, string] => [
    key.replace(/^(host:|zone:)(.*)/, (_, what: string, name: string) => what + renamed(name)),
    lists.has(key) ? namesIn(value).map(renamed).join() : value,
  ]);
  const model = modelOf(topology, Object.fromEntries(all));
  if ('why' in model) return {};
  return Object.fromEntries(all.filter(([key]) => model.wrongAnswers.every((wrong) => wrong.key !== key)));
}

/** For a text that arrives beside the one that is judged. */
function choiceForMore(before: Reading, text: string, mustAdd: boolean): Choice {
  const alone = readingOf(text);
  const join = (both: string) => readingOf(both, (topology) => carriedOver(before.model, topology));
  if ('model' in alone && !isSameDeployment(before.model.topology, alone.model.topology)) {
    const both = join(`${before.text.trimEnd()}\n\n${text}`);
    if (mustAdd) return { effect: 'added', taken: both, other: alone };
    return { effect: 'replaced', taken: alone, other: 'model' in both ? both : null };
  }
  const { text: both, hasSuperseded } = withLaterText(before.text, text);
  const other = 'model' in alone ? alone : null;
  return { effect: hasSuperseded ? 'updated' : 'added', taken: join(both), other };
}

/** `before` may be a text that waits for more, such as a table of pods. With `mustAdd`, another deployment replaces nothing. */
export function choiceForPaste(before: Reading | Refused | null, text: string, mustAdd = false): Choice {
  if (before && 'model' in before) return choiceForMore(before, text, mustAdd);
  const isWaiting = before?.why.why === 'incomplete' && !before.why.isAlone;
  const both = isWaiting ? readingOf(withLaterText(before.text, text).text) : null;
  const fits = both && ('model' in both || both.why.why === 'incomplete');
  return { effect: 'replaced', taken: fits ? both : readingOf(text), other: null };
}

/** For the text of the field that holds all of it. */
export function choiceForEdit(before: Reading, text: string): Choice {
  const isSame = (topology: Topology): boolean => isSameDeployment(before.model.topology, topology);
  const taken = readingOf(text, (topology) => (isSame(topology) ? carriedOver(before.model, topology) : {}));
  return {
    effect: 'model' in taken && isSame(taken.model.topology) ? 'edited' : 'replaced',
    taken,
    other: null,
  };
}
