// Computes the streams that show the workload: a ribbon to each server with dots for sampled requests, and
// crosses for failures at the server that causes them. Pure.
// Boundary: a view says where a stream runs. A dot starts with its request, but travels far longer than the
// real one.
import { isWorkloadName } from '../../engine/names.ts';
import type { TracedRequest } from '../../engine/survey/view.ts';
import { createCutTest } from '../../story/state/cuts.ts';
import { isServer } from '../../story/state/servers.ts';
import type { Box, Point } from '../diagram/geometry.ts';
import type { ServerView, StageInput } from '../diagram/input.ts';
import { normalOf, pathLength, pointAt, pointBeside } from '../diagram/paths.ts';
import type { Path } from '../diagram/paths.ts';
import { requestsByServer } from '../diagram/requests.ts';

/** The ribbon along which the requests for one server are drawn. It touches both its ends. */
export interface StreamCourse {
  readonly path: Path;
  readonly width: number;
  /** The fraction of the way at which a request stops if it does not get through. */
  readonly stop: number;
  /** The fraction of the way at which the other requests end, if they join a queue. */
  readonly queueAt?: number;
  /** The fraction of the way at which crosses show the failures of a server that still answers. The default is `stop`. */
  readonly failsAt?: number;
  /** The fractions of the way between which the dots pass over slots of their own colour, and so turn white. */
  readonly overSlots?: readonly [from: number, to: number];
  /** The maximum number of requests a second that all streams together show. */
  readonly mostRate: number;
}

/** Returns a request's position after the fraction `share` of its way. `lane` is -0.5…0.5, across the ribbon. */
export const pointOn = ({ path, width }: StreamCourse, share: number, lane: number): Point =>
  pointBeside(path, share, lane * width);

/** Returns a ribbon whose requests stop, and fail, just before its end. */
export const ribbonAlong = (path: Path, width: number, em: number, mostRate: number): StreamCourse => ({
  path,
  width,
  mostRate,
  stop: Math.max(0.4, 1 - (0.6 * em) / pathLength(path)),
});

export interface StreamShape {
  readonly server: string;
  readonly shard: number;
  readonly course: StreamCourse;
  readonly dots: readonly (Point & { readonly isOverSlots?: true })[];
  /** The text "reads" or "writes", shown where the two go to different servers. */
  readonly label?: Point & { readonly text: string; readonly box: Box };
  readonly crosses: readonly Point[];
  /** Whether no request gets through, so that the stream ends at its crosses, or at a bar until one fails. */
  readonly isStopped: boolean;
}

/** How long a request's dot travels, in µs of virtual time. */
export const REQUEST_DOT_TRAVEL_US = 1_000_000;

/** The diameter of a request's dot. */
export const REQUEST_DOT_EM = 0.42;
/** The width of the cross for a failure. */
export const CROSS_EM = 0.55;
/** The offsets of a narrow lane's rows across the stream. Successive places for dots take them in turn. */
export const dotRows = [-0.32, 0, 0.32] as const;
/** The distance between two places for dots in one row. */
const DOT_PITCH_EM = 0.96;
/** The distance that dots keep from the crosses, in places of a row. */
const CROSS_CLEARANCE = 0.6;
/** Returns the offsets of a lane's rows, in the order in which dots take them. A wide lane has more rows. */
function rowsOn({ width }: StreamCourse, em: number): readonly number[] {
  const rowsEachSide = Math.floor(width / (2 * REQUEST_DOT_EM * em));
  if (rowsEachSide < 3) return dotRows;
  const count = 2 * rowsEachSide + 1;
  return Array.from({ length: count }, (_, turn) => (((turn * rowsEachSide) % count) + 0.5) / count - 0.5);
}

/** Returns a lane's rows, and how many dots fit in each. That is rounded, so that the dots stay when the length changes a little. */
export const laneGridOf = (course: StreamCourse, em: number) => ({
  rows: rowsOn(course, em),
  places: 2 * Math.max(1, Math.round(pathLength(course.path) / (2 * DOT_PITCH_EM * em))),
});

interface DotOptions {
  readonly now: number;
  readonly em: number;
  readonly isStopped: boolean;
}

/**
 * Returns a stream's dots. Time is divided into intervals that each have one place in the lane, so dots never
 * overlap. The first sampled request of an interval takes its place.
 */
function dotsOf(
  requests: readonly TracedRequest[],
  course: StreamCourse,
  { now, em, isStopped }: DotOptions,
): StreamShape['dots'] {
  const { rows, places } = laneGridOf(course, em);
  const intervalUs = REQUEST_DOT_TRAVEL_US / (rows.length * places);
  const byInterval = new Map<number, TracedRequest>();
  for (const request of requests) {
    const interval = Math.floor(request.dueAt / intervalUs);
    // Ranks are assigned so that the requests with a rank below n are an even sample of n a second.
    if (request.rank < course.mostRate && request.dueAt < (byInterval.get(interval)?.dueAt ?? Infinity))
      byInterval.set(interval, request);
  }
  return [...byInterval].flatMap(([interval, { failedAt }]) => {
    const share = (now - interval * intervalUs) / REQUEST_DOT_TRAVEL_US;
    if (
      share >= (isStopped || failedAt >= 0 ? course.stop - CROSS_CLEARANCE / places : (course.queueAt ?? 1))
    )
      return [];
    const row = rows[interval % rows.length] ?? 0;
    const isOverSlots = course.overSlots && share > course.overSlots[0] && share < course.overSlots[1];
    const point = pointOn(course, share, row);
    return isOverSlots ? { ...point, isOverSlots } : point;
  });
}

