// Computes the captions of Flow's strips, such as "3 writes lost". Pure.
// Boundary: placeCaptions.ts finds their places.
import type { WriteState } from '../../story/state/run.ts';
import { isServer } from '../../story/state/servers.ts';
import { shortestLossWording, writePilesIn } from '../diagram/dataTexts.ts';
import { roundToTenth } from '../diagram/geometry.ts';
import type { StageInput } from '../diagram/input.ts';
import type { Tone } from '../diagram/shapes.ts';
import type { FlowSceneRequest } from './clients.ts';
import { fateCaptions, lostOrdersCaption } from './orders.ts';
import type { Caption, StripShape, TileShape } from './shapes.ts';
import { countWrites } from './tileGrid.ts';

const catchUpTones = {
  behind: 'quiet',
  needsPartial: 'ink',
  pastBacklog: 'suspected',
  needsFull: 'suspected',
  gotPartial: 'agreed',
  gotFull: 'agreed',
} as const;

const pileStyles = {
  lost: { tone: 'failed', state: 'lost' },
  atRisk: { tone: 'suspected', state: 'at-risk' },
  unreplicated: { tone: 'quiet', state: 'only-here' },
} as const;

const tilesIn = ({ tiles }: Pick<StripShape, 'tiles'>, wanted: WriteState): TileShape[] =>
  tiles.filter(({ state }) => state === wanted);

/** Returns the captions that count a server's lost, endangered and unreplicated writes. */
export function pileCaptions(
  strip: Pick<StripShape, 'server' | 'tiles'>,
  request: FlowSceneRequest,
): Caption[] {
  const { data, texts } = request.input;
  const lostOrders = lostOrdersCaption(strip, request);
  const [lost, ...moreLost] = tilesIn(strip, 'lost');
  const holder = moreLost.length === 0 && lost?.lockHolder;
  const piles = (data ? writePilesIn(data, texts) : [])
    .filter(({ name, kind }) => name === strip.server && !(lostOrders && kind === 'lost'))
    .map(({ kind, wordings, writes, keys }) => ({
      pile: kind,
      tone: pileStyles[kind].tone,
      tiles: tilesIn(strip, pileStyles[kind].state),
      wordings: [
        ...(kind === 'lost' && holder ? [[texts.clients.lostLock(holder)]] : []),
        ...wordings,
        ...(kind === 'lost' && keys > 0 ? shortestLossWording({ writes, keys }, texts) : []),
      ].map((lines) => lines.join(' ')),
    }));
  return lostOrders ? [lostOrders, ...piles] : piles;
}

/**
 * Whether to show a server's finished resync. It is shown unless the headline is about something else, and
 * with few writes unless a sentinel's promotion is the news.
 */
export const isResyncShown = (server: string, { subject, data }: StageInput): boolean =>
  !subject ||
  subject.message === 'sync' ||
  (subject.link?.includes(server) ?? false) ||
  (data?.tiles?.pace === 'few' && !data.promotion);

/**
 * Returns the captions for a strip's dropped, missing, resynced and moved writes, the most important first.
 * `pileCaptions` covers lost, at-risk and unreplicated writes.
 */
function tileCaptions(strip: StripShape, { input, layout }: FlowSceneRequest): Caption[] {
  const { data, texts } = input;
  const { catchUp, tiles, server } = strip;
  const caption = (tone: Tone, counted: readonly TileShape[], wordings: readonly string[]): Caption[] =>
    counted.length > 0 ? [{ tone, tiles: counted, wordings }] : [];
  const isDone = catchUp === 'gotPartial' || catchUp === 'gotFull';
  const sent = isResyncShown(server, input) ? tiles.filter(({ isSent }) => isSent) : [];
  const gap = isDone ? sent : tilesIn(strip, 'missing');
  // "Too" makes sense only below the row that counts the loss.
  const levelOf = (name: string): number => layout.positions.get(name)?.y ?? 0;
  const dropped = data?.lost.some(({ name }) => levelOf(name) <= levelOf(server)) ? 'dropped' : 'lost';
  return [
    ...(data?.lost.length ? caption('failed', tilesIn(strip, 'dropped'), [texts.flow.states[dropped]]) : []),
    ...(catchUp ? caption(catchUpTones[catchUp], gap, texts.flow.catchUp[catchUp](countWrites(gap))) : []),
    ...caption('quiet', tilesIn(strip, 'moved'), [texts.flow.states.moved]),
  ];
}

/** Returns the caption of a replica whose link from its master is slow, or loses packets. */
function slowLinkCaption({ server, source, isDead }: StripShape, { input }: FlowSceneRequest): Caption[] {
  const master = input.nodes.filter(isServer).find(({ name }) => name === source);
  const link = master?.relations.slowLinks?.find(({ to }) => to === server);
  if (!link || isDead || master?.process === 'dead' || input.hidesConditions) return [];
  const { delay, packetLoss } = input.texts.flow;
  const wordings = link.delay === null ? packetLoss(Math.round(link.loss * 100)) : delay(link.delay);
  return [{ tone: 'suspected', tiles: [], wordings }];
}

/**
 * Whether the backlog decides what happens next: a replica has lost its connection, or old writes have left
 * the backlog.
 */
function isBacklogDecisive({ server }: StripShape, { input: { data, nodes } }: FlowSceneRequest): boolean {
  const follows = (name: string) =>
    nodes.filter(isServer).some((node) => node.name === name && node.master === server);
  return (data?.tiles?.rows ?? []).some(({ name, backlog, catchUp }) =>
    name === server ? (backlog?.from ?? 0) > 0 : catchUp && catchUp.kind !== 'behind' && follows(name),
  );
}

function backlogCaption({ backlog }: StripShape, { input }: FlowSceneRequest): Caption[] {
  const word = input.texts.flow.backlog;
  if (!backlog || !word) return [];
  const [left, right, top, bottom] = [backlog.left, backlog.right, backlog.top, backlog.bottom].map(
    roundToTenth,
  );
  const path = `M${left},${top}H${right}V${bottom}H${left}Z`;
  const tiles = [{ x: backlog.left, width: backlog.right - backlog.left }];
  return [{ tone: 'agreed', tiles, wordings: [word], outline: { kind: 'backlog', path, tone: 'agreed' } }];
}

/** Returns the captions for a server's strip of write tiles, the most important first. */
export function captionsOf(strip: StripShape, request: FlowSceneRequest): Caption[] {
  const counts = [
    ...pileCaptions(strip, request),
    ...fateCaptions(strip, request),
    ...tileCaptions(strip, request),
  ];
  const urgent = counts.filter(({ tone }) => tone !== 'quiet');
  const slowLink = slowLinkCaption(strip, request);
  if (urgent.length > 0) return [...urgent, ...slowLink];
  const backlog = isBacklogDecisive(strip, request) ? backlogCaption(strip, request) : [];
  return [...slowLink, ...backlog, ...counts.slice(0, 1)];
}

/** Returns the caption that says what the number on a tile of many writes counts. One strip has it for all. */
export const unitCaption = ({ tiles, writesPerTile }: StripShape, { input }: FlowSceneRequest): Caption[] =>
  tiles.some(({ text }) => text.startsWith('×'))
    ? [{ tone: 'quiet', tiles: [], wordings: [input.texts.flow.scale(writesPerTile)] }]
    : [];
