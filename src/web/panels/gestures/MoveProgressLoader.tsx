// Loads the progress box once a run has something that it could be about. A failover alone never does.
import { useStore as useZustand } from 'zustand';
import type { Layout } from '../../../scene/diagram/layout';
import { lazyComponent } from '../../ui/lazyComponent';
import { useRunState } from '../../ui/runStores';
import { gestureResultStore } from '../act/performGesture';

const MoveProgress = lazyComponent(
  () => import('./MoveProgress').then((module) => module.MoveProgress),
  null,
);

export function MoveProgressLoader({ layout }: { readonly layout: Layout }) {
  const hasMovedReplica = useZustand(gestureResultStore, ({ replica }) => replica !== null);
  const hasRunOperator = useRunState(({ strip }) =>
    strip.actions.some(({ action }) => action.type === 'operate'),
  );
  const hasMigrated = useRunState(({ notes }) => notes.some(({ type }) => type === 'slotMigrationStarted'));
  return (hasMovedReplica || hasRunOperator || hasMigrated) && <MoveProgress layout={layout} />;
}
