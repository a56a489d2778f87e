// The figures of the shared run, as the person has chosen them. They are computed on an engine of their own, so the page stays usable.
import { useEffect, useState } from 'react';
import { carryOutOn, movingView, startOf, views } from '../../../export/figure';
import type {
  Figure,
  FigureOptions,
  FigureTheme,
  MovingFigure,
  TooMuch,
  ViewName,
} from '../../../export/figure';
import { hasPrograms } from '../../../runs/share/nameless';
import type { SharedRun } from '../../../runs/share/run';
import { startEngine } from '../../../worker/start';
import { useStore } from '../../store';
import { shownView } from '../../store/views';
import { useWords } from '../../ui/words';
import type { Copying } from './copying';

export interface Choices {
  /** A sequence diagram does not move. */
  readonly view: ViewName;
  readonly moves: boolean;
  /** µs. A still shows the end. */
  readonly from: number;
  readonly until: number;
  readonly theme: FigureTheme;
}

/** A served run goes on by itself, so its first action may be hours back, µs. */
const LONGEST_SERVED_US = 60_000_000;

/** A run in which something was done moves from just before that up to now. */
export function firstChoices(run: SharedRun): Choices {
  const [view, { theme }] = [shownView(useStore.getState()), useStore.getState().settings];
  const isDark = theme === 'dark' || (theme === 'auto' && matchMedia('(prefers-color-scheme: dark)').matches);
  const from = startOf(run, run.at);
  const moves =
    view !== 'sequence' &&
    !(hasPrograms(run) && run.at - from > LONGEST_SERVED_US) &&
    run.timeline.some(
      ({ at, action }) => at < run.at && action.type !== 'socket' && !run.view.setUp?.includes(at),
    );
  return { view, moves, from, until: run.at, theme: isDark ? 'dark' : 'light' };
}

/** Once the choices have changed, neither settles. */
interface Making {
  readonly still: Promise<Figure>;
  /** Null unless it was chosen. */
  readonly moving: Promise<MovingFigure | TooMuch | null>;
}

export interface Figures {
  /** For buttons, which wait for them. */
  readonly making: Making | null;
  /** Null while they are computed. */
  readonly still: Figure | null;
  readonly moving: MovingFigure | TooMuch | null;
}

function make(
  run: SharedRun,
  options: FigureOptions,
  { view, moves }: Pick<Choices, 'view' | 'moves'>,
  signal: AbortSignal,
): Making {
  const starting = startEngine();
  const close = (): void =>
    void starting.then(
      (engine) => engine.close(),
      () => undefined,
    );
  signal.addEventListener('abort', close);
  const still = starting.then((engine) => carryOutOn(engine, views[view].still(run, options), signal));
  const moving = still
    .then(async () =>
      moves ? carryOutOn(await starting, movingView(view).moving(run, options), signal) : null,
    )
    .finally(close);
  const wanted = <T>(work: Promise<T>): Promise<T> =>
    new Promise(
      (resolve, reject) =>
        void work.then(
          (made) => signal.aborted || resolve(made),
          (error: unknown) => signal.aborted || reject(error),
        ),
    );
  return { still: wanted(still), moving: wanted(moving) };
}

export function useFigures(
  run: SharedRun,
  { view, moves, from, until, theme }: Choices,
  attempt: Copying['attempt'],
): Figures {
  const words = useWords();
  const follow = useStore(({ followed }) => followed);
  const [figures, setFigures] = useState<Figures>({ making: null, still: null, moving: null });
  useEffect(() => {
    const control = new AbortController();
    attempt(() => {
      const making = make(run, { words, theme, from, at: until, follow }, { view, moves }, control.signal);
      setFigures({ making, still: null, moving: null });
      return Promise.all([
        making.still.then((still) => setFigures((old) => ({ ...old, still }))),
        making.moving.then((moving) => setFigures((old) => ({ ...old, moving }))),
      ]);
    });
    return () => control.abort();
  }, [run, words, follow, view, moves, from, until, theme, attempt]);
  return figures;
}
