// The finding rule about a master whose node id no process has any more, with the commands that return its
// slots to a server that has their keys.
// Source: cluster.c 7.0.15. The repair was tried on Redis 7.0 and 8.8 and on Valkey 9.1.
import { slotsIn } from '../../runs/slotRanges.ts';
import {
  versionThatFailsOldIds,
  isIdGone,
  keyHoldersOf,
  unelectableReplicasOf,
} from '../verdict/keyHolders.ts';
import type { Finding, CommandStep } from './types.ts';
import { slotsToRanges } from '../read/cluster/ranges.ts';
import type { SlotRange, Server } from '../read/topology.ts';
import { deadMasters } from './masters.ts';
import { canElect, runningReplicasOf, meetCommands, namesOf, clusterCliCommand } from './ruleFacts.ts';
import type { RuleFacts, FindingRule } from './ruleFacts.ts';

/**
 * Reports each master whose node id is gone, as after CLUSTER RESET HARD or the loss of nodes.conf. Redis
 * never marks the old id as failed.
 */
export const lostAddresses: FindingRule = (facts) =>
  deadMasters(facts)
    .filter(({ name }) => facts.isCluster && isIdGone(facts.model, facts.layout, name))
    .map(({ name, slots }) => {
      const replicas = namesOf(runningReplicasOf(facts, name));
      const isFailed =
        !facts.model.noAddress.includes(name) || versionThatFailsOldIds(facts.model) !== undefined;
      const failed = isFailed && { isFailed };
      if (replicas.length === 0) return { ...withoutReplica(facts, name, slots), ...failed };
      if (unelectableReplicasOf(facts.model, facts.layout, name).length > 0)
        return {
          type: 'lostAddress',
          severity: 'down',
          master: name,
          slots,
          replicas,
          isForgotten: true,
          commands: [],
          ...failed,
        };
      // The old id is forgotten later, as a leftover. Forgetting it before the election has ended would stop
      // the election.
      const mayBeEmpty = facts.model.mayBeEmpty.includes(replicas[0] ?? '');
      const heirs = canElect(facts) && !mayBeEmpty ? replicas.slice(0, 1) : [];
      const commands = heirs.map((on) => ({ on, argv: ['CLUSTER', 'FAILOVER', 'FORCE'] }));
      const found = { master: name, slots, replicas, commands, ...(mayBeEmpty && { mayBeEmpty }) };
      return { type: 'lostAddress', severity: 'down', ...found, ...failed };
    });

function withoutReplica(
  facts: RuleFacts,
  master: string,
  slots: readonly SlotRange[],
): Finding<'lostAddress'> {
  const holders = keyHoldersOf(facts.model.topology, master);
  const down = namesOf(facts.layout.replicas.get(master) ?? []);
  const found = {
    master,
    slots,
    replicas: [],
    holders: namesOf(holders),
    down,
    commands: returnSlotsCommands(facts, master, holders),
  };
  return { type: 'lostAddress', severity: 'down', ...found };
}

/**
 * Returns the commands that give a lost master's slots to the one server that has their keys, or none if that
 * is not safe. They raise its epoch: with epoch 0, it would lose the slots to the old id as soon as it met a
 * node that still knows that id.
 */
function returnSlotsCommands(
  facts: RuleFacts,
  master: string,
  [holder, ...others]: readonly Server[],
): readonly CommandStep[] {
  const { id, slots = [] } = facts.reported.get(master) ?? {};
  const join = holder ? meetCommands(facts, holder.name) : [];
  const isOnly =
    deadMasters(facts).filter(({ name }) => isIdGone(facts.model, facts.layout, name)).length === 1;
  if (!holder || others.length > 0 || !id || !isOnly || join.length === 0) return [];
  const own = new Set(slotsIn(holder.slots));
  // Give up if it also claims other masters' slots. With the highest epoch it would take them, and they would
  // delete their keys.
  if (slotsIn(slots).filter((slot) => own.has(slot)).length < own.size) return [];
  const epoch = 1 + Math.max(...facts.model.topology.servers.map((one) => one.epoch ?? 0));
  const missing = slotsToRanges(slotsIn(slots).filter((slot) => !own.has(slot)))
    .flat()
    .map(String);
  // `--cluster call` must start at a node that knows the others.
  const servers = facts.model.topology.servers.filter(
    ({ name }) => facts.layout.serving.has(name) && name !== holder.name,
  );
  const joined = { ...facts, model: { ...facts.model, topology: { ...facts.model.topology, servers } } };
  return [
    ...clusterCliCommand(joined, 'call', 'CLUSTER', 'FORGET', id),
    ...(missing.length > 0 ? [{ on: holder.name, argv: ['CLUSTER', 'ADDSLOTSRANGE', ...missing] }] : []),
    { on: holder.name, argv: ['CLUSTER', 'SET-CONFIG-EPOCH', String(epoch)] },
    ...join,
  ];
}
