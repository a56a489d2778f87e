// What the data that a master has read from its disk mean for its slots. Source: SPEC S26; verifyClusterConfigWithData.
import type { Outbox } from '../kernel/process';
import { countKeysInSlot, keyCount } from '../server';
import type { NodeState } from './cluster';
import { iAmMaster } from './cluster';
import { note } from './notes';
import { setOwner } from './ownership';
import { NOBODY, eachRange, ownerOf, slotsText, slotsWhere } from './slots';
import { traitsOf } from '../versions';
import { deleteLostKeys } from './update';

/**
 * S26. If there are keys of a slot that this node neither owns nor imports, it
 * takes a slot without an owner and imports any other. The newer servers delete the keys of those instead.
 */
export function verifyData({ cluster, server }: NodeState, out: Outbox): void {
  if (!iAmMaster(cluster) || keyCount(server) === 0) return;
  const { ownership, id, importing, todo, why } = cluster;
  const causes = [why.relief];
  const strays = (isOwnerless: boolean) =>
    slotsWhere((slot) => {
      const owner = ownerOf(ownership, slot);
      return (
        owner !== id &&
        (owner === NOBODY) === isOwnerless &&
        !importing.has(slot) &&
        countKeysInSlot(server, slot) > 0
      );
    });
  const others = strays(false);
  if (traitsOf(server).strayKeys === 'delete') deleteLostKeys(server, others, why.relief, out);
  else if (others.count > 0) {
    todo.save = true;
    const found = note(out, { type: 'slotsFound', how: 'importing', slots: slotsText(others), causes });
    eachRange(others, (first, last) => {
      for (let slot = first; slot <= last; slot++)
        importing.set(slot, { peer: ownerOf(ownership, slot), why: found });
    });
  }
  const ownerless = strays(true);
  if (ownerless.count > 0) {
    todo.save = true;
    const found = note(out, { type: 'slotsFound', how: 'taken', slots: slotsText(ownerless), causes });
    setOwner(cluster, ownerless, id, found);
  }
}
