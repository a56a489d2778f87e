// Chooses the lanes of a sequence diagram. Clients come first, then servers in the order in which they first
// matter. Sentinels stand together. Many nodes that only vote share one group lane.
// Boundary: pure; positions are in layout.ts.
import { isNamedClient, shownName } from '../../engine/names.ts';
import type { Catalogue } from '../../i18n/index.ts';
import { sequenceTextsOf } from '../../i18n/lazy/sequence.ts';
import type { ProcessStateChange, Trace, TracedProcess } from '../../worker/trace/types.ts';
import { truncateInMiddle } from '../../story/commands/text.ts';
import type { Note } from '../../story/state/run.ts';
import type { SequenceRow } from './rows.ts';

export interface Lane {
  readonly id: string;
  readonly label: string;
  /** A shorter label, for a diagram that has no room for a client's whole name. */
  readonly shortLabel?: string;
  readonly kind: 'client' | 'server' | 'sentinel' | 'group';
  readonly members: readonly string[];
  /** The changes of role or state over time. Empty for a client or a group. */
  readonly changes: readonly ProcessStateChange[];
}

const GROUP_LANE_ID = '*';
/** The id of the lane that is shared by all connections that go straight to one server. */
const CONSOLE_LANE_ID = 'redis-cli';
const MAX_VOTER_LANES = 4;
const MAX_SERVER_LANES = 8;
const MAX_NAME_LETTERS = 40;
const MAX_SHORT_NAME_LETTERS = 14;

const isClient = ({ kind }: TracedProcess): boolean => !['node', 'server', 'sentinel'].includes(kind);
const processesInRow = (row: SequenceRow): readonly string[] =>
  row.type === 'arrow' ? [row.from, row.to] : row.type === 'event' ? [row.lane] : [];

/** Returns the rows that involve only clients and the servers named in `only`. */
export function rowsAmong(
  rows: readonly SequenceRow[],
  only: readonly string[],
  { processes }: Trace,
): SequenceRow[] {
  const shown = new Set([...only, ...processes.filter(isClient).map(({ name }) => name)]);
  return rows
    .filter((row) => processesInRow(row).every((name) => shown.has(name)))
    .map((row) => ({ ...row, about: row.about?.filter((name) => shown.has(name)) }));
}

/**
 * The types of notes that any of many masters or sentinels makes. They do not earn a process its own lane.
 */
const routineNotes: ReadonlySet<Note['type']> = new Set([
  'pfail',
  '+sdown',
  'voteRefused',
  'clusterDown',
  'clusterUp',
  'forgotten',
]);

/**
 * Counts for each server the rows in which it does or gets something of its own. A server that only votes has
 * 0.
 */
function weighServers(rows: readonly SequenceRow[], clients: ReadonlySet<string>): Map<string, number> {
  const weights = new Map<string, number>();
  for (const row of rows) {
    const isIndividual =
      row.type === 'event'
        ? !row.notes.some(({ type }) => routineNotes.has(type))
        : processesInRow(row).some((name) => clients.has(name)) ||
          (row.type === 'arrow' && row.messages[0].says.type === 'copy');
    const candidate = row.type === 'arrow' && row.messages[0].says.type === 'voteRequest' ? row.from : null;
    for (const name of row.about ?? []) weights.set(name, (weights.get(name) ?? 0) + 1);
    for (const name of processesInRow(row))
      if (!clients.has(name))
        weights.set(name, (weights.get(name) ?? 0) + Number(isIndividual || name === candidate));
  }
  return weights;
}

function namesToGroup(weights: ReadonlyMap<string, number>): readonly string[] {
  const ranked = [...weights].toSorted((a, b) => b[1] - a[1]);
  const activeCount = ranked.filter(([, weight]) => weight > 0).length;
  if (ranked.length - activeCount <= MAX_VOTER_LANES && ranked.length <= MAX_SERVER_LANES) return [];
  return ranked.slice(Math.min(activeCount, MAX_SERVER_LANES - 1)).map(([name]) => name);
}

function groupLane(members: readonly TracedProcess[], words: Catalogue): Lane {
  const sequence = sequenceTextsOf(words);
  const isMaster = ({ changes }: TracedProcess): boolean => changes.every(({ state }) => state === 'master');
  const memberKind = members.every(({ kind }) => kind === 'sentinel')
    ? 'sentinels'
    : members.every(isMaster)
      ? 'masters'
      : 'nodes';
  const label = sequence.lanes.group[memberKind](members.length);
  return { id: GROUP_LANE_ID, label, kind: 'group', members: members.map(({ name }) => name), changes: [] };
}

