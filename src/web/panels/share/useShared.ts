// The run that the dialog shares: the one on the page, or the same without names, which is computed again.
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
  /** Whether there are names to hide. */
  readonly isOwn: boolean;
  /** Null while it is computed. The run with names is never there in its place. */
  readonly shared: Replay | null;
  /** Where the servers of a served run were when the copy was asked for. */
  readonly serversAt: number;
  /** Makes the copy again, at the servers' present. */
  readonly catchUp: () => void;
}

const onPage = (run: SharedRun): Replay => ({
  run,
  stores: front,
  look: (question) => controls.look(front, question),
});

export function useShared(isNamed: boolean): Sharing {
  const [whole, setWhole] = useState<Replay | null>(null);
  const [hidden, setHidden] = useState<Replay | null>(null);
  const [failure, fail] = useState<Error | null>(null);
  const served = useStore(({ opened }) => opened?.world.served);
  const [asked, ask] = useState(() => ({ isPresent: isFollowing(), serversAt: served?.now ?? 0 }));
  // Real programs have sent what the real addresses told them, so under other names it would be another run.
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
