// Draws and animates Flow's strips of tiles (a server's latest writes) as SVG. A new tile travels from the
// clients to its master, or from the master's strip to a replica's.
// Boundary: only draws the given shapes.
import type { Selection } from 'd3';
import { between, rounded } from '../diagram/geometry';
import type { Point } from '../diagram/geometry';
import { hueClass } from '../diagram/hues';
import { mend, setAttribute, write } from '../draw/brush';
import type { Brush, Layer } from '../draw/brush';
import { arriving, stopTween, tween } from '../draw/tween';
import type { StripShape, TileShape } from './shapes';
import { isLost, writesOf } from './stretches';

/** The duration of a tile's animation, in real milliseconds. */
const TRAVEL = 320;
const RESYNC = 1200;
/** A tile's scale on its way from the clients. */
const SMALL = 0.34;
/** The share of the animation after which a tile from the clients reaches its node. */
const AT_NODE = 0.7;

type Placed = SVGGElement & { hsAt?: TileShape; hsIsDescending?: boolean };
type Counted = SVGGElement & { hsHeld?: number; hsIsSent?: boolean };

function put(element: Element, { x, y }: Point, scale = 1): void {
  element.setAttribute(
    'transform',
    `translate(${rounded(x)},${rounded(y)})${scale === 1 ? '' : ` scale(${scale})`}`,
  );
}

function fill(
  group: Selection<SVGGElement, TileShape, null, undefined>,
  tile: TileShape,
  size: number,
): void {
  const { width, height, state, writes, text, hasDot, isPicked } = tile;
  const w = rounded(width);
  const h = rounded(height);
  const isNamed = !['', '!', '…'].includes(text);
  group
    .attr('data-write-state', state)
    .attr('data-lost', isLost(tile) ? 'true' : null)
    .attr('data-writes', writes)
    .attr('data-chip', tile.valueOn ?? null)
    .attr('data-named', isNamed ? 'true' : null)
    .attr('data-picked', isPicked ? 'true' : null);
  group
    .select('rect')
    .attr('width', w)
    .attr('height', h)
    .attr('rx', rounded(Math.min(w, h) * 0.16));
  const inset = rounded(Math.min(w, h) * 0.16);
  const strike = isNamed ? `M${inset},${h / 2}H${w - inset}` : `M${inset},${h - inset}L${w - inset},${inset}`;
  const r = rounded(Math.min(w, h) * (isNamed ? 0.07 : 0.11));
  const [x, y] = isNamed ? [w - 3 * r, 2.6 * r] : [w / 2, h / 2];
  const dot = `M${rounded(x - r)},${rounded(y)}a${r},${r} 0 1 0 ${2 * r},0a${r},${r} 0 1 0 ${-2 * r},0`;
  group.select('path').attr('d', isLost(tile) ? strike : hasDot ? dot : null);
  const textElement = group
    .select<SVGTextElement>('text')
    .attr('x', w / 2)
    .attr('y', h / 2)
    .attr('font-size', size);
  write(textElement.attr('class', isNamed ? 'hs-mono' : null).node(), text);
}

function slide(element: Element, from: Point, to: Point): void {
  put(element, from);
  tween(element, 'move', { duration: TRAVEL, ease: arriving }, (share) =>
    put(element, between(from, to, share)),
  );
}

/**
 * Animates a tile being replicated from the strip at `top`. The copy grows on its way, so that it does not
 * merge with the original.
 */
function copy(element: Element, top: number, tile: TileShape, delay: number): void {
  put(element, tile, 0);
  tween(element, 'move', { delay, duration: TRAVEL, ease: arriving }, (share) => {
    const scale = SMALL + (1 - SMALL) * share;
    const { x, y } = between({ x: tile.x, y: top }, tile, share);
    const margin = (1 - scale) / 2;
    put(element, { x: x + tile.width * margin, y: y + tile.height * margin }, share < 1 ? scale : 1);
  });
}

/**
 * Animates a new write: the tile travels small along the clients' arrow, and then grows in its place. Moving
 * through the label would hide the text.
 */
function arrive(element: Element, [from, to]: readonly [Point, Point], tile: TileShape): void {
  const around = ({ x, y }: Point, scale: number): void =>
    put(element, { x: x - (tile.width * scale) / 2, y: y - (tile.height * scale) / 2 }, scale);
  const middle = { x: tile.x + tile.width / 2, y: tile.y + tile.height / 2 };
  const draw = (share: number): void =>
    share < AT_NODE ? around(between(from, to, share / AT_NODE), SMALL) : around(middle, 1 - (1 - share) * 2);
  draw(0);
  tween(element, 'move', { duration: TRAVEL, ease: (share) => share }, draw, () => put(element, tile));
}

interface Moving {
  readonly strip: StripShape;
  readonly strips: readonly StripShape[];
  /** The tiles that are new in this drawing. */
  readonly fresh: ReadonlySet<TileShape>;
  /** The strips whose resync has ended since the last drawing. */
  readonly resynced: ReadonlySet<StripShape>;
}

const isHeld = ({ state }: TileShape): boolean => ['copied', 'only-here', 'at-risk'].includes(state);

/**
 * Shows a new tile, with an animation if it has just been written or replicated. After a jump in time many
 * tiles are new, and none is animated.
 */
