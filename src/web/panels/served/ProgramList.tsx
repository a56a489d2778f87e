// Lists the real programs that are connected to a served run, grouped by the names of their connections.
import type { ProgramView } from '../../../engine/survey/view.ts';
import { useStore } from '../../store/index.ts';
import { useServedConnection } from '../../store/runs/servedState.ts';
import { useRunLive } from '../../ui/run/runStores.tsx';
import { useIsServed } from '../../ui/run/runStatus.ts';
import { useWords } from '../../ui/words.tsx';

/** Whether this is a connection that ioredis opens by itself, usually for a moment. */
const isLibraryConnection = ({ name }: ProgramView): boolean => /^\w+-cluster\(\w+\)/.test(name);

/**
 * Sorts programs for display: a library's own connections last, and connected programs before those that have
 * left. The order ignores the counts, so that rows stay in place.
 */
const sortPrograms = (programs: readonly ProgramView[]): readonly ProgramView[] =>
  programs.toSorted(
    (a, b) =>
      Number(isLibraryConnection(a)) - Number(isLibraryConnection(b)) ||
      Number(a.connections === 0) - Number(b.connections === 0) ||
      Number(a.name === '') - Number(b.name === '') ||
      a.name.length - b.name.length ||
      a.name.localeCompare(b.name),
  );

const MAX_LISTED_PROGRAMS = 50;

/**
 * Returns the real client programs of the run, sorted. At the end of a run whose servers have exited, every
 * program has 0 connections. Earlier instants keep their counts.
 */
function usePrograms(): readonly ProgramView[] {
  const all = useRunLive(({ clients }) => clients.find((client) => client.programs)?.programs) ?? [];
  const hasEnded = useServedConnection(({ over }) => over === 'ended' || over === 'missed');
  const served = useStore(({ opened }) => opened?.world.served);
  const isLive = useStore((state) => state.isLive);
  // Playback is no longer live once it has arrived at the end.
  const isAtEnd = useRunLive(({ at }) => at >= (served?.until ?? Infinity)) || isLive;
  const areGone = useIsServed() && hasEnded && isAtEnd;
  return sortPrograms(areGone ? all.map((program) => ({ ...program, connections: 0 })) : all);
}

/**
 * A one-line summary of the programs, above the story. Programs that have left, and a library's own
 * connections, are named only if there are no others.
 */
export function ProgramsSummary() {
  const texts = useWords().served.programs;
  const all = usePrograms();
  const applications = all.filter((program) => !isLibraryConnection(program));
  const connected = applications.filter(({ connections }) => connections > 0);
  const programs = [connected, applications].find(({ length }) => length > 0) ?? all;
  const names = programs.map(({ name }) => name || texts.unnamed).join(', ');
  const count = programs.reduce((sum, { connections }) => sum + connections, 0);
  return (
    <ul className="programs" data-brief="true" aria-label={texts.heading}>
      {programs.length === 0 ? (
        <li className="muted">{texts.waiting}</li>
      ) : (
        <li>
          <strong title={names}>{names}</strong> <span>{texts.connections(count)}</span>
        </li>
      )}
    </ul>
  );
}

export function ProgramList() {
  const texts = useWords().served.programs;
  const programs = usePrograms();
  return (
    <ul className="programs" aria-label={texts.heading}>
      {programs.length === 0 && <li className="muted">{texts.waiting}</li>}
      {programs.slice(0, MAX_LISTED_PROGRAMS).map(({ name, connections, requests, redirects, errors }) => (
        <li key={name}>
          <strong>{name || texts.unnamed}</strong> <span>{texts.connections(connections)}</span>
          <p>{texts.counts(requests, redirects, errors)}</p>
        </li>
      ))}
      {programs.length > MAX_LISTED_PROGRAMS && (
        <li className="muted">{texts.more(programs.length - MAX_LISTED_PROGRAMS)}</li>
      )}
    </ul>
  );
}
