// The messages of a cluster's failovers: pings without an answer and reports until a replica asks, then requests and votes.
// Source: SPEC V11. Boundary: reads only.
import type { SeenNode } from '../../checkers/world.ts';
import { myMaster } from '../../cluster/cluster.ts';
import { FAIL, FAILING, hasFlag, isVoter, knows } from '../../cluster/table.ts';
import { NO_NOTE } from '../../kernel/process.ts';
import type { RunState } from '../../kernel/state.ts';
import { electionsOf } from '../observers.ts';
import type { SentMessage, Survey } from '../view.ts';
import { nodeTimeoutUs } from '../../forecast/bus.ts';
import { toInstant } from '../../forecast/candidacy.ts';
import type { ElectionRecord } from './elections.ts';

export type Message = SentMessage & { readonly from: string };

export type OpenElection = ElectionRecord & { readonly candidate: string };

/**
 * Returns the elections whose failed master still owns slots. A lost election stays until the next one, since
 * it explains the wait.
 */
export function openElections(run: RunState, nodes: readonly SeenNode[], survey: Survey): OpenElection[] {
  return nodes.flatMap(({ name, status, cluster }) => {
    const record = electionsOf(run).get(name);
    if (!record || status !== 'up' || myMaster(cluster) !== record.master) return [];
    const isWanted = hasFlag(cluster.table, record.master, FAIL) || cluster.attempt !== null;
    return isWanted && survey.ring.some(({ owner }) => owner === record.about)
      ? { ...record, candidate: name }
      : [];
  });
}

export const votesIn = ({ candidate, about, answers }: OpenElection): Message[] =>
  [...answers].flatMap(([voter, answer]): Message | [] => {
    if (answer === 'yes') return { kind: 'vote', from: voter, to: candidate };
    return voter === about ? [] : { kind: 'voteRequest', from: candidate, to: voter };
  });

const isRunningVoter = ({ status, cluster }: SeenNode): boolean =>
  status === 'up' && isVoter(cluster.table, cluster.id);

/**
 * Whether the observer's ping to that node is overdue. It is from half the node timeout on, when Redis itself
 * gives up the link.
 */
function isUnanswered({ now }: RunState, observer: SeenNode, id: number): boolean {
  const { table } = observer.cluster;
  const ping = knows(table, id) ? (table.pingSent[id] ?? 0) : 0;
  const since = toInstant(Math.max(ping, table.dataReceived[id] ?? 0));
  return ping !== 0 && 2 * (now - since) > nodeTimeoutUs(observer);
}

/**
 * Returns the name of the first master that has heard this report. Gossip tells every node in turn, so that
 * one is shown for them all.
 */
function firstToHear(reporter: SeenNode, about: number, nodes: readonly SeenNode[]): string | undefined {
  const heard = nodes.flatMap(({ name, cluster }) => {
    const reports = cluster.table.reports.get(about);
    const note = reports?.notes[reports.by.indexOf(reporter.cluster.id)] ?? NO_NOTE;
    return note === NO_NOTE ? [] : { name, note };
  });
  return heard.toSorted((a, b) => a.note - b.note)[0]?.name;
}

/** Returns the unanswered pings and the failure reports of the other masters about a master with slots. */
export function suspicionsOf(run: RunState, suspect: SeenNode, nodes: readonly SeenNode[]): Message[] {
  const { id } = suspect.cluster;
  const voters = nodes.filter((node) => node !== suspect && isRunningVoter(node));
  return voters.flatMap((voter): Message[] => {
    if (!isUnanswered(run, voter, id)) return [];
    const from = voter.name;
    const to = hasFlag(voter.cluster.table, id, FAILING) && firstToHear(voter, id, voters);
    const silence: Message = { kind: 'noAnswer', from, to: suspect.name };
    return to ? [silence, { kind: 'report', from, to, about: suspect.name }] : [silence];
  });
}
