// Tracks whether the user's latest input came from the keyboard or from a pointer. `:focus-visible` cannot
// tell: it stays on an element that is clicked while it already has the keyboard's focus.
let lastInputType = '';

if (typeof addEventListener === 'function')
  for (const type of ['keydown', 'pointerdown'])
    addEventListener(type, () => (lastInputType = type), { capture: true, passive: true });

export const isLastInputKey = (): boolean => lastInputType === 'keydown';
