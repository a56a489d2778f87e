// For each sign of the legend: a picture of the catalogue that has it, and its box there. Pure.
import type { Sign } from '../../i18n/texts/panels/topics.ts';
import type { PresetName } from '../../runs/scenarios/index.ts';
import type { TopicName } from '../../runs/scenarios/topics.ts';
import type { Box, Point } from '../../scene/diagram/geometry.ts';
import type { Scene } from '../../scene/diagram/shapes.ts';
import type { FlowScene, TileShape } from '../../scene/flow/shapes.ts';
import type { RingScene } from '../../scene/ring/shapes.ts';
import type { ShardsScene } from '../../scene/shards/shapes.ts';
import type { StageState } from '../../scene/stage/stageState.ts';
import { centredBox, padBox, pointBetween } from '../../scene/diagram/geometry.ts';

/**
 * The pictures that only the legend uses, for signs that no card has. Each is a pause of a clicker in a
 * scenario, counted from 0, or from the end if it is negative.
 */
export const legendPictures = {
  outage: ['three-masters', 0],
  overload: ['too-busy', 0],
  full: ['too-big', 0],
  gap: ['catching-up', 0],
} as const satisfies Record<string, readonly [PresetName, pause: number]>;

/** A topic's card, or one of the pictures that only the legend uses. */
export type PictureName = TopicName | keyof typeof legendPictures;

type SceneBoxFinder = (scene: Scene, streams: StageState['streams']) => Box | undefined;

const around = (at: Point | undefined, width: number, height = width): Box | undefined =>
  at && centredBox(at, width, height);

const between = (a: Point | undefined, b: Point | undefined, share: number): Point | undefined =>
  a && b && pointBetween(a, b, share);

const position = ({ layout }: Scene, name: string) => layout.positions.get(name);
const ringOf = (scene: Scene) => (scene as RingScene).layout.geometry;
const shardsOf = (scene: Scene) => scene as ShardsScene;

const node =
  (name: string, crown = 0): SceneBoxFinder =>
  (scene) => {
    const { x = 0, y = 0, r = 0 } = position(scene, name) ?? {};
    return around({ x, y: y - (crown * r) / 2 }, 2.3 * r, (2.3 + crown) * r);
  };

/** Finds a box on the line from the ring's middle to a node. `radius` is in radii of the ring. */
const towards =
  (name: string, radius: number, size: number): SceneBoxFinder =>
  (scene) => {
    const ring = ringOf(scene);
    const to = position(scene, name);
    return (
      to && around(between(ring, to, (radius * ring.ring) / Math.hypot(to.x - ring.x, to.y - ring.y)), size)
    );
  };

const arc =
  (turn: number): SceneBoxFinder =>
  (scene) => {
    const { x, y, ring, ringInner } = ringOf(scene);
    const radius = (ring + ringInner) / 2;
    const angle = turn * 2 * Math.PI;
    return around({ x: x + radius * Math.sin(angle), y: y - radius * Math.cos(angle) }, 36);
  };

const tile =
  (state: TileShape['state']): SceneBoxFinder =>
  (scene) => {
    const found = (scene as FlowScene).strips
      .flatMap(({ tiles }) => tiles)
      .findLast((one) => one.state === state);
    return (
      found &&
      around(
        { x: found.x + found.width / 2, y: found.y + found.height / 2 },
        found.width + 3,
        found.height + 3,
      )
    );
  };

export const signPlaces: Readonly<Record<Sign, readonly [PictureName, SceneBoxFinder]>> = {
  master: ['partition', node('n1', 0.7)],
  replica: ['outage', node('n5')],
  dead: ['loss', node('n1')],
  sentinel: ['sentinel', node('s1')],
  replication: [
    'outage',
    (scene) => around(between(position(scene, 'n2'), position(scene, 'n5'), 0.5), 56, 30),
  ],
  requests: ['outage', towards('n2', 0.5, 36)],
  failures: ['overload', (_, streams) => around(streams[0]?.crosses[0], 16)],
  cut: ['partition', ({ walls }) => around(walls.flatMap(({ signs }) => signs)[0], 20)],
  arc: ['outage', arc(0.92)],
  unserved: ['outage', arc(0.26)],
  bar: ['growth', (scene) => shardsOf(scene).bar[0]?.box],
  squares: [
    'load',
    (scene) =>
      shardsOf(scene).squares.map(({ x, y, pitch }) => ({
        left: x,
        top: y - 2 * pitch,
        right: x + 5 * pitch,
        bottom: y,
      }))[0],
  ],
  vessel: ['full', (scene) => shardsOf(scene).vessels.map(({ box }) => padBox(box, 4))[0]],
  moved: [
    'growth',
    (scene) =>
      shardsOf(scene).squares.flatMap(({ x, y, pitch, count, outlines, columns }) => {
        const last = count + outlines - 1;
        const centre = {
          x: x + ((last % columns) + 0.5) * pitch,
          y: y - (Math.floor(last / columns) + 0.5) * pitch,
        };
        return outlines > 0 ? centredBox(centre, pitch, pitch) : [];
      })[0],
  ],
  load: ['growth', (scene) => shardsOf(scene).gauges[0]?.box],
  queue: ['overload', (scene) => shardsOf(scene).queues[0]?.box],
  copied: ['gap', tile('copied')],
  missing: ['gap', tile('missing')],
  atRisk: ['partition', tile('at-risk')],
  lost: ['loss', tile('lost')],
};
