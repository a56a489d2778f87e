// Predicts the steps that are still to come in the story, or why a failover will not happen. Where timing
// decides, nothing is predicted. Pure.
import type { UpcomingStep } from '../../i18n/texts/story/upcomingSteps.ts';
import { guideOf, isWatched } from '../state/guide.ts';
import { hasConnectionPool, isAllWritable } from '../state/run.ts';
import type { Chapter } from './chapter.ts';
import { forecastCluster, willClientsFollow } from './clusterForecast.ts';
import { EMPTY_FORECAST, serversOf, forecastOfSteps } from './forecastTypes.ts';
import type { StepForecast, ForecastInput } from './forecastTypes.ts';
import { sinceConversion } from './growth.ts';
import { forecastJoin } from './joinForecast.ts';
import { forecastManualRepair, forecastSentinels } from './slotlessForecast.ts';

export type { StepForecast, ForecastInput } from './forecastTypes.ts';

/** The steps that servers or sentinels take by themselves, within their timeouts. */
const AUTOMATIC_STEPS: ReadonlySet<UpcomingStep> = new Set<UpcomingStep>([
  'suspect',
  'agree',
  'elect',
  'takeOver',
  'sentinelMisses',
  'sentinelsMiss',
  'sentinelsAgree',
  'sentinelLeads',
  'sentinelPromotes',
  'clientsTold',
]);

/** Whether no automatic step is due soon, so that the page may offer the next actions. */
export const isAtRest = ({ ahead: [next], isDelayed }: StepForecast): boolean =>
  next === undefined || isDelayed || !AUTOMATIC_STEPS.has(next);

/**
 * Predicts the steps that would follow if the user killed any one master, in a world where nothing has
 * happened yet. The list has `false` in place of a step that would not happen.
 */
function stepsAfterKill(now: ForecastInput): readonly (UpcomingStep | false)[] {
  const { deployment, quorum, sentinels, parameters, servers: listed } = now.run.config;
  const servers = serversOf(now.nodes);
  const masters = servers.filter(({ slots }) => slots.length > 0);
  const replicatedMasters = new Set(servers.flatMap(({ master, linkUp }) => (linkUp ? master : [])));
  const hasReplicas = masters.every(({ name }) => replicatedMasters.has(name));
  if (deployment === 'sentinel') {
    const readiness = masters[0]?.prospects?.readiness;
    const succeeds = readiness?.certain === true && readiness.obstacle === null;
    const notice = sentinels === 1 ? 'sentinelMisses' : 'sentinelsMiss';
    return succeeds
      ? [notice, quorum > 1 && 'sentinelsAgree', 'sentinelLeads', 'sentinelPromotes', 'clientsTold']
      : [];
  }
  if (deployment !== 'cluster') return hasReplicas ? ['promoteByHand', 'repoint'] : ['restart'];
  const settings = [parameters, ...listed.map((server) => server.parameters)];
  const isForbidden = settings.some((each) =>
    Object.keys(each).some((name) => name.endsWith('-no-failover') && each[name] !== 'no'),
  );
  const agrees = masters.length >= 3;
  const elects = agrees && hasReplicas && !isForbidden;
  return [
    masters.length > 1 && 'suspect',
    agrees && 'agree',
    elects && 'elect',
    elects && willClientsFollow(now, null) && 'clientsFollow',
  ];
}

/**
 * Returns the steps to show when a world opens: a kill, and what follows it. There are none if the scenario
 * is about something else, such as a scripted cut or slot move.
 */
function openingForecast(now: ForecastInput): StepForecast {
  const [first] = guideOf(now.run.preset)?.steps ?? [];
  const servers = serversOf(now.nodes);
  const victim =
    servers.find(({ name }) => name === first?.who) ?? servers.find(({ slots }) => slots.length > 0);
  if (
    !victim ||
    hasConnectionPool(now.run.config) ||
    isWatched(now.run.preset) ||
    (first && first.kind !== 'kill')
  )
    return EMPTY_FORECAST;
  return victim.role === 'replica'
    ? forecastOfSteps(victim.name, 'killReplica')
    : forecastOfSteps(victim.name, 'killMaster', ...stepsAfterKill(now));
}

/** The types of chapter that can appear before any fault, such as a client's redirects. */
const ROUTINE_CHAPTERS: ReadonlySet<Chapter['summary']['type']> = new Set([
  'redirected',
  'stale',
  'did',
  'traffic',
] as const);
/** Whether the story has a chapter beyond routine client traffic and minor actions. */
export const hasStoryBegun = (chapters: readonly Chapter[]): boolean =>
  chapters.some(({ summary }) => !ROUTINE_CHAPTERS.has(summary.type));

/**
 * Whether only routine things have happened so far, and every slot takes writes. The story may then open with
 * a description of the world.
 */
export const isWorldUntouched = (
  chapters: readonly Chapter[],
  { ring }: Pick<ForecastInput, 'ring'>,
): boolean => !hasStoryBegun(chapters) && ring.length > 0 && isAllWritable({ ring });

/**
 * Matches terminal commands that can change what happens after a master is killed, such as CONFIG SET.
 * Terminal input makes no chapter here, so its text is searched.
 */
const RECONFIGURING_LINE = /\b(?:config\s+set|sentinel\s+(?:set|remove|reset))\b/i;

/** Predicts the next steps of the story from the chapters so far and the run's current state. */
export function forecastSteps(chapters: readonly Chapter[], wholeRun: ForecastInput): StepForecast {
  const now = sinceConversion(wholeRun);
  const { deployment, lab, formed } = now.run.config;
  if ((lab && !formed) || serversOf(now.nodes).some(({ growth }) => growth?.step)) return EMPTY_FORECAST;
  const isUntouched =
    chapters.every(({ summary }) => summary.type === 'redirected') &&
    !now.notes.some((note) => note.type === 'typed' && RECONFIGURING_LINE.test(note.line));
  if (isUntouched && isWorldUntouched(chapters, now)) return openingForecast(now);
  if (now.nodes.some(({ relations }) => relations.isUnsettled || relations.scripted)) return EMPTY_FORECAST;
  // A remedy's chapter covers all its steps, so they are not listed.
  const joining =
    chapters.at(-1)?.summary.type === 'remedy' || deployment !== 'cluster' ? null : forecastJoin(now);
  if (deployment === 'cluster') return joining ?? forecastCluster(chapters, now);
  return deployment === 'sentinel' ? forecastSentinels(now) : forecastManualRepair(now);
}
