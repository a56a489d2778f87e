// Animates a change of view: each server moves from its old place to its new one, and the ring unrolls into
// the slot bar, or the bar rolls up. The rest of the picture fades in when they have arrived.
// Boundary: the new view is drawn as usual, and only displaced here. stageEffects.css does the hiding.
import { select } from 'd3';
import { pathThrough } from '../../scene/diagram/geometry.ts';
import type { Box, Circle } from '../../scene/diagram/geometry.ts';
import { hueClass } from '../../scene/diagram/hues.ts';
import type { StageInput } from '../../scene/diagram/input.ts';
import type { Layout } from '../../scene/diagram/layout.ts';
import { segmentShapes } from '../../scene/diagram/segments.ts';
import type { NodeShape } from '../../scene/diagram/shapes.ts';
import { MOVE_DURATION_MS, setAttribute } from '../../scene/draw/drawHelpers.ts';
import { stopTween, tween } from '../../scene/draw/tween.ts';
import { bentSegmentOutline } from './bend.ts';
import type { Ring } from './bend.ts';
import type { StageElements } from './stageElements.ts';

const BEND_MS = 900;
/** How long the rest of the picture takes to fade in. stageEffects.css has the same number. */
const FADE_MS = 250;
/** More segments than this are too slow to bend, and fade in with the rest. */
const MAX_BENT_SEGMENTS = 500;

/** Where the servers and the slots are at one moment, in a view or between two. */
interface Pose {
  readonly width: number;
  readonly positions: ReadonlyMap<string, Circle>;
  readonly bar?: Box | undefined;
  readonly geometry?: Ring | undefined;
  /** From 0 for the bar to 1 for the ring. A layout has one of the two, and needs no number. */
  readonly bend?: number;
}

/** Multiplies each number of a shape. */
const scaled = <Shape extends object>(shape: Shape, factor: number): Shape =>
  Object.fromEntries(
    Object.entries(shape).map(([name, value]) => [name, typeof value === 'number' ? value * factor : value]),
  ) as Shape;

const bendOf = ({ bend, geometry }: Pose): number => bend ?? (geometry ? 1 : 0);

/** Returns the pose at `share` (0…1) of the way. A server that had no place grows at its new one. */
export function poseBetween(from: Pose, to: Pose, share: number): Pose {
  const zoom = to.width / from.width; // a tour scales each view's stage differently into the same frame
  const lerp = (a: number, b: number): number => a + (b - a) * share;
  const positions = new Map<string, Circle>();
  for (const [name, end] of to.positions) {
    const old = from.positions.get(name);
    const start = old ? scaled(old, zoom) : { ...end, r: 0 };
    positions.set(name, { x: lerp(start.x, end.x), y: lerp(start.y, end.y), r: lerp(start.r, end.r) });
  }
  if (!(from.bar ?? from.geometry) || !(to.bar ?? to.geometry)) return { width: to.width, positions };
  return {
    width: to.width,
    positions,
    bar: to.bar ?? (from.bar && scaled(from.bar, zoom)),
    geometry: to.geometry ?? (from.geometry && scaled(from.geometry, zoom)),
    bend: lerp(bendOf(from), bendOf(to)),
  };
}

/** Displaces each node from where its view has drawn it. A style overrides the attribute that the view sets. */
function placeNodes({ layers }: StageElements, pose: Pose | null): void {
  layers.nodes.selectAll<SVGGElement, NodeShape>('.hs-node').style('transform', ({ name, r }) => {
    const at = pose?.positions.get(name);
    return at ? `translate(${at.x}px, ${at.y}px) scale(${at.r / r})` : null;
  });
}

/** Draws the slots part way between bar and ring, behind the picture. Without both, it removes them. */
function drawBend({ root }: StageElements, pose: Pose | null, input: StageInput): void {
  const { bar, geometry, bend = 0 } = pose ?? {};
  const segments = bar && geometry ? segmentShapes(input, false) : [];
  select(root)
    .selectAll('.hs-bend')
    .data(segments.length > 0 && segments.length <= MAX_BENT_SEGMENTS ? [segments] : [])
    .join((enter) => enter.insert('svg', ':first-child').attr('class', 'hs-bend').attr('aria-hidden', true))
    .selectAll('path')
    .data(segments)
    .join('path')
    .attr('class', ({ shard }) => hueClass(shard))
    .attr('data-service', ({ service }) => service)
    .attr('d', (piece) =>
      bar && geometry ? `${pathThrough(bentSegmentOutline(piece, bar, geometry, bend))}Z` : null,
    );
}

/** What the last diagram in each container showed. `view` is null if it was still on its way. */
const lastPoses = new WeakMap<Element, { readonly view: string | null; readonly pose: Pose }>();

interface Options {
  readonly view: { readonly name: string };
  readonly bendMs?: number;
  /** Ends the animation, and leaves the present pose for the container's next diagram. */
  readonly signal: AbortSignal;
}

/**
 * Returns a function to call after each drawing. Its first call starts the animation, if `container` has
 * shown another view before.
 */
export function createViewChange(
  container: HTMLElement,
  surface: StageElements,
  { view, bendMs = BEND_MS, signal }: Options,
): (layout: Layout, input: StageInput) => void {
  // The layout may still change on the way, when the view's data or a tour's next world arrives.
  let latest: { layout: Layout; input: StageInput } | undefined;
  let moving: Pose | null = null;
  const setPhase = (phase: 'moving' | 'fading' | null) => setAttribute(container, 'data-view-change', phase);

  function start(from: Pose, goal: NonNullable<typeof latest>): void {
    const move = (share: number): void => {
      moving = poseBetween(from, goal.layout, share);
      placeNodes(surface, moving);
      drawBend(surface, moving, goal.input);
    };
    const finish = (): void => {
      drawBend(surface, null, goal.input);
      setPhase(null);
    };
    const arrive = (): void => {
      moving = null;
      placeNodes(surface, null);
      setPhase('fading');
      tween(container, 'view', { duration: FADE_MS }, () => undefined, finish);
    };
    setPhase('moving');
    move(0);
    const duration = moving?.bar && moving.geometry ? bendMs : MOVE_DURATION_MS;
    tween(container, 'view', { duration }, move, arrive);
  }

  signal.addEventListener('abort', () => {
    stopTween(container, 'view');
    setPhase(null);
    if (latest) lastPoses.set(container, { view: moving ? null : view.name, pose: moving ?? latest.layout });
  });
  return (layout, input) => {
    if (latest) return void Object.assign(latest, { layout, input });
    latest = { layout, input };
    const last = lastPoses.get(container);
    if (last && last.view !== view.name && !input.settings.reducedMotion) start(last.pose, latest);
  };
}
