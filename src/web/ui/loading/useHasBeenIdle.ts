// Tells a component when it may download what it needs only later.
import { useEffect, useState } from 'react';
import { whenIdle } from '../../offline/idle.ts';
import { useStore } from '../../store/index.ts';

/** Whether the page has been idle since its first run has opened. */
export function useHasBeenIdle(): boolean {
  const isRunning = useStore(({ run }) => run !== null);
  const [hasBeenIdle, setHasBeenIdle] = useState(false);
  useEffect(() => {
    if (isRunning) void whenIdle().then(() => setHasBeenIdle(true));
  }, [isRunning]);
  return hasBeenIdle;
}
