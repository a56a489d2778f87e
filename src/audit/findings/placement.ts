// Rules about hosts and zones: none holds a whole shard, the votes for a failover, or the replicas that writes need.
// Boundary: the commands are those of the fix, and are given only where they end the finding.
import { hostOf } from '../../engine/servers';
import type { PlacedServer } from '../../engine/servers';
import { judge, stops, votesNeeded } from '../verdict/judge';
import type { Layout } from '../verdict/layout';
import type { Finding } from './types';
import { heirsOf, mastersOf, namesOf, stepsOfFix } from './rules';
import type { RuleFacts, Rule } from './rules';

const placeOf = { host: hostOf, zone: ({ zone }: PlacedServer) => zone };

/** Those on one host are not listed again for their zone. */
function wholeShards(facts: RuleFacts, of: 'host' | 'zone') {
  return mastersOf(facts).flatMap((master) => {
    const replicas = heirsOf(facts, master.name);
    const isAllIn = (what: typeof of): boolean =>
      replicas.every((replica) => placeOf[what](replica) === placeOf[what](master));
    const place = placeOf[of](master);
    return place !== null && replicas.length > 0 && isAllIn(of) && (of === 'host' || !isAllIn('host'))
      ? [{ master: master.name, replicas: namesOf(replicas), place }]
      : [];
  });
}

export const samePlace: Rule = (facts) =>
  (['host', 'zone'] as const).flatMap((of): readonly Finding[] => {
    const shards = wholeShards(facts, of);
    if (shards.length === 0) return [];
    const commands = stepsOfFix(
      facts,
      (layout) => wholeShards({ ...facts, layout }, of).length < shards.length,
    );
    return [{ type: of === 'host' ? 'sameHost' : 'sameZone', severity: 'risk', shards, commands }];
  });

const survives =
  (names: readonly string[]) =>
  (after: Layout): boolean =>
    !stops(judge(after, names));

/** With one or two masters, every place has too many; fewMasters says that. */
export const majority: Rule = (facts) =>
  facts.places.flatMap(({ of, name: place, names, ruling }): readonly Finding[] => {
    if (ruling.rule !== 'noMajority' || ruling.voters !== 'masters' || facts.layout.voters.size < 3)
      return [];
    const { masters, have: left, need: needed } = ruling;
    const found = { place, masters, left, needed, commands: stepsOfFix(facts, survives(names)) };
    return [{ type: of === 'host' ? 'hostMajority' : 'zoneMajority', severity: 'risk', ...found }];
  });

/** Only shards that lose several servers there: noSpareReplica says it if one is enough. */
export const replicasTogether: Rule = (facts) =>
  facts.places.flatMap(({ of, name: place, names, ruling }): readonly Finding[] => {
    if (ruling.rule !== 'minReplicas' || ruling.byMigration) return [];
    const shards = names.map((name) => facts.layout.masterOf.get(name) ?? name);
    const masters = ruling.masters.filter((name) => shards.indexOf(name) !== shards.lastIndexOf(name));
    if (masters.length === 0) return [];
    const found = { of, place, masters, needed: ruling.need, commands: stepsOfFix(facts, survives(names)) };
    return [{ type: 'replicasTogether', severity: 'risk', ...found }];
  });

/** A risk where the master is lost with them. Else the master runs on, and only its next failure would not be answered. */
export const sentinelsTogether: Rule = (facts) => {
  const { voters, need, serving, dead } = facts.layout;
  const running = [...voters].filter(facts.runs).length;
  if (facts.isCluster || voters.size < 3 || running < need) return [];
  return facts.places.flatMap(({ of, name: place, names }): readonly Finding[] => {
    const needed = votesNeeded(facts.layout, new Set([...dead, ...names]));
    const together = names.filter((name) => voters.has(name)).length;
    const master = names.find((name) => serving.has(name)) ?? null;
    if (running - together >= needed || (master === null && together < 2)) return [];
    const commands = master === null ? [] : stepsOfFix(facts, survives(names));
    const found = { of, place, master, together, left: running - together, needed, commands };
    return [{ type: 'sentinelsTogether', severity: master === null ? 'hint' : 'risk', ...found }];
  });
};
