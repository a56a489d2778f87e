// The timeout that runs for each server, read from the timers of the processes that wait. Source: SPEC F1, E3, E5, Q5, Q7, Q10, R12.
// Boundary: reads only. A ping to a healthy server also starts a timer, so the outlook says which of them matter.
import { toInstant as bySentinelClock, watchersIn } from '../../checkers/sentinelReach.ts';
import type { Watcher } from '../../checkers/sentinelReach.ts';
import { nodesOf, serverAt } from '../../checkers/world.ts';
import type { SeenNode } from '../../checkers/world.ts';
import { myMaster } from '../../cluster/cluster.ts';
import { FAILING, hasFlag, isVoter, knows } from '../../cluster/table.ts';
import { isCut } from '../../kernel/paths.ts';
import { listenerAt } from '../../kernel/state.ts';
import type { RunState } from '../../kernel/state.ts';
import { isUntried, linkOf } from '../../sentinel/linkState.ts';
import { replicaLink } from '../../server/index.ts';
import { nodeTimeoutUs } from '../../forecast/bus.ts';
import { toInstant } from '../../forecast/candidacy.ts';
import type { Countdown, Outlook, ServerView, Survey } from '../view.ts';

/** The age from which a ping counts as unanswered, µs. A younger one may just be on its way. */
const UNANSWERED = 100_000;
/** E3. The longest delay of an election for each step of a replica's rank, including one cron tick, µs. */
const DELAY_PER_RANK = 1_100_000;

const earliest = (all: readonly Countdown[]): Countdown | null =>
  all.reduce<Countdown | null>((first, each) => (first && first.until <= each.until ? first : each), null);

/**
 * Makes the countdown of one observer's timeout. An observer that does not wait yet counts from now, since
 * with a shorter timeout it could still be the first.
 */
const silence = (from: number, length: number): Countdown[] => [
  { kind: 'silence', from, until: from + length },
];

function firstSilence({ now }: RunState, all: readonly Countdown[]): Countdown | null {
  const first = earliest(all);
  return first && now - first.from >= UNANSWERED ? first : null;
}

/**
 * F1. Returns the countdowns until each master with slots suspects this node. Only their suspicions count.
 */
function nodeTimeout(run: RunState, { cluster: { id } }: SeenNode, nodes: readonly SeenNode[]): Countdown[] {
  return nodes.flatMap((observer) => {
    const { table, id: own } = observer.cluster;
    if (observer.status !== 'up' || !isVoter(table, own) || !knows(table, id)) return [];
    const [ping = 0, data = 0] = [table.pingSent[id], table.dataReceived[id]];
    if (hasFlag(table, id, FAILING)) return [];
    return silence(ping === 0 ? run.now : toInstant(Math.max(ping, data)), nodeTimeoutUs(observer));
  });
}

/**
 * Whether masters without slots are enough to declare a node failed. They may then do so before the timeout
 * of any master with slots has run out.
 */
function haveEmptyMastersQuorum(views: Survey['nodes']): boolean {
  const owners = views.filter(({ slots }) => slots.length > 0);
  const empty = views.filter(
    (view) => view.role === 'master' && view.process === 'up' && view.slots.length === 0 && view.knows > 1,
  );
  return empty.length > owners.length / 2;
}

function inCluster(run: RunState, { outlook, nodes: views }: Survey): (view: ServerView) => Countdown | null {
  const isTimeoutDecisive = !haveEmptyMastersQuorum(views);
  const nodes = nodesOf(run);
  const byIndex = new Map(nodes.map((node) => [node.index, node]));
  const missed = new Set(outlook.flatMap(({ master, willSuspect }) => (willSuspect ? master : [])));
  const retries = new Map(
    outlook.flatMap(({ state, replica, due }) => (state === 'retry' ? [[replica, due]] : [])),
  );
  return ({ index, name, process, suspicions, failed, election }) => {
    const seen = byIndex.get(index);
    if (!seen) return null;
    const { cluster } = seen;
    if (election?.phase === 'waitingDelay') {
      const { startsAt: until, rank } = election;
      const failedAt = toInstant(cluster.table.failedAt.get(myMaster(cluster)) ?? 0);
      return { kind: 'election', from: Math.max(failedAt, until - (rank + 1) * DELAY_PER_RANK), until };
    }
    const due = retries.get(name);
    if (due && !election) return { kind: 'retry', from: toInstant(cluster.election.startsAt), until: due };
    const isUnnoticed = suspicions === 0 && !failed && (process !== 'up' || missed.has(name));
    return isUnnoticed && isTimeoutDecisive ? firstSilence(run, nodeTimeout(run, seen, nodes)) : null;
  };
}

