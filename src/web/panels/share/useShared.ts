// Provides the run that the Share dialog shares: the one on the page, or an anonymized replay of it.
import { useEffect, useState } from 'react';
import { hasNames } from '../../../runs/share/nameless';
import type { SharedRun } from '../../../runs/share/run';
import { startEngine } from '../../../worker/page/start';
import { controls, front, useStore } from '../../store';
import { replayWithoutNames } from '../../store/replay';
import type { Replay } from '../../store/replay';
import { isFollowing } from '../../ui/pausing';
import { reachPresent } from './present';
import { currentRun } from './sharing';

interface Sharing {
  /** Whether the run has real server names that can be hidden. */
  readonly isOwn: boolean;
  /**
   * The run to share. It is null while it is being computed: the run with real names is never used as a
   * placeholder.
   */
  readonly shared: Replay | null;
  /** The time of a served run's servers when the copy was requested. */
  readonly serversAt: number;
  /** Makes the copy again, at the servers' present. */
  readonly catchUp: () => void;
}

const onPage = (run: SharedRun): Replay => ({
  run,
  stores: front,
  look: (question) => controls.look(front, question),
});

/**
 * Returns the run to share. Unless `isNamed` is set, real server names are replaced by replaying it in
 * another engine.
 */
export function useShared(isNamed: boolean): Sharing {
  const [whole, setWhole] = useState<Replay | null>(null);
  const [hidden, setHidden] = useState<Replay | null>(null);
  const [failure, fail] = useState<Error | null>(null);
  const served = useStore(({ opened }) => opened?.world.served);
  const [asked, ask] = useState(() => ({ isPresent: isFollowing(), serversAt: served?.now ?? 0 }));
  // A served run is never anonymized. Its programs' commands depend on the real addresses, so it would become
  // another run.
  const isOwn = whole !== null && !served && hasNames(whole.run);
  useEffect(() => {
    const control = new AbortController();
    (served && asked.isPresent ? reachPresent(served, control.signal) : controls.arrival())
      .then(() => (control.signal.aborted ? null : currentRun()))
      .then((run) => control.signal.aborted || setWhole(run && onPage(run)), fail);
    return () => control.abort();
  }, [served, asked]);
  function catchUp(): void {
    setWhole(null);
    ask({ isPresent: true, serversAt: served?.now ?? 0 });
  }
  useEffect(() => {
    if (!isOwn) return;
    const starting = startEngine();
    starting.then((engine) => replayWithoutNames(whole.run, engine)).then(setHidden, fail);
    return () =>
      void starting.then(
        (engine) => engine.close(),
        () => undefined,
      );
  }, [whole, isOwn]);
  if (failure) throw failure; // the dialog's error boundary says so
  return { isOwn, shared: isOwn && !isNamed ? hidden : whole, serversAt: asked.serversAt, catchUp };
}
