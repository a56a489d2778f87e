// A second world beside the page's own: its scene, the names of both, three figures of both, and the choice of whose
// story is shown.
import { beside, controls, front } from '../../store';
import type { Room } from '../../store';
import { InRoom } from '../../ui/runStores';
import { Scene } from '../scene/Scene';
import { useWords } from '../../ui/words';
import { Figure } from './AllMetrics';
import { Letter, useWorldName } from './names';

const rooms = [front, beside] as const;

/** The name of the page's own world, shown only while there are two. */
export function FrontName() {
  return <WorldName room={front} />;
}

function WorldName({ room }: { readonly room: Room }) {
  return (
    <h2 className="world-name">
      <Letter of={room} /> {useWorldName(room)}
    </h2>
  );
}

export function OtherScene() {
  return (
    <InRoom value={beside}>
      <section className="other-pane" aria-label={useWorldName(beside)}>
        <Scene fallen={[]} name={<WorldName room={beside} />} acts={false} />
      </section>
    </InRoom>
  );
}

const shown = ['unserved', 'errors', 'lost'] as const;

/** Replaces the three figures of one world. */
export function FiguresOfBoth() {
  const { counters } = useWords().labels;
  const texts = useWords().compare;
  return (
    <div className="both">
      <table aria-label={texts.figures}>
        <thead>
          <tr>
            <th scope="col">
              <span className="unseen">{texts.world}</span>
            </th>
            {shown.map((of) => (
              <th key={of} scope="col">
                {counters[of]}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rooms.map((room, at) => (
            <tr key={at}>
              <th scope="row">
                <Letter of={room} />
              </th>
              {shown.map((of) => (
                <Figure key={of} of={of} room={room} />
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      <button type="button" className="quiet" onClick={controls.stopComparing}>
        {texts.stop}
      </button>
    </div>
  );
}

export function WhoseStory({ room, choose }: { readonly room: Room; readonly choose: (room: Room) => void }) {
  const texts = useWords().compare;
  const names = [useWorldName(front), useWorldName(beside)];
  return (
    <fieldset className="whose">
      <legend className="unseen">{texts.whose}</legend>
      {rooms.map((each, at) => (
        <label key={at} data-chosen={each === room}>
          <input type="radio" name="whose" checked={each === room} onChange={() => choose(each)} />
          <Letter of={each} /> {names[at]}
        </label>
      ))}
    </fieldset>
  );
}
