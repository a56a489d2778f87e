// Who has no part in what the headline says. Such a node or link recedes in every view, unless something is wrong with it. Pure.
import type { StageInput } from './stage';

/** The number of the subject's first nodes that have a label at every size, even on a phone. */
export const LABELLED = 3;

export const isBystander = (name: string, { subject, selection, highlight }: StageInput): boolean =>
  subject !== undefined &&
  subject.nodes.length > 0 &&
  !subject.nodes.includes(name) &&
  !subject.link?.includes(name) &&
  selection !== name &&
  !highlight.includes(name);

/** It has a label at every size. */
export const isLabelled = (name: string, { subject }: Pick<StageInput, 'subject'>): boolean =>
  subject?.nodes.slice(0, LABELLED).includes(name) ?? false;