const MAX_CROSSES = 3;
const CROSS_PITCH_EM = 0.8;

/** Scales the share of failed requests, so that all crosses show once about half of them fail. */
const FAILURE_EMPHASIS = 1.3;

/** Returns the number of a stream's crosses, which shows roughly how much of it fails. The node has the exact rate. */
function countCrosses(requests: readonly TracedRequest[], now: number): number {
  // `failedAt` is -1 for a request that has not failed.
  const failed = requests.filter(({ failedAt }) => failedAt >= 0).length;
  const sent = requests.filter(({ dueAt }) => now - dueAt < REQUEST_DOT_TRAVEL_US).length;
  const share = failed / Math.max(failed, sent, 1);
  return Math.min(MAX_CROSSES, failed, Math.ceil(FAILURE_EMPHASIS * MAX_CROSSES * share));
}

/** Returns the point `aside` px to the right of a ribbon, parallel to the edge at which the ribbon ends. */
export function pointAcross({ path }: StreamCourse, share: number, aside: number): Point {
  const middle = pointAt(path, share);
  const { x, y } = normalOf(path.points.at(-2) ?? middle, path.points.at(-1) ?? middle);
  return { x: middle.x + x * aside, y: middle.y + y * aside };
}

/** Returns the positions of a row of crosses. They stand across the end of a stream that is stopped. */
function crossesOf(course: StreamCourse, count: number, isStopped: boolean, em: number): Point[] {
  const share = isStopped ? course.stop : (course.failsAt ?? course.stop);
  return Array.from({ length: count }, (_, index) =>
    pointAcross(course, share, (index - (count - 1) / 2) * CROSS_PITCH_EM * em),
  );
}

/**
 * Whether no request gets through to a server: it is not running, a network cut separates it from the
 * workload's client, or its cluster is down and refuses even reads.
 */
function isServerUnavailable(node: ServerView, { ring, cuts, processes }: StageInput): boolean {
  if (node.process !== 'up') return true;
  // `cutOff` says only that one of the network's `cuts` separates the server from some process.
  if (node.cutOff) {
    const client = processes.findLast(isWorkloadName) ?? '';
    const isCutBetween = createCutTest(cuts);
    if (isCutBetween(client, node.name)) return true;
  }
  // `ring` lists the ranges of slots. A range's `readBlocker` is the reason why its reads fail, if they do.
  return (
    node.clusterState === 'fail' &&
    ring.some(({ shard, readBlocker }) => shard === node.shard && readBlocker !== undefined)
  );
}

export const receivesWrites = ({ relations: { writers } }: ServerView): boolean =>
  writers === 'all' || writers === 'some';

/** A range of slots has a `blocker` while writes to it fail. */
const hasOutage = ({ ring }: StageInput): boolean => ring.some(({ blocker }) => blocker);

/** Returns the requests to a server. Once an outage has ended, its failures are no longer shown. */
const requestsTo = ({ index }: ServerView, input: StageInput): readonly TracedRequest[] =>
  requestsByServer(input)
    .get(index)
    ?.filter(({ isOver }) => !isOver || hasOutage(input)) ?? [];

/** Whether a server has a ribbon. The masters keep theirs between two requests, and a lost one until its outage ends. */
export function hasStream(node: ServerView, input: StageInput): boolean {
  if (!input.requests || input.hidesConditions) return false;
  const isOwner = input.deployment === 'cluster' && node.slots.length > 0 && requestsByServer(input).size > 0;
  const isAbandoned = node.role === 'master' && isServerUnavailable(node, input) && !hasOutage(input);
  return !isAbandoned && (isOwner || receivesWrites(node) || requestsTo(node, input).length > 0);
}

/** Returns the streams to the servers. `courseTo` gives a route, or null for no stream. */
export function streamShapes(
  input: StageInput,
  em: number,
  courseTo: (server: string) => StreamCourse | null,
): StreamShape[] {
  return input.nodes.flatMap((node) => {
    const course = isServer(node) && hasStream(node, input) && courseTo(node.name);
    if (!course) return [];
    const requests = requestsTo(node, input);
    const isStopped = isServerUnavailable(node, input);
    const dots = dotsOf(requests, course, { now: input.at, em, isStopped });
    const crosses = crossesOf(course, countCrosses(requests, input.at), isStopped, em);
    return { server: node.name, shard: node.shard, course, dots, crosses, isStopped };
  });
}

const isSimilarCount = (a: number, b: number): boolean => a <= 2 * b + 4 && b <= 2 * a + 4;

/**
 * Freezes streams for reduced motion: returns each stream's previous shape, unless it has stopped, resumed,
 * or changed much in its numbers of dots or crosses.
 */
export const freezeStreams = (before: readonly StreamShape[], now: readonly StreamShape[]): StreamShape[] =>
  now.map(
    (stream) =>
      before.find(
        ({ server, isStopped: wasStopped, dots, crosses }) =>
          server === stream.server &&
          wasStopped === stream.isStopped &&
          dots.length > 0 === stream.dots.length > 0 &&
          crosses.length > 0 === stream.crosses.length > 0 &&
          isSimilarCount(dots.length, stream.dots.length) &&
          isSimilarCount(crosses.length, stream.crosses.length),
      ) ?? stream,
  );
