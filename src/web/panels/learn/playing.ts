// Carries out the transcript of a part once, in a worker of its own, and says at which instants its steps begin and end.
import type { Config } from '../../../engine/config';
import { beginnings, lengthOf, lineOf, scriptOf } from '../../../lessons/play/script';
import type { Upto } from '../../../lessons/play/script';
import type { Part } from '../../../lessons/lesson';
import { lengthsFrom } from '../../../lessons/play/solution';
import { isMistake } from '../../../runs/transcript';
import type { Mistake, Script } from '../../../runs/transcript';
import { later, sayMissing } from '../../store';
import type { LessonPlace, Opening } from '../../store';
import { onPage, sceneOf } from '../share/config';
import type { CarriedOut } from '../../../worker/protocol';
import type { LocatedStep } from './lessons';
import { carryOutScript } from '../../../worker/page/background';

type Played = Exclude<CarriedOut, { readonly mistake: Mistake }>;

const results = new Map<string, Promise<CarriedOut>>();

/** Parts with the same world share its configuration, so that going from one to the other is a jump in time. */
const configs = new Map<string, Config>();

function sharedConfig(written: Config): Config {
  const config = onPage(written);
  const key = JSON.stringify(config);
  const known = configs.get(key) ?? config;
  configs.set(key, known);
  return known;
}

/** A lesson and its translation are the same run, so the lines are the key. */
function carryOut(script: Script): Promise<CarriedOut> {
  const key = [script.world.seed, ...script.lines.map(({ text }) => text)].join('\n');
  const known = results.get(key);
  if (known) return known;
  const result = later(async () => {
    const done = await carryOutScript(script);
    return 'mistake' in done
      ? done
      : { ...done, triple: { ...done.triple, config: sharedConfig(done.triple.config) } };
  }, sayMissing);
  results.set(key, result);
  return result;
}

async function play(part: Part, upto: Upto): Promise<Played | Mistake> {
  const script = scriptOf(part, upto);
  if (isMistake(script)) return script;
  const done = await carryOut(script);
  if (!('mistake' in done)) return done;
  return { ...done.mistake, line: lineOf(part, upto, done.mistake.line) };
}

/** A run up to an instant: without anything that is still to come. */
export type Moment = Pick<Opening, 'config' | 'seed' | 'timeline' | 'from' | 'preset'>;

function momentAfter({ triple, instants, acted }: Played, lines: number): Moment {
  const last = Math.min(lines, instants.length) - 1;
  const { config, seed, timeline } = triple;
  return {
    config,
    seed,
    timeline: timeline.slice(0, acted[last] ?? 0),
    from: instants[last] ?? 0,
    preset: sceneOf(config),
  };
}

/** Whether a run has all actions that lead to a moment. After a rewind, it may have gone another way. */
export const leadsTo = ({ timeline }: Moment, actions: Moment['timeline']): boolean =>
  timeline.every(
    (each, i) =>
      each.at === actions[i]?.at && JSON.stringify(each.action) === JSON.stringify(actions[i].action),
  );

export interface TimeRange {
  readonly begin: Moment;
  readonly end: Moment;
  /** Notes for which it waited in vain. */
  readonly missed: Played['missed'];
}

const seedOf = ({ seed }: Pick<LessonPlace, 'seed'>): Pick<Upto, 'seed'> => (seed === null ? {} : { seed });

/** What the button of a step does. */
export async function rangeOf(
  { part, index }: Pick<LocatedStep, 'part' | 'index'>,
  place: Pick<LessonPlace, 'seed'>,
): Promise<TimeRange | Mistake> {
  const played = await play(part, { steps: part.steps.length, ...seedOf(place) });
  if (isMistake(played)) return played;
  const [from = 0, to = from] = beginnings(part).slice(index);
  const missed = played.missed.filter(({ line }) => line > from && line <= to);
  return { begin: momentAfter(played, from), end: momentAfter(played, to), missed };
}

/** The last one of these moves of a puzzle. */
export async function lastMoveOf(
  { part, index }: LocatedStep,
  moves: readonly number[],
): Promise<TimeRange | Mistake> {
  const played = await play(part, { steps: index + 1, moves });
  if (isMistake(played)) return played;
  const before = lengthOf(part, { steps: index + 1, moves: moves.slice(0, -1) });
  return { begin: momentAfter(played, before), end: momentAfter(played, Infinity), missed: [] };
}

interface Solved extends TimeRange {
  /** How long each line of the solution takes. */
  readonly lengths: readonly number[];
}

/** One way to reach the goal of a step. */
export async function solutionOf(
  { part, index }: LocatedStep,
  place: Pick<LessonPlace, 'seed'>,
): Promise<Solved | Mistake> {
  const played = await play(part, { steps: index + 1, solved: true, ...seedOf(place) });
  if (isMistake(played)) return played;
  const first = beginnings(part)[index + 1] ?? 0;
  const begin = momentAfter(played, first);
  const end = momentAfter(played, Infinity);
  return { begin, end, missed: played.missed, lengths: lengthsFrom(played.instants, first) };
}
