// The real programs of a run, by the names of their connections.
import type { ProgramView } from '../../../engine/survey/view';
import { useRunLive } from '../../ui/runStores';
import { useWords } from '../../ui/words';

/** Those that are connected come first. The order does not follow the counts, so that the lines stay in place. */
const inOrder = (programs: readonly ProgramView[]): readonly ProgramView[] =>
  programs.toSorted(
    (a, b) =>
      Number(a.connections === 0) - Number(b.connections === 0) ||
      Number(a.name === '') - Number(b.name === '') ||
      a.name.length - b.name.length ||
      a.name.localeCompare(b.name),
  );

const [IN_BRIEF, AT_MOST] = [3, 50];

/** In brief, those that have left are named only while none is connected. */
export function Programs({ isBrief = false }: { readonly isBrief?: boolean }) {
  const texts = useWords().served.programs;
  const all = useRunLive(({ clients }) => clients.find((client) => client.programs)?.programs) ?? [];
  const connected = all.filter(({ connections }) => connections > 0);
  const programs = isBrief && connected.length > 0 ? connected : all;
  const most = isBrief ? IN_BRIEF : AT_MOST;
  return (
    <ul className="programs" aria-label={texts.heading}>
      {programs.length === 0 && <li className="muted">{texts.waiting}</li>}
      {inOrder(programs)
        .slice(0, most)
        .map(({ name, connections, requests, redirects, errors }) => (
          <li key={name}>
            <strong>{name || texts.unnamed}</strong> <span>{texts.connections(connections)}</span>
            <p>{texts.counts(requests, redirects, errors)}</p>
          </li>
        ))}
      {programs.length > most && <li className="muted">{texts.more(programs.length - most)}</li>}
    </ul>
  );
}
