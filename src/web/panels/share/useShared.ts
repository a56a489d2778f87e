// The run that the dialog shares: the one on the page, or the same without names, which is computed again.
import { useEffect, useState } from 'react';
import { hasNames } from '../../../runs/share/nameless';
import type { SharedRun } from '../../../runs/share/run';
import { startEngine } from '../../../worker/start';
import { controls, front } from '../../store';
import { replayWithoutNames } from '../../store/replay';
import type { Replay } from '../../store/replay';
import { currentRun } from './sharing';

interface Sharing {
  /** Whether there are names to hide. */
  readonly isOwn: boolean;
  /** Null while it is computed. The run with names is never there in its place. */
  readonly shared: Replay | null;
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
  const isOwn = whole !== null && hasNames(whole.run);
  useEffect(() => {
    controls
      .arrival()
      .then(currentRun)
      .then((run) => setWhole(run && onPage(run)), fail);
  }, []);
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
  return { isOwn, shared: isOwn && !isNamed ? hidden : whole };
}
