// Decides what a further paste does to the audited deployment: it is added, supersedes older output, or
// replaces everything.
// Boundary: pure. controls.ts shows the result, and keeps the state for undo.
import { modelOf, splitNames } from '../../verdict/index.ts';
import type { Answers, Model, ModelRefusal } from '../../verdict/index.ts';
import { isSameDeployment, mapServerNames, readTopology, appendLaterPaste } from '../../read/index.ts';
import type { NoTopology, Topology } from '../../read/index.ts';
import type { PasteEffect } from '../../texts/panel.ts';

/** A pasted text with the model of the deployment that it describes. */
export interface ParsedDeployment {
  readonly text: string;
  readonly model: Model;
}

export interface RefusedText {
  readonly text: string;
  readonly why: NoTopology | ModelRefusal;
}

export interface PasteDecision {
  readonly effect: PasteEffect;
  readonly taken: ParsedDeployment | RefusedText;
  /**
   * The deployment that the opposite choice would give: the new text alone if it was added, or both texts if
   * it replaced the earlier one.
   */
  readonly other: ParsedDeployment | null;
}

/** Parses a pasted text into a model, or returns why it cannot. `answersFor` supplies the user's answers. */
export function parseDeployment(
  text: string,
  answersFor: (topology: Topology) => Answers = () => ({}),
): ParsedDeployment | RefusedText {
  const topology = readTopology(text);
  const model = 'why' in topology ? topology : modelOf(topology, answersFor(topology));
  return 'why' in model ? { text, why: model } : { text, model };
}

/**
 * Returns the user's earlier answers that are still valid for a new topology, with its names for the servers.
 */
function carryOverAnswers({ topology: earlier, answers, assumptions }: Model, topology: Topology): Answers {
  const names = mapServerNames(earlier, topology);
  const renamed = (name: string): string => names.get(name) ?? name;
  const lists = new Set<string>(
    assumptions.flatMap(({ key, input }) => (input.type === 'servers' ? key : [])),
  );
  const all = Object.entries(answers).map(([key, value]): [string, string] => [
    key.replace(/^(host:|zone:)(.*)/, (_, what: string, name: string) => what + renamed(name)),
    lists.has(key) ? splitNames(value).map(renamed).join() : value,
  ]);
  const model = modelOf(topology, Object.fromEntries(all));
  if ('why' in model) return {};
  return Object.fromEntries(all.filter(([key]) => model.wrongAnswers.every((wrong) => wrong.key !== key)));
}

/** Decides what a paste does when a deployment has already been parsed. */
function decideFurtherPaste(before: ParsedDeployment, text: string, mustAdd: boolean): PasteDecision {
  const alone = parseDeployment(text);
  const join = (both: string) =>
    parseDeployment(both, (topology) => carryOverAnswers(before.model, topology));
  if ('model' in alone && !isSameDeployment(before.model.topology, alone.model.topology)) {
    const both = join(`${before.text.trimEnd()}\n\n${text}`);
    if (mustAdd) return { effect: 'added', taken: both, other: alone };
    return { effect: 'replaced', taken: alone, other: 'model' in both ? both : null };
  }
  const { text: both, hasSuperseded } = appendLaterPaste(before.text, text);
  const other = 'model' in alone ? alone : null;
  return { effect: hasSuperseded ? 'updated' : 'added', taken: join(both), other };
}

/**
 * Decides whether a pasted text is added to the earlier one or replaces it. `before` may be an incomplete
 * text that waits for more, such as a table of pods. With `mustAdd`, a text about another deployment is added
 * too.
 */
export function decidePaste(
  before: ParsedDeployment | RefusedText | null,
  text: string,
  mustAdd = false,
): PasteDecision {
  if (before && 'model' in before) return decideFurtherPaste(before, text, mustAdd);
  const isWaiting = before?.why.why === 'incomplete' && !before.why.isAlone;
  const both = isWaiting ? parseDeployment(appendLaterPaste(before.text, text).text) : null;
  const fits = both && ('model' in both || both.why.why === 'incomplete');
  return { effect: 'replaced', taken: fits ? both : parseDeployment(text), other: null };
}

/**
 * Parses the edited text of the paste field. The user's answers carry over if it is still the same
 * deployment.
 */
export function decideEdit(before: ParsedDeployment, text: string): PasteDecision {
  const isSame = (topology: Topology): boolean => isSameDeployment(before.model.topology, topology);
  const taken = parseDeployment(text, (topology) =>
    isSame(topology) ? carryOverAnswers(before.model, topology) : {},
  );
  return {
    effect: 'model' in taken && isSame(taken.model.topology) ? 'edited' : 'replaced',
    taken,
    other: null,
  };
}
