// Freezes a value while the pointer hovers over an element, so that a menu's entries do not move under it.
import { useState } from 'react';

/** Returns the value to show, and the pointer handlers to spread on the element that freezes it. */
export function useFrozenOnHover<T>(current: T) {
  const [frozen, setFrozen] = useState<T | null>(null);
  return {
    shown: frozen ?? current,
    pointer: { onPointerEnter: () => setFrozen(current), onPointerLeave: () => setFrozen(null) },
  };
}
