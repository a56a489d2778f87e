// Keys that have moved to an importing master, and that clients do not find: the slot's owner does not know about the move.
// Source: SPEC M3, and failovers of the source on Redis 7.0 and 8.8. Boundary: rules/moves.ts has the repair.
import { rangesOf } from './ranges';
import type { Line } from './read/lines';
import type { Server, Symptom } from './topology';

export type OwnerOf = (slot: number) => Server | undefined;

/** The running master that has a slot, unless two claim it. */
export function ownersAmong(servers: readonly Server[]): OwnerOf {
  const masters = servers.filter(({ role, state }) => role === 'master' && state === 'ok');
  const known = new Map<number, Server | undefined>();
  return (slot) => {
    if (!known.has(slot)) {
      const owners = masters.filter(({ slots }) =>
        slots.some(([first, last]) => first <= slot && slot <= last),
      );
      known.set(slot, owners.length === 1 ? owners[0] : undefined);
    }
    return known.get(slot);
  };
}

/** The slots that it imports from another node than their owner. */
export function strandedSlotsOf(
  { name, role, state, importing }: Server,
  ownerOf: OwnerOf,
): readonly number[] {
  if (role !== 'master' || state !== 'ok') return [];
  return importing.flatMap(({ slot, other }) => {
    const owner = ownerOf(slot);
    if (!owner || other === '?' || [name, other].includes(owner.name)) return [];
    return owner.migrating.some((mark) => mark.slot === slot && mark.other === name) ? [] : slot;
  });
}

export function strandedKeysIn(servers: readonly Server[], lines: readonly Line[]): readonly Symptom[] {
  const ownerOf = ownersAmong(servers);
  return servers.flatMap((server): readonly Symptom[] => {
    const ranges = rangesOf(strandedSlotsOf(server, ownerOf));
    const sign = ranges.map((range) => [...new Set(range)].join('–')).join(', ');
    if (sign === '') return [];
    const line = lines.find(({ text }) => text.includes(`[${ranges[0]?.[0]}-<-`))?.number ?? 1;
    return [{ kind: 'strandedKeys', line, sign, name: server.name }];
  });
}
