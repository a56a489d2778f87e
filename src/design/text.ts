// A design as text: the first line of a transcript, and its server lines. Pure.
import { isMistake, parseTranscript } from '../runs/transcript/index.ts';
import type { LineHint, Mistake, SeededWorld } from '../runs/transcript/index.ts';
import { shortWorld } from '../runs/transcript/shortWorld.ts';
import { tidyIfWrong } from '../runs/transcript/tidyText.ts';
import { printWorld } from '../runs/transcript/world.ts';
import type { Design } from './design.ts';
import { designOf } from './world.ts';

/** Listed servers leave out their usual addresses and epochs. */
export const printDesign = (world: SeededWorld): string =>
  (world.config.servers.length > 0 ? shortWorld : printWorld)(world);

export const NO_LAB = 'the lab has no servers to score';

export interface ParsedDesign {
  readonly design: Design;
  /** Whether the text goes on with actions, which are no part of a design. */
  readonly hasActions: boolean;
  /** Hints on probable mistakes in the design's lines. */
  readonly hints: readonly LineHint[];
}

export function parseDesign(text: string): ParsedDesign | Mistake {
  const script = parseTranscript(tidyIfWrong(text));
  if (isMistake(script)) return script;
  const statements = script.lines.filter(({ statement }) => statement !== null);
  if (script.world.config.lab) return { line: statements[0]?.number ?? 1, column: 1, message: NO_LAB };
  const action = statements.find(({ statement }) => statement?.type !== 'world');
  const hints = script.hints.filter(({ line }) => line < (action?.number ?? Infinity));
  return { design: designOf(script.world), hasActions: action !== undefined, hints };
}
