// How a run went over time: requests, errors and lag between one instant and the next. Boundary: runs it again; a reader draws it.
import { create } from '../../engine';
import type { Config } from '../../engine/config';
import type { Instant, TimedAction } from '../../engine/record';

export interface Course {
  readonly config: Config;
  readonly seed: number;
  readonly timeline: readonly TimedAction[];
  readonly end: Instant;
}

export interface Sample {
  /** The end of its stretch, µs. */
  readonly at: number;
  /** Answered and refused requests a second. */
  readonly requests: number;
  readonly errors: number;
  /** Seconds that the furthest replica is behind. */
  readonly behind: number;
}

const STRETCHES = 120;
const SHORTEST = 100_000;
const SECOND = 1_000_000;

export function sample({ config, seed, timeline, end }: Course): readonly Sample[] {
  const simulation = create(config, seed);
  const every = Math.max(SHORTEST, Math.ceil(end / STRETCHES));
  const samples: Sample[] = [];
  let before = { requests: 0, errors: 0 };
  let next = 0;
  for (let at = every; at <= end; at += every) {
    for (let timed = timeline[next]; timed && timed.at <= at; timed = timeline[++next]) {
      simulation.runUntil(timed.at);
      simulation.act(timed.action);
    }
    simulation.runUntil(at as Instant);
    const { totals, nodes } = simulation.survey();
    samples.push({
      at,
      requests: ((totals.requests - before.requests) * SECOND) / every,
      errors: ((totals.errors - before.errors) * SECOND) / every,
      behind: Math.max(0, ...nodes.map(({ behind }) => behind ?? 0)) / SECOND,
    });
    before = totals;
  }
  return samples;
}
