// The data of the timeline strip: marks, and stretches without service. It grows while the run moves into new time;
// running again over known time adds nothing. Pure.
import { historyOf, strainsIn } from '../../engine';
import type { Seen, Service } from '../../engine';
import type { Action, Note, TimedAction } from '../../engine/record';
import { continuesDrag } from '../../runs/timeline';
import { wavesOf } from './waves';
import { sayingOf, shapes } from './marks';
import type { Saying } from './marks';
import type { Strip } from '../protocol';

type Mark = Strip['marks'][number];

export interface StripLog {
  marks: Mark[];
  /** The beginnings of servers' conditions, by instant, server and condition. */
  readonly conditions: Map<string, { readonly mark: Mark; readonly seenAt: number }>;
  unserved: Strip['unserved'];
  /** Whether the last look found a slot unserved. */
  open: boolean;
  /** The instant up to which it is painted. */
  until: number;
  /** The number of the last note that was read. Running again brings the same numbers. */
  lastNote: number;
  changed: boolean;
  /** Only the last stretch grew: it is sent, but not with every frame. */
  grown: boolean;
}

export const createStrip = (): StripLog => ({
  marks: [],
  conditions: new Map(),
  unserved: [],
  open: false,
  until: -1,
  lastNote: 0,
  changed: true,
  grown: false,
});

/** True when the note is a turning point. */
export function markNote(strip: StripLog, note: Note): boolean {
  if (note.n <= strip.lastNote) return false;
  strip.lastNote = note.n;
  const says = sayingOf(note);
  if (says === null) return false;
  const kind = shapes[says];
  const who = whoIn(note);
  if (kind === 'lost' && isLossMarked(strip.marks, note.at)) return false;
  if (says === 'released' && isRepeated(strip.marks.at(-1), note)) return false;
  if (!isNews(strip.marks, { kind, who, by: note.process })) return false;
  strip.marks.push({ at: note.at, kind, n: note.n, who, says });
  strip.changed = true;
  return true;
}

/** Losses of writes or slots so soon after a marked one belong to it, µs. */
const ONE_LOSS_US = 1_000_000;

/** A loop in a shell unassigns slots one by one. */
const isRepeated = (last: Mark | undefined, { at, process }: Note): boolean =>
  last?.says === 'released' && last.who === process && at - last.at < ONE_LOSS_US;

/** Each lost write has a note. What is lost at the instant of another mark, such as a kill, is found by that mark. */
const isLossMarked = (marks: readonly Mark[], at: number): boolean =>
  marks.at(-1)?.at === at ||
  at - (marks.findLast(({ kind }) => kind === 'lost')?.at ?? -Infinity) < ONE_LOSS_US;

/** The processes that the mark is about: of a cut, the smaller side. */
function whoIn(note: Note): string {
  if (note.type === 'cut' || note.type === 'healed')
    return (note.to.length < note.from.length ? note.to : note.from).join(', ');
  return 'about' in note && note.type !== '+try-failover' && note.type !== '+elected-leader'
    ? note.about
    : note.process;
}

/**
 * A failure is suspected once and agreed on once, however many nodes say so. The beliefs of a node that is at fault
 * itself do not count.
 */
function isNews(marks: readonly Mark[], { kind, who, by }: Pick<Mark, 'kind' | 'who'> & { by: string }) {
  if (kind !== 'pfail' && kind !== 'fail') return true;
  const turns = marks.filter(({ kind: shape, says }) => shape !== 'action' && says !== 'released');
  const isAbout = (mark: Mark, name: string): boolean =>
    mark.who === '' || mark.who.split(', ').includes(name);
  const own = turns.findLast(
    (mark) => (mark.kind === 'fault' || mark.kind === 'mended') && isAbout(mark, by),
  );
  if (own?.kind === 'fault') return false;
  const before = turns.findLast(
    (mark) => mark.kind !== 'election' && mark.kind !== 'lost' && isAbout(mark, who),
  )?.kind;
  return before !== 'fail' && before !== kind;
}

/** Copies the engine's outages up to the present, unless the strip knows more already. */
export function paint(
  strip: StripLog,
  { outages, since }: Pick<Service, 'outages' | 'since'>,
  now: number,
): void {
  if (now < strip.until) return;
  const unserved = since === null ? outages : [...outages, [since, now] as const];
  const open = since !== null;
  if (open !== strip.open || unserved.length !== strip.unserved.length) strip.changed = true;
  else if (open && now > strip.until) strip.grown = true;
  Object.assign(strip, { unserved, open, until: now });
}

/** Marks the conditions that servers have had up to the present. */
export function markConditions(strip: StripLog, { run }: Seen): void {
  function mark(at: number, who: string, says: Saying): void {
    const key = `${at} ${who} ${says}`;
    if (strip.conditions.has(key)) return;
    strip.conditions.set(key, { mark: { at, kind: shapes[says], n: 0, who, says }, seenAt: run.now });
    strip.changed = true;
  }
  const { hasPool, servers } = strainsIn(run);
  for (const [index, { name }] of run.processes.entries())
    for (const { condition, from } of historyOf(run, index))
      if (!hasPool || condition !== 'overloaded') mark(from, name, condition);
  for (const { kind, from, nodes } of wavesOf(servers))
    mark(from, nodes[0] ?? '', kind === 'overload' ? 'overloaded' : 'evicting');
}

/** The strip of a branch that leaves here, without anything that was painted after this instant. */
export function stripUpTo(strip: StripLog, at: number, lastNote: number): StripLog {
  const unserved = strip.unserved
    .filter(([from]) => from <= at)
    .map(([from, to]): [number, number] => [from, Math.min(to, at)]);
  const isCut = at < strip.until;
  return {
    marks: strip.marks.filter(({ n }) => n <= lastNote),
    // A condition that was seen later may end too soon to count. If it does count, it is marked again.
    conditions: new Map([...strip.conditions].filter(([, { seenAt }]) => seenAt <= at)),
    unserved,
    open: isCut ? unserved.at(-1)?.[1] === at : strip.open,
    until: Math.min(at, strip.until),
    lastNote: Math.min(lastNote, strip.lastNote),
    changed: true,
    grown: false,
  };
}

/** Commands and typed lines belong to a conversation and are no turning points. */
const spoken: ReadonlySet<Action['type']> = new Set([
  'command',
  'type',
  'save',
  'interrupt',
  'hangup',
  'socket',
  'bus',
]);

/** All turning points that are known, in order, with the recorded actions that are still to come. */
export function turnsOn(
  { marks: noted, conditions }: StripLog,
  actions: readonly TimedAction[],
): readonly Mark[] {
  // A server that ends is busy, and one that starts loads its data. The note has marked that instant.
  const taken = new Set(noted.map(({ at, who }) => `${at} ${who}`));
  const begun = [...conditions.values()].map(({ mark }) => mark);
  const marks = [...noted, ...begun.filter(({ at, who }) => !taken.has(`${at} ${who}`))];
  const told = new Set(marks.map(({ at }) => at));
  const acted = actions
    .filter((timed, index) => !continuesDrag(actions[index - 1], timed))
    .filter(({ at, action }) => !spoken.has(action.type) && !told.has(at))
    .map(({ at }): Mark => ({ at, kind: 'action', n: 0, who: '' }));
  return [...acted, ...marks].sort((a, b) => a.at - b.at);
}

/** The strip as it is sent. */
export function printStrip(strip: StripLog, actions: readonly TimedAction[]): Strip {
  strip.changed = false;
  strip.grown = false;
  return {
    marks: turnsOn(strip, actions),
    unserved: strip.unserved,
    open: strip.open,
    actions,
  };
}
