// Fetches the engine's optional parts once the page runs, so that a first command or query need not wait.
// Boundary: only the playground does this. A figure fetches a part when its run needs it.
import type { EngineConnection } from '../../worker/page/engineConnection';
import { savesData, whenIdle } from '../offline/idle';
import { controls, useStore } from '../store';

/** A worker that has been replaced never answers. */
const MAX_WAIT_MS = 20_000;

const whenOpened = (): Promise<void> =>
  new Promise((resolve) => {
    const unsubscribe = useStore.subscribe(({ run }) => {
      if (!run) return;
      unsubscribe();
      resolve();
    });
  });

/** Resolves when the downloads have ended, or at once if there are none to do. */
export async function preloadEngineParts(engine: EngineConnection): Promise<void> {
  if (savesData() || engine.place === 'page') return;
  await whenOpened();
  await controls.whenRunLoaded();
  await whenIdle();
  await new Promise<void>((resolve) => {
    setTimeout(resolve, MAX_WAIT_MS);
    engine.listen(({ type }) => type === 'preloaded' && resolve());
    engine.send({ type: 'loadParts', run: 0, isAwaited: false });
  });
}
