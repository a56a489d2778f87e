// Draws and animates Flow's strips of tiles (a server's latest writes) as SVG. A new tile travels from the
// clients to its master, or from the master's strip to a replica's.
// Boundary: only draws the given shapes.
import type { Selection } from 'd3';
import { padBox, pointBetween, roundToTenth } from '../diagram/geometry.ts';
import type { Point } from '../diagram/geometry.ts';
import { hueClass } from '../diagram/hues.ts';
import { measurePath, pointAt } from '../diagram/paths.ts';
import type { Path } from '../diagram/paths.ts';
import { rectAttributes, redrawChanged, setAttributes, translateTo } from '../draw/drawHelpers.ts';
import type { DrawOptions, Layer } from '../draw/drawHelpers.ts';
import { easeOut, stopTween, tween } from '../draw/tween.ts';
import type { StripShape, TileShape } from './shapes.ts';
import { countWrites, isLostTile } from './tileGrid.ts';

/** The duration of a tile's animation, in real milliseconds. */
const TILE_TRAVEL_MS = 320;
const RESYNC_TRAVEL_MS = 1200;
/** The factor by which a new write's tile is shrunk while it travels from the clients to its server. */
const TRAVEL_SCALE = 0.34;
/** The share of the animation after which a tile from the clients reaches its node. */
const AT_NODE_SHARE = 0.7;

type TileElement = SVGGElement & { hsAt?: TileShape; hsIsDescending?: boolean };
type StripElement = SVGGElement & { hsHeld?: number; hsIsSent?: boolean };

function setTransform(element: Element, to: Point, scale = 1): void {
  element.setAttribute('transform', `${translateTo(to)}${scale === 1 ? '' : ` scale(${scale})`}`);
}

function renderTile(group: Selection<SVGGElement, TileShape, null, undefined>, tile: TileShape): void {
  const { width, height, state, writes, text, fontSize, isPicked } = tile;
  const w = roundToTenth(width);
  const h = roundToTenth(height);
  const isNamed = !['', '!', '…'].includes(text);
  group
    .attr('data-write-state', state)
    .attr('data-lost', isLostTile(tile) ? 'true' : null)
    .attr('data-unsaved', tile.isUnsaved ? 'true' : null)
    .attr('data-overwritten', tile.isOverwritten ? 'true' : null)
    .attr('data-writes', writes)
    .attr('data-chip', tile.valueOn ?? null)
    .attr('data-named', isNamed ? 'true' : null)
    .attr('data-picked', isPicked ? 'true' : null);
  const inset = roundToTenth(Math.min(w, h) * 0.16);
  group.select('rect').attr('width', w).attr('height', h).attr('rx', inset);
  const strike = `M${inset},${h - inset}L${w - inset},${inset}`;
  const lines = text.split('\n');
  const lineY = (at: number): number => roundToTenth(h / 2 + (at - (lines.length - 1) / 2) * fontSize * 1.1);
  const throughValue = `M${inset},${lineY(lines.length - 1)}H${w - inset}v1.2H${inset}z`;
  const isStruck = isLostTile(tile) && !tile.lockHolder;
  group.select('path').attr('d', isStruck ? strike : tile.isOverwritten ? throughValue : null);
  group
    .selectAll<SVGTextElement, string>('text')
    .data(lines)
    .join('text')
    .attr('class', isNamed || text === '…' ? 'hs-mono' : null)
    .attr('x', w / 2)
    .attr('y', (_, at) => lineY(at))
    .attr('font-size', fontSize)
    .text((line) => line);
}

function slideTile(element: Element, from: Point, to: Point): void {
  setTransform(element, from);
  tween(element, 'move', { duration: TILE_TRAVEL_MS, ease: easeOut }, (share) =>
    setTransform(element, pointBetween(from, to, share)),
  );
}

/**
 * Animates a tile being replicated from the strip at `top`. The copy grows on its way, so that it does not
 * merge with the original.
 */
