// How a run went over time: requests, errors, response time, load and lag between one instant and the next. Boundary: runs it again; a reader draws it.
import { create } from '../../engine/index.ts';
import type { Instant } from '../../engine/record.ts';
import type { ServerView } from '../../engine/survey/view.ts';
import { loadTotalsOf } from '../totals.ts';
import type { RunSoFar } from '../timeline/timeline.ts';

export interface Sample {
  /** The end of the interval that the sample covers, µs. */
  readonly at: number;
  /** The number of client requests in the busiest second that ends in the interval. */
  readonly requests: number;
  /** The highest number of client errors in a second that ends in the interval. */
  readonly errors: number;
  /** The workload's average response time over two seconds, µs; null without any reply. */
  readonly responseTime: number | null;
  /** The load of the busiest server, 0…1. */
  readonly load: number;
  /** Seconds that the furthest replica is behind; null if no replica can be measured. */
  readonly behind: number | null;
}

const STRETCHES = 120;
const SECOND = 1_000_000;
/** The possible sampling intervals, µs. Each divides a second. */
const STEPS = [100_000, 200_000, 250_000, 500_000];

const larger = (a: number | null, b: number | null): number | null =>
  a === null || b === null ? (a ?? b) : Math.max(a, b);

/**
 * W9. Returns a replica's lag, or null if it cannot be measured. A replica that has copied nothing lacks
 * everything, so the age of the oldest write would say nothing.
 */
const measuredLag = ({ unmeasured, linkUp, keys, behind }: ServerView): number | null =>
  unmeasured || (!linkUp && keys === 0 && behind !== 0) ? null : behind;

/**
 * Replays a run, and yields a sample every `step` µs and at its end. Counts are those of the last second, so
 * they are never scaled up.
 */
function* readings({ config, seed, timeline, end }: RunSoFar, step: number): Generator<Sample> {
  const simulation = create(config, seed);
  const nothing = { requests: 0, errors: 0 };
  const earlier = Array.from({ length: SECOND / step }, () => nothing);
  let next = 0;
  for (let from = 0; from < end; from += step) {
    const at = Math.min(from + step, end);
    for (let timed = timeline[next]; timed && timed.at <= at; timed = timeline[++next]) {
      simulation.runUntil(timed.at);
      simulation.act(timed.action);
    }
    simulation.runUntil(at as Instant);
    const { totals, nodes } = simulation.survey();
    const before = earlier.shift() ?? nothing;
    earlier.push(totals);
    const behind = nodes.map(measuredLag).reduce(larger, null);
    const { responseTime, highestLoad } = loadTotalsOf(nodes);
    yield {
      at,
      requests: totals.requests - before.requests,
      errors: totals.errors - before.errors,
      responseTime: responseTime || null,
      load: highestLoad,
      behind: behind === null ? null : behind / SECOND,
    };
  }
}

export function sample(course: RunSoFar): readonly Sample[] {
  const least = course.end / STRETCHES;
  const step = STEPS.find((each) => each >= least) ?? SECOND;
  const every = step * Math.ceil(least / step);
  const samples: Sample[] = [];
  for (const reading of readings(course, step)) {
    const stretch = Math.ceil(reading.at / every) - 1;
    const { requests, errors, responseTime, load, behind } = samples[stretch] ?? reading;
    samples[stretch] = {
      at: reading.at,
      requests: Math.max(requests, reading.requests),
      errors: Math.max(errors, reading.errors),
      responseTime: larger(responseTime, reading.responseTime),
      load: Math.max(load, reading.load),
      behind: larger(behind, reading.behind),
    };
  }
  return samples;
}
