// The finished runs of a study while it goes on: printed in the order of their seeds, and kept in a file as they come.
// Boundary: lines of JSON; file.ts knows their form.
import { UsageError } from '../options';
import { append, headLine, readSaved, runLine } from './file';
import { differenceOf, wantedIn } from './merge';
import { inOrder, keyOf, tasksOf } from './plan';
import type { Done, Shard, Study, Task } from './plan';

export interface Book {
  /** The runs that are still to be done. */
  readonly left: readonly Task[];
  /** How many runs there are, those of an earlier command included. */
  readonly all: number;
  add(done: Done): void;
  done(): readonly Done[];
}

export interface Keeping {
  /** The file of --keep, or null. */
  readonly file: string | null;
  readonly isPrinted: boolean;
}

export function openBook(study: Study, shard: Shard, { file, isPrinted }: Keeping): Book {
  const tasks = tasksOf(study, shard);
  const before = file === null ? [] : resume(file, study, shard);
  const done = new Map(before.map((one) => [keyOf(one), one]));
  const left = tasks.filter((task) => !done.has(keyOf(task)));
  let printed = 0;
  /** Each line waits for those before it, so that their order is always the same. */
  const printNext = (): void => {
    if (!isPrinted) return;
    for (let next = nextOf(); next; next = nextOf()) {
      process.stdout.write(runLine(study, next));
      printed++;
    }
  };
  const nextOf = (): Done | undefined => {
    const task = tasks[printed];
    return task && done.get(keyOf(task));
  };
  printNext();
  return {
    left,
    all: tasks.length,
    add(one) {
      done.set(keyOf(one), one);
      if (file !== null) append(file, runLine(study, one));
      printNext();
    },
    done: () => inOrder([...done.values()]),
  };
}

/** The runs that an earlier command has left in the file. It may have been asked for fewer seeds, or for more. */
function resume(file: string, study: Study, shard: Shard): readonly Done[] {
  const saved = readSaved(file, { isAppendedTo: true });
  if (saved) {
    const difference = differenceOf(study, saved.study);
    if (difference !== null) throw new UsageError(`--keep ${file} has another study: ${difference}`);
    const { index, count } = saved.shard;
    if (index !== shard.index || count !== shard.count)
      throw new UsageError(`--keep ${file} has shard ${index}/${count}, not ${shard.index}/${shard.count}`);
  }
  // The last line may have been cut short.
  append(file, `${saved ? '\n' : ''}${headLine(study, shard)}`);
  return saved ? wantedIn({ ...saved, study }) : [];
}