function clientLabel(
  { name, kind, label, isApp }: TracedProcess,
  all: readonly TracedProcess[],
  words: Catalogue,
  maxLetters: number,
): string {
  const sequence = sequenceTextsOf(words);
  const { stage } = words;
  if (isApp) return stage.clients.app;
  if (label) return truncateInMiddle(label, maxLetters);
  if (isNamedClient(name)) return truncateInMiddle(shownName(name), maxLetters);
  if (kind === 'operator') return 'operator';
  if (kind === 'sockets') return sequence.lanes.programs;
  if (kind === 'workload')
    return sequence.lanes[all.some((each) => each.kind === 'client') ? 'otherWorkload' : 'workload'];
  return kind === 'client' && all.filter((each) => each.kind === kind).length === 1
    ? sequence.lanes.client
    : name;
}

/** Moves all sentinels to the place of the first one, in the order that they have in the world. */
function withSentinelsInOrder(
  involved: readonly TracedProcess[],
  all: readonly TracedProcess[],
): TracedProcess[] {
  const sentinels = all.filter((process) => process.kind === 'sentinel' && involved.includes(process));
  return [...new Set(involved.flatMap((process) => (process.kind === 'sentinel' ? sentinels : process)))];
}

export function chooseSequenceLanes(
  rows: readonly SequenceRow[],
  { processes }: Trace,
  words: Catalogue,
): readonly Lane[] {
  const byName = new Map(processes.map((process) => [process.name, process]));
  const involved = [
    ...new Set(rows.flatMap((row) => [...(row.about ?? []), ...processesInRow(row)])),
  ].flatMap((name) => byName.get(name) ?? []);
  const clients = involved.filter(isClient);
  const groupedNames = new Set(namesToGroup(weighServers(rows, new Set(clients.map(({ name }) => name)))));
  const consoles = clients.filter(({ kind }) => kind === 'plain').map(({ name }) => name);
  const servers = withSentinelsInOrder(involved, processes).filter((process) => !isClient(process));
  const inGroup = servers.filter(({ name }) => groupedNames.has(name));
  return [
    ...clients
      .filter(({ kind }) => kind !== 'plain')
      .map((client): Lane => ({
        id: client.name,
        label: clientLabel(client, clients, words, MAX_NAME_LETTERS),
        shortLabel: clientLabel(client, clients, words, MAX_SHORT_NAME_LETTERS),
        kind: 'client',
        members: [client.name],
        changes: [],
      })),
    ...(consoles.length > 0
      ? [
          {
            id: CONSOLE_LANE_ID,
            label: words.stage.clients.cli,
            kind: 'client',
            members: consoles,
            changes: [],
          } as const,
        ]
      : []),
    ...servers
      .filter(({ name }) => !groupedNames.has(name))
      .map(({ name, kind, changes }): Lane => ({
        id: name,
        label: name,
        kind: kind === 'sentinel' ? kind : 'server',
        members: [name],
        changes,
      })),
    ...(inGroup.length > 0 ? [groupLane(inGroup, words)] : []),
  ];
}

/**
 * Maps the rows' process names to lane ids, and drops the arrows within one lane. Equal rows of several
 * members of the group merge into one with a count, until something else happens in another lane.
 */
export function mergeRowsOntoLanes(rows: readonly SequenceRow[], lanes: readonly Lane[]): SequenceRow[] {
  const laneOf = new Map(lanes.flatMap(({ id, members }) => members.map((name) => [name, id])));
  const merged = [] as SequenceRow[];
  const indexByKey = new Map<string, number>();
  for (const original of rows) {
    const [first = '', second = ''] = processesInRow(original).map((name) => laneOf.get(name) ?? '');
    if (original.type === 'arrow' ? first === second : original.type === 'event' && first === '') continue;
    const row =
      original.type === 'arrow'
        ? { ...original, from: first, to: second }
        : original.type === 'event'
          ? { ...original, lane: first }
          : original;
    const key = `${first} ${second} ${row.text} ${row.type === 'arrow' ? row.fate : ''}`;
    const index = indexByKey.get(key) ?? merged.length;
    const earlier = merged[index];
    if (first === GROUP_LANE_ID || second === GROUP_LANE_ID) indexByKey.set(key, index);
    else if (
      row.type !== 'arrow' &&
      !(row.type === 'event' && row.notes.some(({ type }) => routineNotes.has(type)))
    )
      indexByKey.clear();
    if (earlier?.type === 'arrow' && row.type === 'arrow')
      merged[index] = { ...earlier, messages: [...earlier.messages, ...row.messages] };
    else if (earlier?.type === 'event' && row.type === 'event')
      merged[index] = { ...earlier, notes: [...earlier.notes, ...row.notes] };
    else merged.push(row);
  }
  return merged.map(withRepeatCount);
}

/** Appends to a row's text how many messages or notes it stands for, if there are several. */
export function withRepeatCount<Row extends SequenceRow>(row: Row): Row {
  const count = row.type === 'arrow' ? row.messages.length : row.type === 'event' ? row.notes.length : 1;
  return count > 1 ? { ...row, text: `${row.text} ×${count}` } : row;
}
