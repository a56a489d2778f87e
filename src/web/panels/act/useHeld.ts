// Freezes a value while the pointer hovers over an element, so that a menu's entries do not move under it.
import { useState } from 'react';

export function useHeld<T>(now: T) {
  const [held, hold] = useState<T | null>(null);
  return {
    shown: held ?? now,
    pointer: { onPointerEnter: () => hold(now), onPointerLeave: () => hold(null) },
  };
}
