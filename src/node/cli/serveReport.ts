// What `hashslot serve` tells about its clients: each command that is not simulated, which libraries tend to hide, and a summary.
// Boundary: words only; serve.ts prints them.
import type { Note } from '../../engine/record';
import type { ClientView } from '../../engine/survey/view';
import type { Bridge } from '../bridge';

type Reply = Extract<Note, { type: 'socketReply' }>['reply'];

/** Scripts can invent errors without end. */
const MOST_NAMES = 1000;
const MOST_KINDS = 5;

/** Calls `say` once for each thing that is refused as not simulated. Returns how to get the summary. */
export function watchClients(bridge: Bridge, say: (line: string) => void): () => string {
  const named = new Set<string>();
  const hear = (reply: Reply): void => {
    if (reply.type !== 'error') return;
    const [, line, name] =
      /^ERR ((.{1,80}) (?:is|are) not simulated(?: \(.{1,80}?\))?)/.exec(reply.text) ?? [];
    if (line === undefined || name === undefined || named.has(name) || named.size >= MOST_NAMES) return;
    named.add(name);
    say(line);
  };
  bridge.notes.follow((note) => {
    if (note.type !== 'socketReply') return;
    hear(note.reply);
    if (note.reply.type === 'array') note.reply.items?.forEach(hear); // of EXEC
  });
  return () => summaryOf(bridge);
}

type Run = Pick<Bridge, 'survey' | 'service' | 'now'>;

export function summaryOf(run: Run): string {
  const { clients, totals } = run.survey(); // the page has its numbers from there, too
  return [pauseIn(run), errorsIn(clients), count(totals.writesLost, 'lost write')].join(', ');
}

const count = (number: number, noun: string): string => `${number} ${noun}${number === 1 ? '' : 's'}`;

/** The longest time in which some slot took no writes. */
function pauseIn(run: Run): string {
  const { since, outages } = run.service();
  const present = since === null ? 0 : run.now() - since;
  const longest = outages.reduce((most, [from, to]) => Math.max(most, to - from), present);
  if (longest === 0) return 'no pause';
  const length =
    longest < 1_000_000 ? `${Math.ceil(longest / 1000)} ms` : `${(longest / 1_000_000).toFixed(1)} s`;
  return `longest pause ${length}${longest === present ? ' (not over)' : ''}`;
}

function errorsIn(clients: readonly ClientView[]): string {
  const errors = new Map<string, number>();
  for (const [kind, number] of clients.flatMap(({ errorsBy }) => Object.entries(errorsBy)))
    errors.set(kind, (errors.get(kind) ?? 0) + number);
  const kinds = [...errors].toSorted(([, a], [, b]) => b - a);
  const all = count(
    kinds.reduce((sum, [, number]) => sum + number, 0),
    'error',
  );
  const most = kinds.slice(0, MOST_KINDS).map(([kind, number]) => `${number} ${kind}`);
  return kinds.length === 0 ? all : `${all} (${most.join(', ')}${kinds.length > MOST_KINDS ? ' …' : ''})`;
}
