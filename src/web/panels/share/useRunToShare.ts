// Provides the run that the Share dialog shares: the one on the page, or an anonymized replay of it.
import { useEffect, useMemo, useState } from 'react';
import { importAuditExports } from '../../../audit/page/lazy.ts';
import type { AuditExports } from '../../../audit/page/lazy.ts';
import type { Hidden } from '../../../runs/privacy/privateNames.ts';
import type { SharedRun } from '../../../runs/share/run.ts';
import { startEngine } from '../../../worker/page/startEngine.ts';
import {
  controls,
  front,
  lazyImport,
  loadFailureReporter,
  openPanelOf,
  useStore,
} from '../../store/index.ts';
import { auditHistoryEntries } from '../../store/saving/auditHistory.ts';
import { replayAnonymized } from '../../store/connection/replay.ts';
import type { KeptParts, Replay } from '../../store/connection/replay.ts';
import { isLiveBehindDialog } from '../../ui/dialogs/usePause.ts';
import { hiddenIn, keptPartsNow } from './privacy.ts';
import { seekToServedPresent } from './seekToServedPresent.ts';
import { snapshotCurrentRun } from './exportRun.ts';

/** The run on the page, what its anonymized copy keeps, and what else there is to export. */
export interface Original extends Replay {
  readonly kept: KeptParts;
  readonly audit: AuditExports | null;
  readonly hasCommands: boolean;
}

interface RunToShare {
  /** What the run has to hide, or null. */
  readonly hidden: Hidden | null;
  /** The run on the page, or null while it is being fetched. */
  readonly original: Original | null;
  /**
   * The run to share. It is null while it is being computed: the original is never used as a placeholder.
   */
  readonly shared: Replay | null;
  /**
   * The virtual time of a served run's servers when its copy was requested, in µs. It is 0 for other runs.
   */
  readonly serversAt: number;
  /** Copies a served run again, up to the servers' present time. */
  readonly catchUp: () => void;
}

/** Returns the exports of the audit that is about the run on the page, if there is one. */
async function auditOfRun(): Promise<AuditExports | null> {
  const { opened, settings } = useStore.getState();
  const isPasted = opened !== null && auditHistoryEntries.has(opened.world.timeline);
  if (!isPasted && openPanelOf(settings) !== 'yours') return null;
  return (await lazyImport(importAuditExports, loadFailureReporter('export'))).exportsOfStage();
}

const originalOf = async (run: SharedRun): Promise<Original> => ({
  run,
  stores: front,
  query: (question) => controls.query(front, question),
  kept: await keptPartsNow(),
  audit: await auditOfRun(),
  hasCommands: Boolean((await controls.query(front, { kind: 'said', count: 0 }))?.all),
});

/**
 * Returns the run to share. Unless `isNamed` is set, passwords and real server names are replaced, and the
 * run is replayed in another engine.
 */
export function useRunToShare(isNamed: boolean): RunToShare {
  const [original, setOriginal] = useState<Original | null>(null);
  const [anonymized, setAnonymized] = useState<Replay | null>(null);
  const [failure, setFailure] = useState<Error | null>(null);
  const served = useStore(({ opened }) => opened?.world.served);
  const [request, setRequest] = useState(() => ({
    isPresent: isLiveBehindDialog(),
    serversAt: served?.now ?? 0,
  }));
  const hidden = useMemo(() => original && hiddenIn(original.run, original.kept), [original]);
  useEffect(() => {
    const control = new AbortController();
    (served && request.isPresent ? seekToServedPresent(served, control.signal) : controls.whenRunLoaded())
      .then(() => (control.signal.aborted ? null : snapshotCurrentRun()))
      .then((run) => run && originalOf(run))
      .then((found) => control.signal.aborted || setOriginal(found), setFailure);
    return () => control.abort();
  }, [served, request]);
  function catchUp(): void {
    setOriginal(null);
    setAnonymized(null);
    setRequest({ isPresent: true, serversAt: served?.now ?? 0 });
  }
  useEffect(() => {
    if (!original || !hidden) return;
    const starting = startEngine();
    starting
      .then((engine) => replayAnonymized(original.run, engine, original.kept))
      .then(setAnonymized, setFailure);
    return () =>
      void starting.then(
        (engine) => engine.close(),
        () => undefined,
      );
  }, [original, hidden]);
  if (failure) throw failure; // the dialog's error boundary says so
  return {
    hidden,
    original,
    shared: hidden && !isNamed ? anonymized : original,
    serversAt: request.serversAt,
    catchUp,
  };
}
