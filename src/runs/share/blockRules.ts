// The comment with which a code block names the rules that it was written under. Earlier releases skip it like any comment.
// Boundary: oldLines.ts knows what has changed since those rules.
import { asWrittenUnder } from './oldLines';
import { RULES } from './rules';

const RULES_LINE = /^\s*# Hashslot rules (\d{1,4})[ \t]*(?:\r?\n|$)/;

/** The rules of a draft that names none. Release 1.0 saved its drafts without a number. */
export const UNNUMBERED_DRAFT_RULES = 7;

export const withRulesLine = (transcript: string): string => `# Hashslot rules ${RULES}\n${transcript}`;

/** Adds the line only if the transcript would be read differently without it. */
export const withRulesLineIfNeeded = (transcript: string): string =>
  asWrittenUnder(UNNUMBERED_DRAFT_RULES, transcript) === transcript ? transcript : withRulesLine(transcript);

/** The rules that a block names in its first line, or null. */
export function rulesNamedIn(block: string): number | null {
  const [, rules] = RULES_LINE.exec(block) ?? [];
  return rules === undefined ? null : Number(rules);
}

/** The text of a saved block without its line of rules, changed so that it does today what it did then. */
export const transcriptOfBlock = (block: string): string =>
  asWrittenUnder(rulesNamedIn(block) ?? UNNUMBERED_DRAFT_RULES, block.replace(RULES_LINE, ''));
