// Keeps a value as it was when the pointer came, so that a menu does not change under it.
import { useState } from 'react';

export function useHeld<T>(now: T) {
  const [held, hold] = useState<T | null>(null);
  return {
    shown: held ?? now,
    pointer: { onPointerEnter: () => hold(now), onPointerLeave: () => hold(null) },
  };
}
