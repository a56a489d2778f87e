// Computes the application's database in the Shards view, with a server's gauge, queue and stream. Pure.
import type { DatabaseView } from '../../engine/survey/view.ts';
import { shardsTextsOf } from '../../i18n/lazy/shards.ts';
import { centreOf } from '../diagram/geometry.ts';
import type { StageInput } from '../diagram/input.ts';
import { lineBetween, portOf } from '../diagram/lines.ts';
import type { TextShape } from '../diagram/shapes.ts';
import { quietText } from '../diagram/textBounds.ts';
import { REQUEST_DOT_EM, REQUEST_DOT_TRAVEL_US, laneGridOf, pointOn, ribbonAlong } from '../signs/traffic.ts';
import type { StreamCourse, StreamShape } from '../signs/traffic.ts';
import { barPlaces, gaugeTexts } from './gauges.ts';
import { MIN_QUEUE_LENGTH, QUEUE_DOT_SPACING_EM, pileCells } from './queues.ts';
import type {
  AppRow,
  DatabasePlace,
  GaugeShape,
  QueueShape,
  ShardsLayout,
  ShardsScene,
  ShardsSceneRequest,
} from './shapes.ts';
import { isSinceAction } from './traces.ts';

/** The name of the database among the servers' gauges, queues and streams. No process can have it. */
export const DATABASE = ':database';

const LANE_WIDTH_EM = 1.3;
/** The share of the way to the database that its queue may take, and the most lines of dots in it. */
const QUEUE_ROOM = { share: 0.45, lines: 9 } as const;
/** The load at which every place in the stream has a dot. */
const FULL_STREAM_LOAD = 1.6;
/** The multiples of this number are spread evenly between two integers. */
const GOLDEN_RATIO = 0.618034;

const isOverloaded = ({ load, overload }: DatabaseView): boolean => load > 1 || overload?.isOver === false;

const wasOverloaded = (database: DatabaseView, input: StageInput): boolean =>
  !isOverloaded(database) && database.overload !== null && isSinceAction(database.overload, input);

/** Returns the pile of waiting queries, which grows from the cylinder towards the application. */
function queueOf(
  database: DatabaseView,
  { cards }: AppRow,
  { cylinder }: DatabasePlace,
  em: number,
): QueueShape {
  const pitch = QUEUE_DOT_SPACING_EM * em;
  const right = cylinder.left - pitch / 3;
  const perLine = Math.floor((cylinder.bottom - cylinder.top) / pitch);
  const lines = Math.min(QUEUE_ROOM.lines, Math.floor((QUEUE_ROOM.share * (right - cards.right)) / pitch));
  const isShown = isOverloaded(database) || database.queued >= MIN_QUEUE_LENGTH;
  const count = isShown ? Math.min(database.queued, perLine * lines) : 0;
  const { y } = centreOf(cylinder);
  return {
    server: DATABASE,
    shard: -1,
    dots: pileCells(count, perLine).map(({ across, up }) => ({
      x: right - up * pitch,
      y: y + across * pitch,
    })),
    box: { ...cylinder, left: right - Math.ceil(count / perLine) * pitch, right },
  };
}

/** Returns the trace of an overload. It is below the cylinder, or in a low row where the queue was. */
function overloadTrace(
  { box }: AppRow,
  { cylinder }: DatabasePlace,
  { input, type }: ShardsSceneRequest,
): TextShape {
  const em = type.facts;
  const isBelow = box.bottom - cylinder.bottom > em;
  const place = isBelow
    ? { x: centreOf(cylinder).x, y: cylinder.bottom + 0.85 * em }
    : { x: cylinder.left - em / 2, y: cylinder.bottom };
  const text = quietText(`${DATABASE} before`, shardsTextsOf(input.texts).wasOverloaded, place, type);
  return { ...text, tone: 'ink', anchor: isBelow ? 'middle' : 'end' };
}

