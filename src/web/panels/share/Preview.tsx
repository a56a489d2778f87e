// What readers will see, and the choices that every picture and embed code follows: still or moving, the start and the end.
import { useMemo, useState } from 'react';
import { isTooMuch, movingLimits } from '../../../export/figure';
import { MAX_START_US } from '../../../runs/share/query';
import { useStore } from '../../store';
import { shownView, usualView } from '../../store/views';
import { useWords } from '../../ui/words';
import { Choice } from './controls';
import { sourceOf } from './raster';
import type { Choices, Figures } from './useFigures';

const SECOND_US = 1_000_000;

interface TimeProps {
  readonly label: string;
  /** µs, like the limit. */
  readonly value: number;
  readonly most: number;
  readonly onChange: (us: number) => void;
}

/** What is typed counts as soon as it is valid. When the field is left, it shows what counts. */
function Time({ label, value, most, onChange }: TimeProps) {
  const { seconds } = useWords().share.figure;
  const [typed, setTyped] = useState<string | null>(null);
  return (
    <label>
      {label}
      <input
        type="number"
        min={0}
        max={most / SECOND_US}
        step="any"
        value={typed ?? Math.floor(value / 1000) / 1000}
        onBlur={() => setTyped(null)}
        onChange={({ target }) => {
          setTyped(target.value);
          if (target.value !== '' && target.validity.valid)
            onChange(Math.round(target.valueAsNumber * SECOND_US));
        }}
      />
      {seconds}
    </label>
  );
}

interface Props {
  /** The instant of the shared run, µs. */
  readonly now: number;
  readonly figures: Figures;
  readonly choices: Choices;
  readonly choose: (change: Partial<Choices>) => void;
}

export function Preview({ now, figures: { still, moving }, choices, choose }: Props) {
  const { view, moves, from, until } = choices;
  const {
    share: { figure: texts },
    sequence,
  } = useWords();
  const drawn = useStore((state) => (state.view === 'sequence' ? usualView(state) : shownView(state)));
  const hasStart = moves || view === 'sequence';
  const shown = moving && !isTooMuch(moving) ? moving : still;
  const source = useMemo(() => shown && sourceOf(shown.svg), [shown]);
  const kinds = [
    ['still', texts.still],
    ['moving', texts.moving],
    ['sequence', sequence.views.sequence],
  ] as const;
  return (
    <section className="share-part" aria-label={texts.preview}>
      <div className="share-figure" aria-busy={!still || (moves && !moving)}>
        {source ? <img src={source} alt={shown?.alt} /> : <p className="muted">{texts.drawing}</p>}
      </div>
      <div className="share-row">
        <Choice
          legend={texts.kind}
          isPlain
          options={kinds}
          value={view === 'sequence' ? view : moves ? 'moving' : 'still'}
          onChange={(kind) => choose({ moves: kind === 'moving', view: kind === 'sequence' ? kind : drawn })}
        />
        <div className="share-row">
          {hasStart && (
            <Time
              label={texts.from}
              value={Math.min(from, until)}
              most={until}
              onChange={(us) => choose({ from: us })}
            />
          )}
          <Time
            label={hasStart ? texts.until : texts.at}
            value={until}
            most={Math.max(now, MAX_START_US)}
            onChange={(us) => choose({ until: us })}
          />
        </div>
      </div>
      {moving && isTooMuch(moving) && (
        <p className="share-warning" role="alert">
          {moving.exceeds === 'nodes' ? texts.tooManyNodes(movingLimits.nodes) : texts.tooLong}
        </p>
      )}
    </section>
  );
}