function animateReplication(element: Element, top: number, tile: TileShape, delay: number): void {
  setTransform(element, tile, 0);
  tween(element, 'move', { delay, duration: TILE_TRAVEL_MS, ease: easeOut }, (share) => {
    const scale = TRAVEL_SCALE + (1 - TRAVEL_SCALE) * share;
    const { x, y } = pointBetween({ x: tile.x, y: top }, tile, share);
    const margin = (1 - scale) / 2;
    setTransform(element, { x: x + tile.width * margin, y: y + tile.height * margin }, share < 1 ? scale : 1);
  });
}

/**
 * Animates a new write: the tile travels small along the clients' arrow, and then grows in its place. Moving
 * through the label would hide the text.
 */
function animateWrite(element: Element, inlet: Path, tile: TileShape): void {
  const around = ({ x, y }: Point, scale: number): void =>
    setTransform(element, { x: x - (tile.width * scale) / 2, y: y - (tile.height * scale) / 2 }, scale);
  const middle = { x: tile.x + tile.width / 2, y: tile.y + tile.height / 2 };
  const draw = (share: number): void =>
    share < AT_NODE_SHARE
      ? around(pointAt(inlet, share / AT_NODE_SHARE), TRAVEL_SCALE)
      : around(middle, 1 - (1 - share) * 2);
  draw(0);
  tween(element, 'move', { duration: TILE_TRAVEL_MS, ease: (share) => share }, draw, () =>
    setTransform(element, tile),
  );
}

interface TileMotionContext {
  readonly strip: StripShape;
  readonly strips: readonly StripShape[];
  /** The tiles that are new in this drawing. */
  readonly fresh: ReadonlySet<TileShape>;
  /** The strips whose resync has ended since the last drawing. */
  readonly resynced: ReadonlySet<StripShape>;
}

const isOnServer = ({ state }: TileShape): boolean => ['copied', 'only-here', 'at-risk'].includes(state);

/**
 * Shows a new tile, with an animation if it has just been written or replicated. After a jump in time many
 * tiles are new, and none is animated.
 */
function enterTile(element: Element, tile: TileShape, { strip, strips, fresh }: TileMotionContext): void {
  const isAdded = (of: StripShape): boolean => of.tiles.filter((each) => fresh.has(each)).length <= 2;
  const source = strips.find(({ key }) => key === strip.source);
  const original = source?.tiles.find((each) => each.place === tile.place && isOnServer(each));
  if (!tile.isSingle || !isOnServer(tile) || strip.isDead) setTransform(element, tile);
  else if (source && original && isAdded(source))
    animateReplication(element, original.y, tile, fresh.has(original) ? TILE_TRAVEL_MS : 0);
  else if (strip.inlet && isAdded(strip) && tile === strip.tiles.at(-1))
    animateWrite(element, strip.inlet, tile);
  else setTransform(element, tile);
}

/**
 * Animates a small square travelling to a replica's strip that has grown, one at a time. It replaces the tile animation
 * when there are many writes, since no tile is new for long.
 */
function sendParcel(
  group: StripElement,
  strip: StripShape,
  strips: readonly StripShape[],
  still: boolean,
): void {
  const storedTiles = strip.tiles.filter(isOnServer);
  const before = group.hsHeld ?? Infinity;
  const last = storedTiles.at(-1);
  const source = strips.find(({ key }) => key === strip.source);
  group.hsHeld = countWrites(storedTiles);
  if (still || !last || last.isSingle || group.hsHeld <= before || group.querySelector('.hs-parcel')) return;
  const side = (strip.box.bottom - strip.box.top) * TRAVEL_SCALE;
  const x = last.x + last.width - side / 2;
  const path = source && measurePath([source.box.top, last.y].map((y) => ({ x, y: y + side })));
  if (!path) return;
  const parcel = group.appendChild(group.ownerDocument.createElementNS(group.namespaceURI, 'rect'));
  const attributes = { class: 'hs-parcel', x: -side / 2, y: -side / 2, width: side, height: side, rx: 2 };
  for (const [name, value] of Object.entries(attributes)) parcel.setAttribute(name, `${value}`);
  const draw = (share: number): void => setTransform(parcel, pointAt(path, share));
  draw(0);
  tween(parcel, 'move', { duration: TILE_TRAVEL_MS }, draw, () => parcel.remove());
}

