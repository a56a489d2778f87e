// Turns the stage's input into the picture of an audited deployment.
// Boundary: symptomTexts.ts replaces the labels.
import type { StageInput, WhatIf } from './input.ts';

/** Adds the loss in question, and shows each replica without a known master as the replica that it is. */
export const withWhatIf = (input: StageInput, whatIf: WhatIf | null): StageInput => ({
  ...input,
  whatIf,
  nodes: whatIf?.masterless?.length
    ? input.nodes.map((node) =>
        node.role === 'master' && whatIf.masterless?.includes(node.name)
          ? { ...node, role: 'replica' }
          : node,
      )
    : input.nodes,
});
