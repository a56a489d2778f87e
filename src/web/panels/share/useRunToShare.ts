// Provides the run that the Share dialog shares: the one on the page, or an anonymized replay of it.
import { useEffect, useState } from 'react';
import { hasNames } from '../../../runs/share/privateNames';
import type { SharedRun } from '../../../runs/share/run';
import { startEngine } from '../../../worker/page/startEngine';
import { controls, front, useStore } from '../../store';
import { replayAnonymized } from '../../store/connection/replay';
import type { Replay } from '../../store/connection/replay';
import { isLiveBehindDialog } from '../../ui/usePause';
import { seekToServedPresent } from './seekToServedPresent';
import { snapshotCurrentRun } from './exportRun';

interface RunToShare {
  /** Whether the run has real server names that can be hidden. */
  readonly hasRealNames: boolean;
  /**
   * The run to share. It is null while it is being computed: the run with real names is never used as a
   * placeholder.
   */
  readonly shared: Replay | null;
  /**
   * The virtual time of a served run's servers when its copy was requested, in µs. It is 0 for other runs.
   */
  readonly serversAt: number;
  /** Copies a served run again, up to the servers' present time. */
  readonly catchUp: () => void;
}

const replayOnPage = (run: SharedRun): Replay => ({
  run,
  stores: front,
  query: (question) => controls.query(front, question),
});

/**
 * Returns the run to share. Unless `isNamed` is set, real server names are replaced by replaying the run in
 * another engine.
 */
export function useRunToShare(isNamed: boolean): RunToShare {
  const [original, setOriginal] = useState<Replay | null>(null);
  const [anonymized, setAnonymized] = useState<Replay | null>(null);
  const [failure, setFailure] = useState<Error | null>(null);
  const served = useStore(({ opened }) => opened?.world.served);
  const [request, setRequest] = useState(() => ({
    isPresent: isLiveBehindDialog(),
    serversAt: served?.now ?? 0,
  }));
  // A served run is never anonymized. Its programs' commands depend on the real addresses, so it would become
  // another run.
  const hasRealNames = original !== null && !served && hasNames(original.run);
  useEffect(() => {
    const control = new AbortController();
    (served && request.isPresent ? seekToServedPresent(served, control.signal) : controls.whenRunLoaded())
      .then(() => (control.signal.aborted ? null : snapshotCurrentRun()))
      .then((run) => control.signal.aborted || setOriginal(run && replayOnPage(run)), setFailure);
    return () => control.abort();
  }, [served, request]);
  function catchUp(): void {
    setOriginal(null);
    setRequest({ isPresent: true, serversAt: served?.now ?? 0 });
  }
  useEffect(() => {
    if (!hasRealNames) return;
    const starting = startEngine();
    starting.then((engine) => replayAnonymized(original.run, engine)).then(setAnonymized, setFailure);
    return () =>
      void starting.then(
        (engine) => engine.close(),
        () => undefined,
      );
  }, [original, hasRealNames]);
  if (failure) throw failure; // the dialog's error boundary says so
  return {
    hasRealNames,
    shared: hasRealNames && !isNamed ? anonymized : original,
    serversAt: request.serversAt,
    catchUp,
  };
}
