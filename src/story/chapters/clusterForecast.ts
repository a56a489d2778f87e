// Predicts the next steps of a cluster's failover, or why there will be none. Pure.
// Source: the engine's forecast for each master that does not answer.
import type { BlockedStep } from '../../i18n/texts/story/upcomingSteps.ts';
import type { Outlook, ServerView } from '../state/run.ts';
import type { Chapter } from './chapter.ts';
import { namesCutFromClients, EMPTY_FORECAST, serversOf, forecastOfSteps } from './forecastTypes.ts';
import type { StepForecast, ForecastInput } from './forecastTypes.ts';

/** The values of `Outlook.state` in which a failed master can still be replaced, the most advanced first. */
const FAILOVER_PROGRESS_STATES: readonly Outlook['state'][] = [
  'waitingVotes',
  'waitingElection',
  'suspected',
  'unnoticed',
  'retry',
];

/**
 * Returns the first obstacle that rules out the failover of a master, or null. Among masters whose failover
 * lacks a quorum, one with a running replica is preferred.
 */
function firstObstacle(servers: readonly ServerView[]): BlockedStep | null {
  const all = servers.flatMap(({ name: node, forecast }) =>
    forecast?.obstacle ? { never: { ...forecast.obstacle, node }, hasHeir: forecast.heirs.length > 0 } : [],
  );
  const hasCandidate = all.some(({ never, hasHeir }) => never.why === 'noMajority' && hasHeir);
  return (
    all.find(({ never, hasHeir }) => !hasCandidate || never.why !== 'noMajority' || hasHeir)?.never ?? null
  );
}

/** The fewest keys per master at which the workload is assumed to have keys in every shard. */
const MIN_KEYS_PER_MASTER = 10;

/**
 * Whether the background clients are sure to find a new master. They must use keys of every shard, and reach
 * all nodes except perhaps `oldMaster`.
 */
export function willClientsFollow(now: ForecastInput, oldMaster: string | null): boolean {
  const { rate, keys } = now.notes
    .filter((note) => note.type === 'workloadChanged')
    .reduce<{ rate: number; keys: number }>(
      (before, note) => ({ rate: note.rate ?? before.rate, keys: note.keys ?? before.keys }),
      now.run.config,
    );
  // After such an error, a client does not try other nodes.
  const isTurnedAway = now.notes.some(
    (note) => note.type === 'clientError' && /^(?:ERR|NOAUTH)/.test(note.error),
  );
  return (
    !isTurnedAway &&
    now.run.config['client-discovery'] === 'auto' &&
    // A client that waits for its timeout asks no other node.
    now.run.config['client-timeout'] <= 1_000_000 &&
    rate > 0 &&
    keys >= MIN_KEYS_PER_MASTER * now.run.config.masters &&
    namesCutFromClients(now).every((name) => name === oldMaster)
  );
}

function remainingFailoverSteps(
  view: ServerView | undefined,
  chapters: readonly Chapter[],
  now: ForecastInput,
): StepForecast {
  if (!view?.forecast) return EMPTY_FORECAST;
  const { name, failed, process, relations } = view;
  const { outcome, steps, isDelayed } = view.forecast;
  const isElectionShown = chapters.some(
    ({ summary, notes }) =>
      summary.type === 'election' && summary.step === 'waits' && notes[0]?.context?.master === name,
  );
  // The end of a slot move raises the target's epoch, perhaps above that of the replica that replaces it.
  const mayWinBack = process === 'up' && relations.operated;
  const ahead = forecastOfSteps(
    name,
    steps.includes('suspect') && 'suspect',
    steps.includes('agree') && 'agree',
    steps.includes('elect') && (!failed || isDelayed || !isElectionShown) && 'elect',
    steps.includes('promote') && 'takeOver',
    outcome === 'takeover' && !mayWinBack && willClientsFollow(now, name) && 'clientsFollow',
  );
  return { ...ahead, isDelayed };
}

/** Predicts that clients will follow a replica that has just taken over. */
function forecastAfterPromotion(chapters: readonly Chapter[], now: ForecastInput): StepForecast {
  const last = chapters.at(-1)?.summary;
  // Clients stay with an old master that still claims its slots, and redis-cli may remove the new one.
  const isSettled = serversOf(now.nodes).every(
    ({ process, claims, slots, relations }) =>
      !relations.operated && !(process === 'up' && slots.length === 0 && claims?.length),
  );
  return last?.type === 'promoted' && isSettled && willClientsFollow(now, null)
    ? forecastOfSteps(last.node, 'clientsFollow')
    : EMPTY_FORECAST;
}

/** Predicts the remaining steps of a cluster's most advanced failover, and what rules one out. */
export function forecastCluster(chapters: readonly Chapter[], now: ForecastInput): StepForecast {
  const { outlook } = now;
  const [first] = [
    ...FAILOVER_PROGRESS_STATES.flatMap((state) => outlook.filter((each) => each.state === state)),
    ...outlook,
  ];
  const servers = serversOf(now.nodes);
  if (!first) return forecastAfterPromotion(chapters, now);
  const master = servers.find(({ name }) => name === first.master);
  return { ...remainingFailoverSteps(master, chapters, now), never: firstObstacle(servers) };
}
