// Who has no part in what the headline says. Such a node or link recedes in every view, unless something is wrong with it. Pure.
import type { StageInput } from './stage';

export const isBystander = (name: string, { subject, selection, highlight }: StageInput): boolean =>
  subject !== undefined &&
  subject.nodes.length > 0 &&
  !subject.nodes.includes(name) &&
  !subject.link?.includes(name) &&
  selection !== name &&
  !highlight.includes(name);
