// Lists what a pill or a line must not cover, among the shapes that all views have. Pure.
import { cutBounds } from './cutBounds.ts';
import type { Typography } from './fontSizes.ts';
import type { Obstacle } from './freePlace.ts';
import type { Box } from './geometry.ts';
import { nodeFootprint } from './layout.ts';
import { ballotBoxes } from './nodes.ts';
import type { Scene } from './shapes.ts';
import { labelLineBoxes, pillBox } from './textBounds.ts';

type SharedShapes = Pick<Scene, 'nodes' | 'chips' | 'clients'> &
  Partial<Pick<Scene, 'pills' | 'walls' | 'losses'>>;

/** Returns the boxes of the texts that belong to nodes and clients, and those of pills and of the signs of cuts. */
export const textObstacles = (
  { nodes, chips, clients, pills = [], walls = [], losses = [] }: SharedShapes,
  letters: Typography,
): Box[] => [
  ...nodes.flatMap(({ label }) => (label ? labelLineBoxes(label, letters) : [])),
  ...nodes.flatMap(ballotBoxes),
  ...[...chips, ...clients, ...losses].map(({ box }) => box),
  ...pills.map(pillBox),
  ...cutBounds(walls, letters),
];

export const sharedObstacles = (shapes: SharedShapes, letters: Typography): Obstacle[] => [
  ...textObstacles(shapes, letters),
  ...shapes.nodes.flatMap((node) => nodeFootprint(node, node.crowned)),
];
