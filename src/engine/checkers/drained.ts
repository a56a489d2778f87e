// Collections that were emptied after a file was written that still has them. If that file is loaded, the elements come back,
// also if the key has been used again since. Source: SPEC W5. Boundary: remembers the writes; undone.ts says whether they are undone.
import { databaseAt, findEntry } from '../server/keyspace/dataset';
import { storesToComeIn } from './copies';
import { holds } from './histories';
import type { Histories } from './histories';
import type { Observed } from './world';
import { placeOf } from './write';
import type { Write } from './write';

export interface Drained {
  readonly immutable: true;
  /** It has taken the last element. */
  readonly last: Write;
  /** The settled writes of the collection before it, oldest first. */
  readonly before: readonly Write[];
}

interface Remembering {
  /** By database and key. */
  readonly drained: Map<string, Drained>;
  readonly histories: Histories;
}

/** Whether some copy has the collection with elements that were taken later. */
export function isInOlderCopy(histories: Histories, world: Observed): (drained: Drained) => boolean {
  const stores = storesToComeIn(world);
  return ({ last, before: [first] }) =>
    stores.some(
      ({ extent, dataset }) =>
        findEntry(databaseAt(dataset, last.db), last.key) !== null &&
        !holds(histories, extent, last) &&
        (!first || first.adds === true || holds(histories, extent, first)),
    );
}

export function rememberDrained({ drained, histories }: Remembering, world: Observed, next: Drained): void {
  const [place, isInCopy] = [placeOf(next.last), isInOlderCopy(histories, world)];
  const known = drained.get(place);
  if (!(known && isInCopy(known)) && isInCopy(next)) drained.set(place, next);
}

/** The writes that count together with this one, if it is undone. Null unless it has emptied a collection that is remembered. */
export function writesBefore({ drained }: Remembering, write: Write): readonly Write[] | null {
  const found = write.empties && drained.get(placeOf(write));
  return found && found.last.number === write.number ? found.before : null;
}
