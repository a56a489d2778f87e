// A person's own cluster: the text that was pasted, its zones, a change to try, and what each loss would do to both.
// Boundary: topology/ reads and judges, study/ decides and measures. The panel loads this file.
import { create } from 'zustand';
import { isConfigError } from '../../engine/config';
import type { ConfigError } from '../../engine/config';
import type { Instant } from '../../engine/record';
import type { Change } from '../../analysis/study/changed';
import { changed } from '../../analysis/study/changed';
import type { Effect } from '../../analysis/study/effect';
import { planLosses } from '../../analysis/study/planLosses';
import type { JudgedPlan, Loss } from '../../analysis/study/planLosses';
import { DEFAULT_RATE, killsOf, LOST_AT, timelineOf } from '../../analysis/study/plan';
import type { Outcome, Plan } from '../../analysis/study/plan';
import { summarise } from '../../analysis/study/summary';
import { readTopology } from '../../analysis/topology';
import type { NoTopology, Topology } from '../../analysis/topology';
import { suggestPattern, withZone, zonesByPattern } from '../../analysis/topology/zones';
import type { Zones } from '../../analysis/topology/zones';
import { worldLike } from '../../analysis/topology/world';
import type { Likeness } from '../../analysis/topology/world';
import { startStudy } from '../../worker/study';
import type { Study } from '../../worker/study';
import * as controls from './controls';
import type { Opening } from './session';

/** A plan with its results so far. */
interface Measured extends JudgedPlan, Effect {
  /** Names the change and the loss. */
  readonly key: string;
}

export interface Row {
  readonly loss: Loss;
  readonly today: Measured;
  /** Null without a change to try. */
  readonly changed: Measured | null;
}

export interface Yours {
  readonly text: string;
  readonly refusal: NoTopology | ConfigError | null;
  readonly topology: Topology | null;
  /** How names and addresses say the zone. */
  readonly pattern: string;
  /** False if the pattern cannot be read. */
  readonly isPattern: boolean;
  /** Set by hand; '' = no zone. They overrule the pattern. */
  readonly byHand: Zones;
  readonly zones: Zones;
  readonly likeness: Likeness | null;
  /** Requests a second, half of them writes. */
  readonly rate: number;
  readonly change: Change;
  /** Servers that a person wants to lose together. */
  readonly chosen: readonly string[];
  readonly rows: readonly Row[];
  /** Runs that are done, and all that are wanted. */
  readonly done: number;
  readonly wanted: number;
  readonly isRunning: boolean;
}

const empty = {
  text: '',
  refusal: null,
  topology: null,
  pattern: '',
  isPattern: true,
  byHand: {},
  zones: {},
  likeness: null,
  rate: DEFAULT_RATE,
  change: {},
  chosen: [],
  rows: [],
  done: 0,
  wanted: 0,
  isRunning: false,
} satisfies Yours;

export const useYours = create<Yours>()(() => empty);

/** `outcomes`: the finished trials of this cluster, by key. */
const held: { study: Study | null; readonly outcomes: Map<string, Outcome[]> } = {
  study: null,
  outcomes: new Map(),
};

/** Reads a text and opens the world that is like it. If it says nothing, the one before stays. */
export function read(text: string): boolean {
  const topology = readTopology(text);
  if ('why' in topology) {
    useYours.setState({ text, refusal: topology });
    return false;
  }
  const pattern = suggestPattern(topology) ?? '';
  const before = useYours.getState();
  useYours.setState({ ...empty, rate: before.rate, text, topology, pattern });
  return place(true);
}

export function forget(): void {
  stop();
  useYours.setState(empty);
}

export function setPattern(pattern: string): void {
  useYours.setState({ pattern });
  place(false);
}

export function setZone(server: string, zone: string): void {
  useYours.setState({ byHand: withZone(useYours.getState().byHand, server, zone) });
  place(false);
}

export function setRate(rate: number): void {
  useYours.setState({ rate });
  place(false);
}

export function choose(chosen: readonly string[]): void {
  useYours.setState({ chosen });
  measure();
}

