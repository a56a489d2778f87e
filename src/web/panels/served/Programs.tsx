// The real programs of a run, by the names of their connections.
import type { ProgramView } from '../../../engine/survey/view';
import { useRunLive } from '../../ui/runStores';
import { useWords } from '../../ui/words';

/** ioredis opens such connections by itself, mostly for a moment. */
const isHelper = ({ name }: ProgramView): boolean => /^\w+-cluster\(\w+\)/.test(name);

/** Those that are connected come first. The order does not follow the counts, so that the lines stay in place. */
const inOrder = (programs: readonly ProgramView[]): readonly ProgramView[] =>
  programs.toSorted(
    (a, b) =>
      Number(isHelper(a)) - Number(isHelper(b)) ||
      Number(a.connections === 0) - Number(b.connections === 0) ||
      Number(a.name === '') - Number(b.name === '') ||
      a.name.length - b.name.length ||
      a.name.localeCompare(b.name),
  );

const [IN_BRIEF, AT_MOST] = [6, 50];

/** In brief, those that have left and a library's own are named only while there are no others. */
export function Programs({ isBrief = false }: { readonly isBrief?: boolean }) {
  const texts = useWords().served.programs;
  const all = useRunLive(({ clients }) => clients.find((client) => client.programs)?.programs) ?? [];
  const own = all.filter((program) => !isHelper(program));
  const connected = own.filter(({ connections }) => connections > 0);
  const programs = (isBrief && [connected, own].find(({ length }) => length > 0)) || all;
  const most = isBrief ? IN_BRIEF : AT_MOST;
  return (
    <ul className="programs" data-brief={isBrief} aria-label={texts.heading}>
      {programs.length === 0 && <li className="muted">{texts.waiting}</li>}
      {inOrder(programs)
        .slice(0, most)
        .map(({ name, connections, requests, redirects, errors }) => (
          <li key={name}>
            <strong>{name || texts.unnamed}</strong> <span>{texts.connections(connections)}</span>
            {!isBrief && <p>{texts.counts(requests, redirects, errors)}</p>}
          </li>
        ))}
      {programs.length > most && <li className="muted">{texts.more(programs.length - most)}</li>}
    </ul>
  );
}
