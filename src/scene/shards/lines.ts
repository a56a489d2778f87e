// Computes the lines between the cards of the Shards view, other than replication: migrating keys, and what
// sentinels watch. Pure.
import { createCutTest } from '../../story/state/cuts.ts';
import { isServer } from '../../story/state/servers.ts';
import type { ServerView } from '../diagram/input.ts';
import { watchLines } from '../diagram/sentinelGroups.ts';
import type { LineShape } from '../diagram/shapes.ts';
import { isInNarrowColumn, lineBetweenNodes } from './routes.ts';
import type { ShardsSceneRequest } from './shapes.ts';
import { keyMovesShown } from './traces.ts';

/** Returns the servers to which a server's keys are moving, or have just moved. */
function keyTargetsOf(node: ServerView, request: ShardsSceneRequest): Set<string> {
  const { data, subject } = request.input;
  const { name, role, movesSlotsTo, migrations = [] } = node;
  const keys = role === 'master' ? data?.placement?.servers.find((each) => each.name === name)?.keys : [];
  // Among few keys, an arrow explains the outline of one that has just left.
  const leaving = (keys ?? []).filter(({ state }) => state !== 'gone' || !data?.placement?.hasManyKeys);
  return new Set(
    [
      movesSlotsTo ?? [],
      migrations.flatMap(({ end, peer }) => (end === 'source' ? peer : [])),
      keyMovesShown(request).flatMap(({ from, to }) => (from === name ? to : [])),
      subject?.message === 'migration' && subject.link?.[0] === name ? subject.link[1] : [],
      leaving.flatMap(({ to }) => to ?? []),
    ].flat(),
  );
}

export function shardsLines(request: ShardsSceneRequest): LineShape[] {
  const { input, layout } = request;
  const isCut = createCutTest(input.cuts);
  const sources = input.hidesConditions
    ? []
    : input.nodes.filter(isServer).filter(({ process }) => process !== 'dead');
  const moves = sources.flatMap((node) =>
    [...keyTargetsOf(node, request)].flatMap((to): LineShape | [] => {
      const [source, target] = [layout.positions.get(node.name), layout.positions.get(to)];
      if (isCut(node.name, to)) return [];
      if (!source || !target || [node.name, to].some((name) => isInNarrowColumn(name, layout))) return [];
      return {
        kind: 'keys',
        tone: 'ink',
        ends: [node.name, to],
        path: lineBetweenNodes(source, target, false, layout),
      };
    }),
  );
  return [...moves, ...watchLines(request)];
}
