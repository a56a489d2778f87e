// Computes the ribbons of requests in the Shards view: from the slot bar to each server, or without slots from the
// clients. Pure.
import { isTrafficName } from '../../engine/names.ts';
import { fitPill } from '../clients/replyPill.ts';
import type { Obstacle } from '../diagram/freePlace.ts';
import { placesAlong } from '../diagram/freePlace.ts';
import { portOf } from '../diagram/lines.ts';
import { pathLength } from '../diagram/paths.ts';
import type { Path } from '../diagram/paths.ts';
import type { PillShape } from '../diagram/shapes.ts';
import type { StreamCourse } from '../signs/traffic.ts';
import { ribbonAlong } from '../signs/traffic.ts';
import { ribbonWidth, ribbonsTo } from './bar.ts';
import { cardOf } from './cards.ts';
import { appOf, replicaWrittenTo } from './contents.ts';
import { lineToCard } from './routes.ts';
import type { ShardsScene, ShardsSceneRequest } from './shapes.ts';

/** The largest number of requests a second that are drawn, unless a single shard is under heavy traffic. */
const MAX_DRAWN_RATE = 150;

/** Whether a command for a pinned key has several arrows, among which dots would lie. */
const showsRedirectOrError = ({ rays, pins }: ShardsScene): boolean =>
  pins.some(({ box }) => box) && rays.length > 1 && rays.some(({ past }) => !past);

type RibbonShapes = Pick<ShardsScene, 'layout' | 'bar' | 'clients'>;

function ribbonTo(server: string, { layout, bar, clients }: RibbonShapes) {
  if (layout.bar) return ribbonsTo(server, bar, layout)[0];
  const source = clients.find(({ names }) => names.some(isTrafficName))?.box;
  const card = cardOf(server, layout);
  if (!source || !card) return undefined;
  const path = lineToCard(portOf(source, 'bottom'), card, layout);
  return { path, width: ribbonWidth(path, card, layout) };
}

/** Returns the share of its way at which a falling line reaches the height `y`. */
function shareAt(path: Path, y: number): number {
  const at = path.points.findIndex((point) => point.y > y);
  return Math.max(0, (path.lengths[at] ?? 0) - (path.points[at]?.y ?? 0) + y) / pathLength(path);
}

export function shardsStreamTo(server: string, scene: ShardsScene): StreamCourse | null {
  const { bar, isHeavy, em } = scene.layout;
  const ribbon = ribbonTo(server, scene);
  if (!ribbon) return null;
  const { path, width } = ribbon;
  const mostRate = showsRedirectOrError(scene) ? 0 : isHeavy && !bar ? Infinity : MAX_DRAWN_RATE;
  const course = ribbonAlong(path, width, em, mostRate);
  const queue = scene.queues.find((each) => each.server === server && each.dots.length > 0)?.box;
  return queue
    ? { ...course, queueAt: shareAt(path, queue.top - em / 4), stop: shareAt(path, queue.top - em / 2) }
    : course;
}

/** Returns the pill on the application's ribbon to the wrong server: the error of a replica, or the address that it keeps. */
export function wrongServerPills(
  shapes: RibbonShapes & Pick<ShardsScene, 'pills'>,
  taken: readonly Obstacle[],
  request: ShardsSceneRequest,
): PillShape[] {
  const { input } = request;
  const blocker = appOf(input) && !input.hidesConditions ? input.ring[0]?.blocker : undefined;
  const replica = replicaWrittenTo(input);
  const server = input.nodes.find(
    ({ name }) => name === (replica ?? (blocker?.cause === 'oldAddress' && blocker.node)),
  );
  const path = server && shapes.pills.length === 0 && ribbonTo(server.name, shapes)?.path;
  if (!server || !path) return [];
  const [text, tone] = replica ? (['READONLY', 'failed'] as const) : ([server.address, 'quiet'] as const);
  const obstacles = [...taken, ...shapes.clients.map(({ box }) => box)];
  return fitPill(
    { key: text, tone, wordings: [[text]] },
    (size) => placesAlong(path, size, [0, 1.4, -1.4]),
    obstacles,
    request,
  );
}