function textsOf(
  database: DatabaseView,
  { cards }: AppRow,
  { cylinder, gauge: box, isGaugeBeside }: DatabasePlace,
  request: ShardsSceneRequest,
): TextShape[] {
  const { input, type } = request;
  const shards = shardsTextsOf(input.texts);
  const em = type.facts;
  const isAtLimit = isOverloaded(database);
  const rates = shards.queries(Math.round(database.queriesPerSecond));
  if (!isGaugeBeside) {
    const titles = [...rates.map((rate) => `${shards.database} · ${rate}`), shards.database];
    return gaugeTexts(
      DATABASE,
      { share: database.load, isAtLimit, titles },
      { box, oldLimitX: null },
      request,
    );
  }
  const load = `${shards.load(0).at(-1)} ${shards.percent(database.load)}`;
  // The rate ends before the longest queue, and is above the application's box, which it may reach.
  const x = cylinder.left - QUEUE_ROOM.share * (cylinder.left - cards.right) - em / 2;
  const y = cards.top - 0.65 * em;
  return [
    {
      ...quietText(DATABASE, shards.database, { x: box.left, y: box.top + em / 2 }, type),
      tone: 'ink',
      isStrong: true,
    },
    {
      ...quietText(`${DATABASE} value`, load, { x: box.left, y: box.bottom - em / 2 }, type),
      ...(isAtLimit && { tone: 'failed', isStrong: true }),
    },
    { ...quietText(`${DATABASE} rate`, rates[0] ?? '', { x, y }, type), anchor: 'end' },
  ];
}

export function databaseShapes(
  database: DatabaseView,
  row: AppRow,
  place: DatabasePlace,
  request: ShardsSceneRequest,
): { gauge: GaugeShape; queue: QueueShape; texts: TextShape[]; spoken: string } {
  const shards = shardsTextsOf(request.input.texts);
  const em = request.type.facts;
  const { gauge: room, isGaugeBeside } = place;
  const height = barPlaces.full.height * em;
  const top = isGaugeBeside ? centreOf(room).y - height / 2 : room.top + barPlaces.full.top * em;
  const isAtLimit = isOverloaded(database);
  const queue = queueOf(database, row, place, em);
  const hasTrace = queue.dots.length === 0 && wasOverloaded(database, request.input);
  const readings = [
    `${shards.load(0).at(-1)} ${shards.percent(database.load)}`,
    shards.queries(Math.round(database.queriesPerSecond))[0],
    ...(queue.dots.length > 0 ? shards.waiting(database.queued) : []),
  ];
  return {
    gauge: {
      server: DATABASE,
      shard: -1,
      share: Math.min(1, database.load),
      isAtLimit,
      oldLimitX: null,
      growthArrow: null,
      box: { ...room, top, bottom: top + height },
    },
    queue,
    texts: [
      ...textsOf(database, row, place, request),
      ...(hasTrace && isGaugeBeside ? [overloadTrace(row, place, request)] : []),
    ],
    // The readings change all the time, so they are spoken only while paused.
    spoken: [
      ...(isAtLimit ? [shards.slow] : []),
      ...(hasTrace ? [shards.wasOverloaded] : []),
      ...(request.input.playing ? [] : readings),
    ].join(', '),
  };
}

export function courseToDatabase({ app, em }: ShardsLayout): StreamCourse | null {
  if (!app?.database) return null;
  const path = lineBetween(portOf(app.cards, 'right'), portOf(app.database.cylinder, 'left'));
  return ribbonAlong(path, LANE_WIDTH_EM * em, em, Infinity);
}

/**
 * Returns the stream of queries. The engine reports only their rate, so the dots are spread evenly: as dense as
 * the load, and never more than the queries. They end at the queue.
 */
export function databaseStreams(
  { layout: { em }, queues, clients }: ShardsScene,
  { data, at: now }: StageInput,
  courseTo: (name: string) => StreamCourse | null,
): StreamShape[] {
  const course = clients.length > 0 && courseTo(DATABASE);
  if (!course || data?.app?.job !== 'cache') return [];
  const { load, queriesPerSecond } = data.app.database;
  const { rows, places } = laneGridOf(course, em);
  const count = rows.length * places;
  const density = Math.min(load / FULL_STREAM_LOAD, queriesPerSecond / count);
  const present = (now * count) / REQUEST_DOT_TRAVEL_US;
  const end = (queues.find(({ server }) => server === DATABASE)?.box.left ?? 0) - REQUEST_DOT_EM * em;
  const dots = Array.from({ length: count }, (_, age) => Math.floor(present) - age)
    .filter((turn) => turn >= 0 && (turn * GOLDEN_RATIO) % 1 < density)
    .map((turn) => pointOn(course, (present - turn) / count, rows[turn % rows.length] ?? 0))
    .filter(({ x }) => x < end);
  return [{ server: DATABASE, shard: -1, course, dots, crosses: [], isStopped: false }];
}