/** Q5. Returns the countdown until this sentinel holds the server down, by down-after-milliseconds. */
function downAfter(run: RunState, { index, process }: ServerView, watcher: Watcher): Countdown[] {
  const { sentinel, group } = watcher;
  const instance = [group, ...group.replicas.values()].find(
    ({ address }) => listenerAt(run, address) === index,
  );
  if (!instance) return [];
  const link = linkOf(sentinel, instance);
  if (process === 'up' && isUntried(link, sentinel)) return [];
  const { waitingSince } = link;
  // After a closed link, the ping of the next attempt starts the count.
  const from = waitingSince === 0 ? run.now : bySentinelClock(watcher, waitingSince);
  return silence(from, Number(instance.downAfter) * 1000);
}

/**
 * Q10. Returns the countdown until this sentinel makes a second master a replica. It acts at the first INFO
 * after the server has called itself a master for four hello periods.
 */
function demotion(run: RunState, index: number, watcher: Watcher): Countdown[] {
  const { sentinel, group } = watcher;
  const rival = [...group.replicas.values()].find(({ address }) => listenerAt(run, address) === index);
  if (rival?.roleReported !== 'master' || rival.sdown || rival.masterLinkDown !== 0) return [];
  const { info, publish } = sentinel.periods;
  const since = Math.max(rival.roleReportedAt, rival.sdownSince);
  const rounds = Math.max(1, Math.ceil((since + 4 * Number(publish) - rival.infoAt) / Number(info)));
  const from = since;
  const until = rival.infoAt + rounds * Number(info);
  return [{ kind: 'demotion', from: bySentinelClock(watcher, from), until: bySentinelClock(watcher, until) }];
}

/**
 * Q10. A sentinel demotes no server while it holds its own master down, which may end at any moment. Null if
 * such a sentinel could be the first.
 */
function firstDemotion(run: RunState, index: number, watchers: readonly Watcher[]): Countdown | null {
  const firstOf = (some: readonly Watcher[]) => earliest(some.flatMap((each) => demotion(run, index, each)));
  const first = firstOf(watchers.filter(({ group }) => !group.sdown));
  return first?.until === firstOf(watchers)?.until ? first : null;
}

function bySentinels(run: RunState): (view: ServerView) => Countdown | null {
  const watchers = watchersIn(run).filter(({ status, sentinel }) => status === 'up' && !sentinel.tilt);
  // The end of a failover resets the sentinels' timers, which may be before a silence is long enough.
  const mayReset = watchers.some(({ group }) => group.failover !== 'none');
  return (view) => {
    const { index, process, suspicions, prospects, sentinelOutlook: outlook } = view;
    if (prospects?.willFollow) return firstDemotion(run, index, watchers);
    if (suspicions === 0 && (process !== 'up' || (outlook && outlook.obstacle?.type !== 'answers')))
      return firstSilence(run, mayReset ? [] : watchers.flatMap((each) => downAfter(run, view, each)));
    if (outlook?.delay?.why !== 'retry' || outlook.step !== 'odown') return null;
    const { until } = outlook.delay;
    const began = watchers.map((each) => bySentinelClock(each, each.group.failoverStartAt));
    return { kind: 'retry', from: Math.min(run.now, Math.max(...began)), until };
  };
}

/**
 * R12. Returns the countdown until a replica gives up its silent link. Null where a failover is in question,
 * since that wait matters more.
 */
function replTimeout(
  run: RunState,
  { index, process, linkUp }: ServerView,
  master: ServerView | undefined,
  outlook: readonly Outlook[],
): Countdown | null {
  if (process !== 'up' || !linkUp || !master || master.sentinelOutlook) return null;
  if (master.process !== 'frozen' && !master.relations.dark && !isCut(run.paths, master.index, index))
    return null;
  const server = serverAt(run, index)?.server;
  const from = server ? replicaLink(server).lastInteraction : null;
  if (!server || from === null || outlook.some((each) => each.master === master.name)) return null;
  return { kind: 'link', from, until: from + server.parameters['repl-timeout'] * 1_000_000 };
}

export function withCountdowns(run: RunState, survey: Survey, isCluster: boolean): Survey {
  const ofFailover = isCluster ? inCluster(run, survey) : bySentinels(run);
  const byName = new Map(survey.nodes.map((view) => [view.name, view]));
  const nodes = survey.nodes.map((view) => {
    const countdown =
      ofFailover(view) ?? replTimeout(run, view, byName.get(view.master ?? ''), survey.outlook);
    return countdown && countdown.from < countdown.until ? { ...view, countdown } : view;
  });
  return { ...survey, nodes };
}