/**
 * Animates a tile that a resync has sent, coming down from the master's strip at full size. It follows the
 * strip if that moves meanwhile.
 */
function animateResync(element: TileElement, top: number, tile: TileShape): void {
  function draw(share: number): void {
    const to = element.hsAt ?? tile;
    setTransform(element, pointBetween({ x: to.x, y: top }, to, share));
    element.hsIsDescending = share < 1;
  }
  draw(0);
  tween(element, 'move', { duration: RESYNC_TRAVEL_MS }, draw);
}

/**
 * Moves a tile to its new position, with the animation that fits. A tile that changes its width does not
 * slide, since it would cover its neighbours.
 */
function moveTile(element: TileElement, tile: TileShape, motion: TileMotionContext, still: boolean): void {
  const before = element.hsAt;
  const source = motion.strips.find(({ key }) => key === motion.strip.source);
  const isArriving = source && !source.hasCaptionBelow && tile.isSent && motion.resynced.has(motion.strip);
  element.hsAt = tile;
  if (!isArriving && before?.x === tile.x && before.y === tile.y) return;
  if (element.hsIsDescending && tile.isSent && !still) return;
  stopTween(element, 'move');
  element.hsIsDescending = false;
  if (still) setTransform(element, tile);
  else if (isArriving) animateResync(element, source.box.top, tile);
  else if (!before) enterTile(element, tile, motion);
  else if (tile.isSingle && Math.abs(tile.width - before.width) < 1) slideTile(element, before, tile);
  else setTransform(element, tile);
}

export function drawStrips(layer: Layer, strips: readonly StripShape[], { still }: DrawOptions): void {
  const groups = layer
    .selectAll<SVGGElement, StripShape>('g.hs-strip')
    .data(strips, ({ key }) => key)
    .join((added) => {
      const group = added.append('g');
      // The frame is the button. Around the tiles, their texts would count as its visible label.
      group.append('rect').attr('class', 'hs-focus').attr('role', 'button').attr('tabindex', -1);
      return group;
    })
    .each(function describe({ key, shard, isDead, spoken, box }) {
      setAttributes(this, {
        class: `hs-strip ${hueClass(shard)}`,
        'data-strip': key,
        'data-dead': `${isDead}`,
      });
      setAttributes(this.querySelector('rect'), {
        ...rectAttributes(padBox(box, 4), 8),
        'aria-label': spoken,
      });
    });
  const fresh = new Set<TileShape>();
  const tiles = groups
    .selectAll<SVGGElement, TileShape>('g.hs-tile')
    .data(
      ({ tiles: own }) => own,
      ({ key }) => key,
    )
    .join((added) => {
      const group = added
        .append('g')
        .attr('class', 'hs-tile')
        .attr('aria-hidden', true)
        .each((tile) => fresh.add(tile));
      for (const part of ['rect', 'path']) group.append(part);
      return group;
    });
  redrawChanged(tiles, (tile) => JSON.stringify({ ...tile, x: 0, y: 0, told: 0 }), renderTile);
  const resynced = new Set<StripShape>();
  groups.each(function compare(this: StripElement, strip) {
    const isSent = strip.tiles.some((tile) => tile.isSent);
    if (isSent && this.hsIsSent === false) resynced.add(strip);
    this.hsIsSent = isSent;
    sendParcel(this, strip, strips, still);
  });
  tiles.each(function place(tile) {
    const strip = strips.find((each) => each.tiles.includes(tile));
    if (strip) moveTile(this, tile, { strip, strips, fresh, resynced }, still);
  });
}
