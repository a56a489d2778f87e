// The comment lines that separate the pastes in a text that was pasted in several steps.
// Boundary: supersede.ts writes them, and pastes.ts reads them.

export const LATER = '# Pasted later:';
export const CHANGED = '# Pasted later, after a change:';

export const isBreak = (text: string): boolean => text === LATER || text === CHANGED;
