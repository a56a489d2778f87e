// What situations of all worlds say in the same English words: how many, who is away, and what it has cost.
import type { Away, Cost, CutLine, Said } from '../situation';
import { count, length, list, number } from './format';

const small = 'none one two three four five six seven eight nine ten eleven twelve'.split(' ');

/** Small numbers are words in a sentence: "two", "26". */
export const few = (n: number): string => small[n] ?? number(n);
/** "no votes", "one vote", "26 votes" */
export const some = (n: number, one: string, many: string): string =>
  `${n === 0 ? 'no' : few(n)} ${n === 1 ? one : many}`;
export const capital = (text: string): string => text.slice(0, 1).toUpperCase() + text.slice(1);

/** A length that somebody has set: "5 s", not "5.0 s". */
export const waiting = (us: number): string => length(us).replace('.0 ', ' ');

/** Names while they can be read at a glance, else how many. */
export const names = (nodes: readonly string[], noun = 'nodes'): string =>
  nodes.length > 3 ? `${nodes.length} ${noun}` : list(nodes);

/** "n1 refuses", "n1 and n2 refuse" */
export const does = (nodes: readonly string[], one: string, many: string, noun?: string): string =>
  `${names(nodes, noun)} ${nodes.length === 1 ? one : many}`;

const ends: Readonly<Record<Away, readonly [one: string, many: string]>> = {
  killed: ['is dead', 'are dead'],
  unplugged: ['has lost power', 'have lost power'],
  exited: ['has stopped', 'have stopped'],
  frozen: ['is frozen', 'are frozen'],
  cutOff: ['is cut off', 'are cut off'],
};

/** "n1 is dead" */
export const isAway = (nodes: readonly string[], away: Away, noun?: string): string =>
  does(nodes, ...ends[away], noun);

/** "Replica n4 is dead" */
export const replicaIsAway = (nodes: readonly string[], away: Away): string =>
  `${nodes.length === 1 ? 'Replica ' : ''}${isAway(nodes, away, 'replicas')}`;

export const atRisk = (writes: number): string =>
  `${count(writes, 'acknowledged write is', 'acknowledged writes are')} at risk.`;

/** Empty where only the total of the whole run is known. */
export function lossOf({ lost, atRisk: open }: Pick<Cost, 'lost' | 'atRisk'>): string {
  if (lost) {
    const sure = `${count(lost, 'acknowledged write was', 'acknowledged writes were')} lost`;
    return open > 0 ? `${sure}, and ${number(open)} more may be.` : `${sure}.`;
  }
  if (open > 0) return atRisk(open);
  return lost === 0 ? 'No acknowledged write was lost.' : '';
}

/** "7.8 s without service. No acknowledged write was lost." `steady` is what to say where the service went on. */
export function costOf(cost: Cost, steady: string): string {
  const gap = cost.unserved > 0 ? `${length(cost.unserved)} without service.` : steady;
  return `${gap} ${lossOf(cost)}`.trim();
}

export const lineIsCut = ({ from, to }: CutLine): Said => ({
  headline:
    from.length === 1 && to.length === 1
      ? `The link between ${from[0]} and ${to[0]} is cut`
      : `${capital(names(from, 'processes'))} no longer ${from.length === 1 ? 'reaches' : 'reach'} ${names(to, 'others')}`,
  line: 'No process has noticed yet.',
});
