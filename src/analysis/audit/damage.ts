// What brings a healthy world into the pasted state.
// Boundary: lines of a transcript. scenarios.ts adds the losses, and unsimulated.ts lists what is missing.
import { isSentinelName } from '../../engine/names';
import { sentinelName } from './members';
import type { Model } from './model';

type Names = readonly string[];

export const wait = (ms: number): string => `run for=${ms % 1000 === 0 ? `${ms / 1000}s` : `${ms}ms`}`;

/** `later` are dead, but left running here. */
export function damageOf(model: Model, later: Names = []): readonly string[] {
  const { config, noAddress, unsynced, moves } = model;
  const masterOf = (name: string) => config.servers.find((server) => server.name === name)?.master;
  return [
    ...moves.flatMap(({ slot, from, to, isMigrating }) => [
      `node ${to} CLUSTER SETSLOT ${slot} IMPORTING <${from}>`,
      ...(isMigrating ? [`node ${from} CLUSTER SETSLOT ${slot} MIGRATING <${to}>`] : []),
    ]),
    ...unsynced.map((name) => `cut ${name} | ${masterOf(name)}`),
    ...cutsOf(model),
    ...model.stopped.flatMap((name) => (later.includes(name) ? [] : `kill ${name}`)),
    ...sentinelCommands(model),
    // The others flag a node as `noaddr` when another id answers at its address.
    ...noAddress.flatMap((name) => [`restart ${name} disk=no`, `node ${name} CLUSTER RESET HARD`]),
    ...(noAddress.length > 0 ? [wait(500), ...noAddress.map((name) => `kill ${name}`)] : []),
  ];
}

/** These watch the master and do not vote. TILT ends by itself, and sentinels soon meet, so a cut from the others stands in. */
export const isolatedIn = ({ topology, abstaining }: Model): Names =>
  topology.sentinels
    .flatMap(({ abstains }, index) =>
      abstains === 'tilt' || abstains === 'alone' ? sentinelName(index) : [],
    )
    .filter((name) => abstaining.includes(name));

/** The side of a partition that is known. Where every view is cut off, no text says who reaches whom. */
export const cutOffIn = ({ partition }: Model): Names =>
  partition && !partition.isTotal && partition.addresses.length === 0 ? partition.cutOff : [];

function cutsOf(model: Model): readonly string[] {
  const all = model.config.servers.map(({ name }) => name);
  const sentinels = all.filter(isSentinelName);
  const cut = (side: Names, among: Names): readonly string[] => {
    const [inside, outside] = [
      among.filter((one) => side.includes(one)),
      among.filter((one) => !side.includes(one)),
    ];
    return inside.length > 0 && outside.length > 0 ? [`cut ${inside.join(' ')} | ${outside.join(' ')}`] : [];
  };
  return [
    ...cut(cutOffIn(model), all),
    // Sentinels that cannot log in to the master have no replica to promote either.
    ...(model.isUnreached ? cut(sentinels, all) : []),
    ...isolatedIn(model).flatMap((name) => cut([name], sentinels)),
  ];
}

function sentinelCommands(model: Model): readonly string[] {
  const { config, dead, stopped, abstaining, quorums, downAfters } = model;
  const isolated = isolatedIn(model);
  const set = (option: 'quorum' | 'down-after-milliseconds', values: ReadonlyMap<string, number>) =>
    [...values]
      .filter(([name, value]) => !dead.includes(name) && value !== config[option] && value > 0)
      .map(([name, value]) => `node ${name} SENTINEL SET mymaster ${option} ${value}`);
  return [
    ...abstaining.flatMap((name) =>
      isolated.includes(name) || stopped.includes(name) ? [] : `node ${name} SENTINEL REMOVE mymaster`,
    ),
    ...set('quorum', quorums),
    ...set('down-after-milliseconds', downAfters),
  ];
}
