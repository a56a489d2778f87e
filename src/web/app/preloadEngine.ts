// Fetches the engine's optional parts once the page runs, so that a first command or query need not wait.
// Boundary: only the playground does this. A figure fetches a part when its run needs it.
import type { EngineConnection } from '../../worker/page/engineConnection';
import { savesData, whenIdle } from '../offline/idle';
import { useStore } from '../store';

export function preloadEngineParts(engine: EngineConnection): void {
  if (savesData()) return;
  const unsubscribe = useStore.subscribe(({ nodes }) => {
    if (nodes.length === 0) return;
    unsubscribe();
    void whenIdle().then(() => engine.send({ type: 'loadParts', run: 0, isAwaited: false }));
  });
}
