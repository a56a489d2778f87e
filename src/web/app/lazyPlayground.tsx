// Loads Playground.tsx. A page that begins with it waits for it before the first render, and the script in its
// head requests it early (firstScreen/boot.ts). A lesson fetches it when it is idle.
import { useEffect } from 'react';
import type { ComponentProps } from 'react';
import { useLazyImport } from '../ui/loading/lazyComponent.tsx';
import { LoadError } from '../ui/loading/LoadError.tsx';
import { useHasBeenIdle } from '../ui/loading/useHasBeenIdle.ts';
import { useWords } from '../ui/words.tsx';
import type * as PlaygroundModule from './Playground.tsx';

let playground: typeof PlaygroundModule | null = null;

export const loadPlayground = () => import('./Playground.tsx').then((loaded) => (playground = loaded));

/** Fetches the playground once the page is idle. A failure is reported only when the playground is opened. */
export function usePreloadedPlayground(): void {
  const hasBeenIdle = useHasBeenIdle();
  useEffect(() => {
    if (hasBeenIdle) loadPlayground().catch(() => undefined);
  }, [hasBeenIdle]);
}

export function LazyPlayground(props: ComponentProps<typeof PlaygroundModule.Playground>) {
  const { labels } = useWords();
  const { value, isMissing } = useLazyImport(loadPlayground, playground);
  if (value) return <value.Playground {...props} />;
  return (
    <main className="course">
      <p className="course-waiting">{isMissing ? <LoadError /> : labels.page.loading}</p>
    </main>
  );
}
