// What is known after each note: which processes are out of reach, which have slots, which master each replica follows.
// Boundary: learns from notes only, one after the other.
import type { Note } from '../../run';
import type { ChapterContext } from './chapter';

export interface Known {
  /** Dead or frozen. */
  readonly stopped: Set<string>;
  /** On the smaller side of a cut. */
  readonly isolated: Set<string>;
  /** Masters with slots. */
  readonly masters: Set<string>;
  /** Replica -> master. */
  readonly follows: Map<string, string>;
  /** The nodes that have taken over since the last fault. */
  readonly successors: Set<string>;
  /** Numbers of the notes of a person's commands. */
  readonly asked: Set<number>;
  /** Numbers of the notes that set up the preset, and of those that followed from them. */
  readonly setUp: Set<number>;
  /** There was an action. */
  touched: boolean;
  readonly scripted: ReadonlySet<number>;
}

export const beginning = ({ masters, follows, scripted }: ChapterContext): Known => ({
  stopped: new Set(),
  isolated: new Set(),
  masters: new Set(masters),
  follows: new Map(follows),
  successors: new Set(),
  asked: new Set(),
  setUp: new Set(),
  touched: false,
  scripted,
});

/** The preset's settings are told when it opens; its faults are part of the story. */
const settings: ReadonlySet<Note['type']> = new Set(['command', 'linkChanged'] as const);

export const isSetUp = ({ setUp, scripted }: Known, { type, at, causes }: Note): boolean =>
  (settings.has(type) && scripted.has(at)) || causes.some((cause) => setUp.has(cause));

export const isCalm = ({ stopped, isolated }: Known): boolean => stopped.size === 0 && isolated.size === 0;

/** The side that a cut shuts off: the smaller one. */
export const smallerSide = (from: readonly string[], to: readonly string[]): readonly string[] =>
  from.length <= to.length ? from : to;

function takeOver({ masters, follows, successors }: Known, name: string): void {
  const former = follows.get(name);
  if (former !== undefined) masters.delete(former);
  masters.add(name);
  follows.delete(name);
  successors.add(name);
}

export function learn(known: Known, note: Note): void {
  const { stopped, isolated, masters, follows, asked } = known;
  switch (note.type) {
    case 'killed':
    case 'unplugged':
    case 'frozen':
    case 'exited':
      stopped.add(note.process);
      known.touched = true;
      return;
    case 'restarted':
    case 'thawed':
      stopped.delete(note.process);
      return;
    case 'cut':
      for (const name of smallerSide(note.from, note.to)) isolated.add(name);
      known.touched = true;
      return;
    case 'healed':
      if (note.from.length === 0) isolated.clear();
      else for (const name of smallerSide(note.from, note.to)) isolated.delete(name);
      return;
    case 'command':
      asked.add(note.n);
      return;
    case 'promoted':
    case 'becameMaster':
      return takeOver(known, note.process);
    case 'demoted':
    case 'becameReplica':
    case 'replicates':
    case 'replicaMigrated':
      masters.delete(note.process);
      follows.set(note.process, note.master);
      return;
    default:
  }
}
