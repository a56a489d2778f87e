// Computes the streams that show the workload: a dot for each sampled request, and crosses for failures at
// the server that causes them. Pure.
// Boundary: a view says where a stream runs. A dot starts with its request, but travels far longer than the
// real one.
import { isWorkloadName } from '../../engine/names';
import type { TracedRequest } from '../../engine/survey/view';
import { createCutTest } from '../../story/state/cuts';
import type { Point } from '../diagram/geometry';
import { requestsByServer } from '../diagram/requests';
import { isServer } from '../../story/state/servers';
import type { ServerView, StageInput } from '../diagram/input';

/** The route along which the requests for one server are drawn. */
export interface StreamCourse {
  /**
   * Returns a request's position after the fraction `share` of its way. `lane` is -0.5…0.5, across the
   * stream.
   */
  readonly at: (share: number, lane: number, slot?: number) => Point;
  /** The fraction of the way at which a request stops if it does not get through. */
  readonly stop: number;
  /**
   * Returns a position in the small area where the crosses for failures are drawn. The arguments are as for
   * `at`.
   */
  readonly failures: (share: number, lane: number) => Point;
  /** The maximum number of crosses, if there is no room for all. */
  readonly mostCrosses?: number;
  /** Whether the dots pass over slots of their own colour, and so need an outline. */
  readonly crossesSlots?: boolean;
  /** The maximum number of requests a second that all streams together show. */
  readonly mostRate: number;
}

export interface StreamShape {
  readonly server: string;
  readonly shard: number;
  readonly course: StreamCourse;
  readonly dots: readonly (Point & { readonly isRead?: boolean })[];
  /** The text "reads" or "writes", shown where the two go to different servers. */
  readonly label?: Point & { readonly text: string };
  readonly crosses: readonly Point[];
  /** Whether no request gets through, so that the stream ends at a bar. */
  readonly isStopped: boolean;
}

/** How long a request's dot travels, in µs of virtual time. */
export const REQUEST_DOT_TRAVEL_US = 1_000_000;

/**
 * Returns a request's offset across its stream, -0.5…0.5. It looks random, but is a hash of `dueAt`, the time
 * in µs at which the workload was due to send the request.
 */
const laneOf = ({ dueAt }: TracedRequest): number => ((dueAt * 37) % 101) / 100 - 0.5;

/** The positions of the crosses, in the order in which they are used: along the stream, and across it. */
const crossPlaces = [
  [0.3, 0],
  [0.75, 0.3],
  [0.75, -0.3],
  [0.3, 0.6],
  [0.3, -0.6],
  [0.75, 0.9],
  [0.75, -0.9],
] as const;

/** Scales the share of failed requests, so that all crosses show once about three quarters fail, or sooner. */
const FAILURE_EMPHASIS = 1.3;

/**
 * Returns the positions of a stream's crosses. Their number shows roughly how much of it fails; the node has
 * the exact rate.
 */
function crossesOf(requests: readonly TracedRequest[], course: StreamCourse, now: number): Point[] {
  // `failedAt` is -1 for a request that has not failed.
  const failed = requests.filter(({ failedAt }) => failedAt >= 0).length;
  const sent = requests.filter(({ dueAt }) => now - dueAt < REQUEST_DOT_TRAVEL_US).length;
  const maxCrosses = course.mostCrosses ?? crossPlaces.length;
  const count = Math.min(
    maxCrosses,
    failed,
    Math.ceil((FAILURE_EMPHASIS * maxCrosses * failed) / Math.max(failed, sent, 1)),
  );
  return crossPlaces.slice(0, count).map(([share, lane]) => course.failures(share, lane));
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

/** Returns a stream for each server that has requests. `courseTo` gives its route, or null for no stream. */
export function streamShapes(
  input: StageInput,
  courseTo: (server: string) => StreamCourse | null,
): StreamShape[] {
  const byServer = requestsByServer(input);
  if (byServer.size === 0) return [];
  // A range of slots has a `blocker` while writes to it fail.
  const hasOutage = input.ring.some(({ blocker }) => blocker);
  return input.nodes.flatMap((node) => {
    // Requests that failed in an outage that has ended (`isOver`) are hidden once all writes succeed again.
    const requests = byServer.get(node.index)?.filter(({ isOver }) => !isOver || hasOutage);
    const course = requests && isServer(node) && courseTo(node.name);
    if (!course) return [];
    const isStopped = isServerUnavailable(node, input);
    const dots = requests.flatMap((request) => {
      const share = (input.at - request.dueAt) / REQUEST_DOT_TRAVEL_US;
      const end = isStopped || request.failedAt >= 0 ? course.stop : 1;
      // Ranks are assigned so that the requests with a rank below n are an even sample of n a second.
      const isSampled = request.rank < course.mostRate;
      return isSampled && share < end
        ? { ...course.at(share, laneOf(request), request.slot), isRead: request.isRead }
        : [];
    });
    const crosses = crossesOf(requests, course, input.at);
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
