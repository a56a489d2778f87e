// Decides what a further paste does to the audited deployment: it is added, supersedes older output, or
// replaces everything.
// Boundary: pure. controls.ts shows the result, and keeps the state for undo.
import { modelOf, namesIn } from '../../../audit/verdict';
import type { Answers, Model, NoModel } from '../../../audit/verdict';
import { isSameDeployment, laterNames, readTopology, withLaterText } from '../../../audit/read';
import type { NoTopology, Topology } from '../../../audit/read';
import type { PasteEffect } from '../../../audit/texts/yours';

/** A pasted text with the model of the deployment that it describes. */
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
  /** The alternative: the new text alone if it was added, or both texts if it replaced the earlier one. */
  readonly other: Reading | null;
}

/** Parses a pasted text into a model, or returns why it cannot. `answersFor` supplies the user's answers. */
export function readingOf(
  text: string,
  answersFor: (topology: Topology) => Answers = () => ({}),
): Reading | Refused {
  const topology = readTopology(text);
  const model = 'why' in topology ? topology : modelOf(topology, answersFor(topology));
  return 'why' in model ? { text, why: model } : { text, model };
}

/**
 * Returns the user's earlier answers that are still valid for a new topology, with its names for the servers.
 */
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

/** Decides what a paste does when a deployment has already been parsed. */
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

/**
 * Decides whether a pasted text is added to the earlier one or replaces it. `before` may be an incomplete
 * text that waits for more, such as a table of pods. With `mustAdd`, a text about another deployment is added
 * too.
 */
export function choiceForPaste(before: Reading | Refused | null, text: string, mustAdd = false): Choice {
  if (before && 'model' in before) return choiceForMore(before, text, mustAdd);
  const isWaiting = before?.why.why === 'incomplete' && !before.why.isAlone;
  const both = isWaiting ? readingOf(withLaterText(before.text, text).text) : null;
  const fits = both && ('model' in both || both.why.why === 'incomplete');
  return { effect: 'replaced', taken: fits ? both : readingOf(text), other: null };
}

/**
 * Parses the edited text of the paste field. The user's answers carry over if it is still the same
 * deployment.
 */
export function choiceForEdit(before: Reading, text: string): Choice {
  const isSame = (topology: Topology): boolean => isSameDeployment(before.model.topology, topology);
  const taken = readingOf(text, (topology) => (isSame(topology) ? carriedOver(before.model, topology) : {}));
  return {
    effect: 'model' in taken && isSame(taken.model.topology) ? 'edited' : 'replaced',
    taken,
    other: null,
  };
}