function enter(element: Element, tile: TileShape, { strip, strips, fresh }: Moving): void {
  const isAdded = (of: StripShape): boolean => of.tiles.filter((each) => fresh.has(each)).length <= 2;
  const source = strips.find(({ key }) => key === strip.source);
  const original = source?.tiles.find((each) => each.place === tile.place && isHeld(each));
  if (!tile.isSingle || !isHeld(tile) || strip.isDead) put(element, tile);
  else if (source && original && isAdded(source))
    copy(element, original.y, tile, fresh.has(original) ? TRAVEL : 0);
  else if (strip.inlet && isAdded(strip) && tile === strip.tiles.at(-1)) arrive(element, strip.inlet, tile);
  else put(element, tile);
}

/**
 * Animates a small square travelling to a strip that has grown, one at a time. It replaces the tile animation
 * when there are many writes, since no tile is new for long.
 */
function sendParcel(group: Counted, strip: StripShape, strips: readonly StripShape[], still: boolean): void {
  const storedTiles = strip.tiles.filter(isHeld);
  const before = group.hsHeld ?? Infinity;
  const last = storedTiles.at(-1);
  const source = strips.find(({ key }) => key === strip.source);
  group.hsHeld = writesOf(storedTiles);
  if (still || !last || last.isSingle || group.hsHeld <= before || group.querySelector('.hs-parcel')) return;
  const side = (strip.box.bottom - strip.box.top) * SMALL;
  const x = last.x + last.width - side / 2;
  const path = source
    ? ([
        { x, y: source.box.top + side },
        { x, y: last.y + side },
      ] as const)
    : strip.inlet;
  if (!path) return;
  const parcel = group.appendChild(group.ownerDocument.createElementNS(group.namespaceURI, 'rect'));
  const attributes = { class: 'hs-parcel', x: -side / 2, y: -side / 2, width: side, height: side, rx: 2 };
  for (const [name, value] of Object.entries(attributes)) parcel.setAttribute(name, `${value}`);
  const draw = (share: number): void => put(parcel, between(path[0], path[1], share));
  draw(0);
  tween(parcel, 'move', { duration: TRAVEL }, draw, () => parcel.remove());
}

/**
 * Animates a tile that a resync has sent, coming down from the master's strip at full size. It follows the
 * strip if that moves meanwhile.
 */
function descend(element: Placed, top: number, tile: TileShape): void {
  function draw(share: number): void {
    const to = element.hsAt ?? tile;
    put(element, between({ x: to.x, y: top }, to, share));
    element.hsIsDescending = share < 1;
  }
  draw(0);
  tween(element, 'move', { duration: RESYNC }, draw);
}

/**
 * Moves a tile to its new position, with the animation that fits. A tile that changes its width does not
 * slide, since it would cover its neighbours.
 */
function move(element: Placed, tile: TileShape, motion: Moving, still: boolean): void {
  const before = element.hsAt;
  const source = motion.strips.find(({ key }) => key === motion.strip.source);
  const isArriving = source && tile.isSent && motion.resynced.has(motion.strip);
  element.hsAt = tile;
  if (!isArriving && before?.x === tile.x && before.y === tile.y) return;
  if (element.hsIsDescending && tile.isSent && !still) return;
  stopTween(element, 'move');
  element.hsIsDescending = false;
  if (still) put(element, tile);
  else if (isArriving) descend(element, source.box.top, tile);
  else if (!before) enter(element, tile, motion);
  else if (tile.isSingle && Math.abs(tile.width - before.width) < 1) slide(element, before, tile);
  else put(element, tile);
}

export function drawStrips(layer: Layer, strips: readonly StripShape[], { type, still }: Brush): void {
  const groups = layer
    .selectAll<SVGGElement, StripShape>('g.hs-strip')
    .data(strips, ({ key }) => key)
    .join((added) => {
      const group = added.append('g').attr('role', 'button').attr('tabindex', -1);
      group.append('rect').attr('class', 'hs-focus');
      return group;
    })
    .each(function describe({ key, shard, isDead, spoken, box }) {
      const attributes = {
        class: `hs-strip ${hueClass(shard)}`,
        'data-strip': key,
        'data-dead': `${isDead}`,
        'aria-label': spoken,
      };
      for (const [name, value] of Object.entries(attributes)) setAttribute(this, name, value);
      const focusBox = {
        x: box.left - 4,
        y: box.top - 4,
        width: box.right - box.left + 8,
        height: box.bottom - box.top + 8,
        rx: 8,
      };
      for (const [name, value] of Object.entries(focusBox))
        setAttribute(this.querySelector('rect'), name, `${rounded(value)}`);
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
        .each((tile) => fresh.add(tile));
      for (const part of ['rect', 'path', 'text']) group.append(part);
      return group;
    });
  mend(
    tiles,
    (tile) => `${type.mono} ${JSON.stringify({ ...tile, x: 0, y: 0, told: 0 })}`,
    (group, tile) => fill(group, tile, type.mono),
  );
  const resynced = new Set<StripShape>();
  groups.each(function compare(this: Counted, strip) {
    const isSent = strip.tiles.some((tile) => tile.isSent);
    if (isSent && this.hsIsSent === false) resynced.add(strip);
    this.hsIsSent = isSent;
    sendParcel(this, strip, strips, still);
  });
  tiles.each(function place(tile) {
    const strip = strips.find((each) => each.tiles.includes(tile));
    if (strip) move(this, tile, { strip, strips, fresh, resynced }, still);
  });
}
