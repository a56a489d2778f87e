// While two worlds run: what their clients have met with, and where two branches of a run part.
import { useCallback } from 'react';
import { stamp } from '../../../i18n';
import type { CompareTexts } from '../../../i18n';
import { beside, controls, front, useStateOf } from '../../store';
import type { Live, Room } from '../../store';
import { LiveText } from '../../ui/live';
import { InRoom } from '../../ui/runStores';
import { useWords } from '../../ui/words';
import { figureText, figures } from '../story/Counters';
import { differenceText, usePair } from '../time/compared';
import { failoverTime } from '../time/failover';
import { standAt } from '../time/moves';
import { Letter, useWorldName } from './names';

const rooms = [front, beside] as const;

export function Figure({ of, room }: { readonly of: (typeof figures)[number]; readonly room: Room }) {
  const words = useWords();
  const read = useCallback(({ totals }: Live) => figureText(words, totals, of), [words, of]);
  return (
    <td className="figure">
      <InRoom value={room}>
        <LiveText read={read} />
      </InRoom>
    </td>
  );
}

/** How long the first failover took; of two branches, the first one after they parted. */
function Failover({ room, from }: { readonly room: Room; readonly from: number }) {
  const words = useWords();
  const texts = words.time;
  const time = useStateOf(room, ({ notes }) => failoverTime(notes, from));
  return <td className="figure">{time === null ? texts.noFailover : words.length(time)}</td>;
}

function FirstDifference() {
  const words = useWords();
  const texts = words.time;
  const pair = usePair();
  if (!pair) return null;
  return (
    <button type="button" className="compare-parting" onClick={() => standAt(pair.parting)}>
      {differenceText(words, texts, pair, `${stamp(pair.parting)} s`)}
    </button>
  );
}

export function AllFigures({ texts }: { readonly texts: CompareTexts }) {
  const { counters } = useWords().labels;
  const time = useWords().time;
  const parting = usePair()?.parting ?? 0;
  const names = [useWorldName(front), useWorldName(beside)];
  return (
    <>
      <p className="muted">{texts.running}</p>
      <ul className="compare-worlds">
        {rooms.map((room, at) => (
          <li key={at}>
            <Letter of={room} /> {names[at]}
          </li>
        ))}
      </ul>
      <table className="compare-figures" aria-label={texts.figures}>
        <thead>
          <tr>
            <th scope="col">
              <span className="unseen">{texts.figure}</span>
            </th>
            {rooms.map((room, at) => (
              <th key={at} scope="col" className="figure">
                <Letter of={room} />
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          <tr data-figure="failover">
            <th scope="row">{time.failover}</th>
            {rooms.map((room, at) => (
              <Failover key={at} room={room} from={parting} />
            ))}
          </tr>
          {figures.map((of) => (
            <tr key={of} data-figure={of}>
              <th scope="row">{counters[of]}</th>
              {rooms.map((room, at) => (
                <Figure key={at} of={of} room={room} />
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      <FirstDifference />
      <button type="button" className="primary" onClick={controls.stopComparing}>
        {texts.stop}
      </button>
    </>
  );
}