/** Something to try beside today's placement. */
export function setChange(change: Change): void {
  useYours.setState({ change });
  measure();
}

/** Builds the world again from the topology and the zones. */
function place(isNew: boolean): boolean {
  const { topology, pattern, byHand, rate } = useYours.getState();
  if (!topology) return false;
  const found = pattern.trim() === '' ? {} : zonesByPattern(topology, pattern);
  const all = { ...found, ...byHand };
  const zones = Object.fromEntries(Object.entries(all).filter(([, zone]) => zone !== ''));
  const likeness = worldLike(topology, zones, rate);
  if ('field' in likeness) {
    useYours.setState({ refusal: likeness, isPattern: found !== null });
    return false;
  }
  useYours.setState({ refusal: null, isPattern: found !== null, zones, likeness });
  held.outcomes.clear();
  if (isNew || found !== null) controls.open(openingOf(likeness));
  measure();
  return true;
}

const openingOf = ({ config, dead }: Likeness): Opening => ({
  config,
  seed: 1,
  timeline: killsOf(dead, 0 as Instant),
  from: 0,
  preset: null,
});

const RUNS = 200;
const WITHIN_MS = 60_000;

export const outcomesOf = (key: string): readonly Outcome[] => held.outcomes.get(key) ?? [];

function withResults(plan: JudgedPlan, change: Change | null): Measured {
  const key = JSON.stringify([change, plan.lost]);
  return { ...plan, key, summary: summarise(outcomesOf(key)) };
}

/** Plans the losses, and starts the trials that are still missing. */
function measure(): void {
  stop();
  const { likeness, change, chosen } = useYours.getState();
  if (!likeness) return;
  const other = changed(likeness.config, change);
  const rows = planLosses({
    ...likeness,
    chosen,
    changed: other && !isConfigError(other) ? other : null,
  }).map((row) => ({
    loss: row.loss,
    today: withResults(row.today, null),
    changed: row.changed && withResults(row.changed, change),
  }));
  const plans = new Map<string, Plan>();
  for (const plan of rows.flatMap((row) => [row.today, row.changed]))
    if (plan?.ruling.rule === 'open') plans.set(plan.key, plan);
  const done = [...plans.keys()].reduce((sum, key) => sum + outcomesOf(key).length, 0);
  const have = (key: string, seed: number): boolean => outcomesOf(key).some((one) => one.seed === seed);
  const wanted = plans.size * RUNS;
  useYours.setState({ rows, done, wanted, isRunning: done < wanted });
  if (done >= wanted) return;
  const study = startStudy(plans, { runs: RUNS, have, withinMs: WITHIN_MS, onOutcomes });
  held.study = study;
  const end = (): void => {
    if (held.study === study) useYours.setState({ isRunning: false });
  };
  study.done.then(end, end);
}

function onOutcomes(key: string, outcomes: readonly Outcome[]): void {
  const all = [...outcomesOf(key), ...outcomes];
  held.outcomes.set(key, all);
  const update = (plan: Measured): Measured =>
    plan.key === key ? { ...plan, summary: summarise(all) } : plan;
  useYours.setState(({ rows, done }) => ({
    done: done + outcomes.length,
    rows: rows.map((row) => ({
      ...row,
      today: update(row.today),
      changed: row.changed && update(row.changed),
    })),
  }));
}

export function stop(): void {
  held.study?.stop();
  held.study = null;
  useYours.setState({ isRunning: false });
}

const BEFORE = 500_000; // µs that one sees before the loss

/** Opens a trial just before the loss, alone or beside another. */
export function watch(plan: JudgedPlan, seed: number, beside?: JudgedPlan): void {
  const opening = ({ config, lost, ruling }: JudgedPlan): Opening => ({
    config,
    seed,
    // A measured run is repeated exactly. In the others, clients go on, so that their errors can be seen.
    timeline: ruling.rule === 'open' ? timelineOf(lost) : killsOf(lost),
    from: LOST_AT - BEFORE,
    preset: null,
  });
  if (beside) controls.compare(opening(plan), opening(beside));
  else controls.openAt({ playing: true, speed: 1, director: true }, opening(plan));
}
