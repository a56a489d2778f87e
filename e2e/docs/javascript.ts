// The tables of docs/reference/javascript.md. The compiler asks for each new member and cause.
import type { Simulation } from '../../src/api/engine.ts';
import type { Fixture } from '../../src/api/served.ts';
import type { OutageCause } from '../../src/engine/survey/view.ts';
import { code, described, table } from './markdown.ts';
import type { Regions } from './markdown.ts';

type Members<T> = Readonly<Record<keyof T & string, readonly [parameters: string, meaning: string]>>;

const fixture: Members<Fixture> = {
  addresses: ['', "the address of each server: `{ n1: '127.0.0.1:7000' }`"],
  act: ['(action)', 'runs an [action](actions.md) and returns its time; throws if it is refused'],
  masterOf: ['(key)', "the name of the key's master, also while that is dead"],
  until: [
    '(type, { where, within })',
    "skips to a [note](notes.md) since the last `act` for which `where(note)` is true, and resolves with it. After a failover it also waits up to 3 s for the others to agree. Rejects after `within` (`'10m'`).",
  ],
  advance: ['(time)', "skips that time, such as `'61s'`"],
  state: [
    '()',
    'all nodes, and the `totals` of writes, errors, pauses, [waits](javascript.md#how-long-clients-wait) and load',
  ],
  notes: ['(listener)', 'calls `listener` with each new note; returns a function that stops this'],
  timeline: ['()', 'a transcript that replays the run, or `null` if it is too long'],
  timelineInPieces: ['()', 'the same as an async iterable, which does not pause the servers'],
  reset: ['()', 'ends all connections, and begins again on the same ports'],
  close: ['()', 'ends all connections, and frees the ports'],
};

const run: Members<Simulation> = {
  now: ['', 'the current time, in microseconds'],
  act: ['(action)', 'runs an [action](actions.md); throws if it is refused'],
  step: ['(until)', 'runs the next event; returns `false` if there is none up to the optional `until`'],
  runUntil: ['(until)', 'runs all events up to and including that time'],
  survey: ['()', '`nodes`, `sentinels`, `ring`, `outlook`, `cuts`, `clients` and `totals`'],
  hash: ['()', '16 hex digits that identify the run so far'],
  checkpoint: ['()', 'a copy of the run at this instant'],
  restore: ['(checkpoint)', 'goes back to it'],
  listen: ['(listener)', 'calls `listener` with each new [note](notes.md); `null` removes it'],
};

const causes: Readonly<Record<OutageCause, string>> = {
  noOwner: 'no node has the slot',
  dead: 'the server does not run',
  frozen: 'it is suspended',
  unreachable: 'the network to it is cut',
  retransmission: 'TCP has not yet sent the request again after a cut',
  slowLink: "most replies come after the client's timeout",
  oldAddress: 'the master has another address now',
  noSentinel: 'no sentinel names a master',
  busy: 'the server runs a command of 100 ms or more',
  paused: 'it postpones writes for 100 ms or more',
  overloaded: 'its queue is longer than the client waits',
  diskStalled: 'it waits for its disk',
  announcedAddress: 'the master announces an address at which it does not listen',
  redirectLoop: 'the slot migrates to a node that does not import it',
  clusterDown: 'CLUSTERDOWN',
  loading: 'LOADING',
  outOfMemory: 'OOM',
  noReplicas: 'NOREPLICAS',
  readOnly: 'READONLY',
  masterDown: 'MASTERDOWN',
  noAuth: 'NOAUTH',
  maxClients: 'the server accepts no more connections',
};

const tableOf = (members: Members<Record<string, unknown>>): string =>
  table(
    ['name', 'what it does'],
    Object.entries(members).map(([name, [parameters, meaning]]) => [code(name + parameters), meaning]),
  );

export const javascript: Regions = {
  fixture: tableOf(fixture),
  run: tableOf(run),
  causes: described(['cause', 'why a request fails'], causes),
};
