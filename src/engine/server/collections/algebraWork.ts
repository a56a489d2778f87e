// How much of its sources a union, an intersection or a difference goes through. Source: SPEC C60, J7.
import { workToSearch } from '../clients/serviceTime';
import type { Call } from '../commands/table';
import { elementCount, valueBytes } from '../keyspace/value';
import type { Value } from '../keyspace/value';
import type { ServerProcess } from '../state';

const BYTES_PER_STEP = 4;

/** Call it before the work. An intersection looks up the members of its smallest source in the others, a difference those of its first. */
export function countSources(call: Call<ServerProcess>, sources: readonly (Value | null)[]): void {
  const name = call.argv[0]?.toLowerCase() ?? '';
  const sizeOf = (source: Value | null): number => (source === null ? 0 : elementCount(source));
  const [first = null] = name.includes('inter') ? sources.toSorted((a, b) => sizeOf(a) - sizeOf(b)) : sources;
  for (const source of sources) {
    const walked = name.includes('union') ? source : first;
    call.work += workToSearch(sizeOf(source), sizeOf(walked));
    call.script?.meter.step(Math.floor(valueBytes(walked ?? '') / BYTES_PER_STEP));
  }
}
