// The story as lanes and rows. Boundary: no lengths. The page, the picture and the terminal each draw it in their own way.
import type { Tone } from '../../scene/sequence/rows';
import { kinds, toneOf } from './kinds';
import type { Process, Story, StoryEvent } from './types';

export type LaneState = 'master' | 'up' | 'dead';

export interface Row {
  readonly event: StoryEvent;
  readonly tone: Tone;
  /** The lanes where it happens, or where its arrow begins. */
  readonly dots: readonly number[];
  /** `way` is 1 for a tip that points right. */
  readonly tips: readonly { readonly lane: number; readonly way: number }[];
  /** The first and the last lane of its arrow. */
  readonly span: readonly [number, number] | null;
  /** Of each lane, after the event. */
  readonly states: readonly LaneState[];
}

export interface Diagram {
  readonly lanes: readonly Pick<Process, 'name' | 'hasLog'>[];
  readonly rows: readonly Row[];
  /** The number of earlier events that have no row. */
  readonly omitted: number;
}

/** The pieces between which a lane's name may be broken. A number stays whole. */
export const piecesOf = (name: string): string[] =>
  name.match(/(?:\d{1,5}|[^\d .:_-]{1,6})[ .:_-]?|./g) ?? [];

const MOST_LANES = 12;
const OTHERS = { name: '…', hasLog: true };

/** The last `most` events. */
export function diagramOf(story: Story, most: number): Diagram {
  const omitted = Math.max(0, story.events.length - most);
  const lanes = lanesOf(story, story.events.slice(omitted));
  const laneOf = (name: string): number => {
    const own = lanes.findIndex((lane) => lane.name === name);
    return own < 0 ? lanes.length - 1 : own;
  };
  const roles = new Map<string, LaneState>(story.firstMasters.map((name) => [name, 'master']));
  const unlogged = new Set(story.processes.flatMap(({ name, hasLog }) => (hasLog ? [] : name)));
  const dead = new Set<string>();
  const rows = story.events.flatMap((event, index): Row[] => {
    follow(event, roles, dead);
    // Without its log, nothing else may show that it was promoted.
    if (event.kind === 'follows' && event.about !== null && unlogged.has(event.about))
      roles.set(event.about, 'master');
    if (index < omitted) return [];
    const states = lanes.map(({ name }): LaneState => (dead.has(name) ? 'dead' : (roles.get(name) ?? 'up')));
    const by = [...new Set(event.by.map(laneOf))];
    const about = event.about === null ? [] : [laneOf(event.about)];
    const [dots, ends] = about.length > 0 && kinds[event.kind][1] === 'from' ? [about, by] : [by, about];
    const tips = ends.flatMap((lane) =>
      [-1, 1]
        .filter((way) => dots.some((dot) => Math.sign(lane - dot) === way))
        .map((way) => ({ lane, way })),
    );
    const span = tips.length > 0 ? ([Math.min(...dots, ...ends), Math.max(...dots, ...ends)] as const) : null;
    return [{ event, tone: toneOf(event.kind), dots, tips, span, states }];
  });
  return { lanes: withoutDomains(lanes), rows, omitted };
}

const withoutDomain = (name: string): string => name.replace(/^([a-z][\w-]*)(?:\.[a-z][\w-]*){2,}/i, '$1');

/** A lane is narrow, and the sentences have the whole names. */
function withoutDomains(lanes: Diagram['lanes']): Diagram['lanes'] {
  const short = lanes.map(({ name, hasLog }) => ({ name: withoutDomain(name), hasLog }));
  return new Set(short.map(({ name }) => name)).size === lanes.length ? short : lanes;
}

/** If there are too many, those with the least to do share the last lane. */
function lanesOf({ processes, outcomes }: Story, events: readonly StoryEvent[]): Diagram['lanes'] {
  const weights = new Map<string | null, number>();
  const add = (name: string | null, weight: number) => weights.set(name, (weights.get(name) ?? 0) + weight);
  for (const { by, about } of events) {
    for (const name of by) add(name, 1 / by.length);
    add(about, 1);
  }
  for (const name of [...outcomes[0].names, outcomes[0].other]) add(name, events.length);
  const shown = processes.filter(({ name }) => weights.has(name));
  if (shown.length <= MOST_LANES) return shown;
  const weightOf = ({ name }: Process): number => weights.get(name) ?? 0;
  const busiest = new Set(shown.toSorted((a, b) => weightOf(b) - weightOf(a)).slice(0, MOST_LANES - 1));
  return [...shown.filter((one) => busiest.has(one)), OTHERS];
}

const promotedIn = ({ kind, by, about }: StoryEvent): readonly string[] =>
  kind === 'promoted' ? by : kind === 'namesMaster' && about !== null ? [about] : [];

function follow(event: StoryEvent, roles: Map<string, LaneState>, dead: Set<string>): void {
  const { kind, by, about, cause } = event;
  // A start that finds its place taken does not end the server that has it.
  if (cause === 'port' || cause === 'inUse') return;
  for (const name of promotedIn(event)) roles.set(name, 'master');
  for (const name of by) {
    if (kind === 'follows' || kind === 'copyDone' || kind === 'caughtUp') roles.set(name, 'up');
    if (kind === 'stopped' || kind === 'crashed' || kind === 'startFailed') dead.add(name);
    else dead.delete(name);
  }
  if (about !== null && kind === 'declares') dead.add(about);
  if (about !== null && kind === 'answers') dead.delete(about);
}
