// Loads the views of a job once a run has something that could be one. A failover alone never does.
import type { ReactNode } from 'react';
import { useStore as useZustand } from 'zustand';
import { lazyComponent, useLazyImport } from '../../../ui/loading/lazyComponent.tsx';
import { useRunState } from '../../../ui/run/runStores.tsx';
import { gestureResultStore } from '../../act/performGesture.ts';
import { filterUserActions } from '../../time/actionText.ts';
import type { JobStepProps } from './JobViews.tsx';

const importViews = () => import('./JobViews.tsx');
const LazyJobStep = lazyComponent(() => importViews().then((views) => views.JobStep), null);
const LazyFigureJob = lazyComponent(() => importViews().then((views) => views.FigureJob), null);

function useMayHaveJob(): boolean {
  const hasMovedReplica = useZustand(gestureResultStore, ({ replica }) => replica !== null);
  const hasRunOperator = useRunState(({ strip }) =>
    strip.actions.some(({ action }) => action.type === 'operate'),
  );
  const hasMigrated = useRunState(({ notes }) => notes.some(({ type }) => type === 'slotMigrationStarted'));
  return hasMovedReplica || hasRunOperator || hasMigrated;
}

/**
 * The story's entry for the latest `Job`, such as a reshard, with its progress bar and its Stop and Commands
 * buttons.
 */
export function JobStep(props: JobStepProps) {
  return useMayHaveJob() && <LazyJobStep {...props} />;
}

function LoadingJobLine({ children }: { readonly children: ReactNode }) {
  const views = useLazyImport(importViews).value;
  return views ? <views.JobLine>{children}</views.JobLine> : children;
}

/**
 * Shows the title and progress of a running `Job`, such as a reshard, in one line, and otherwise `children`.
 */
export function JobLine({ children }: { readonly children: ReactNode }) {
  return useMayHaveJob() ? <LoadingJobLine>{children}</LoadingJobLine> : children;
}

/**
 * Shows the latest `Job`, such as a reshard, in an embedded figure, which has no story. It appears only once
 * the reader has acted, so a figure that plays by itself keeps the size of its picture.
 */
export function FigureJob() {
  const hasActed = useRunState(
    ({ branches, strip }) => filterUserActions(branches, strip.actions).length > 0,
  );
  return useMayHaveJob() && hasActed && <LazyFigureJob />;
}
