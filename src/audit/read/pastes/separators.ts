// The comment lines that separate the pastes in a text that was pasted in several steps.
// Boundary: supersede.ts writes them, and earlierPastes.ts reads them.

export const LATER_PASTE_LINE = '# Pasted later:';
export const CHANGED_PASTE_LINE = '# Pasted later, after a change:';

export const isPasteSeparator = (text: string): boolean =>
  text === LATER_PASTE_LINE || text === CHANGED_PASTE_LINE;
