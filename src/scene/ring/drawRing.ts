// Draws the parts of the ring as SVG: slot segments and the caption, the track of the cluster bus, migrations,
// zones, spokes, and the mark at a key's slot.
// Boundary: only draws the given shapes.
import { pathThrough, pinPath, polarPoint, ringSlice } from '../diagram/geometry.ts';
import type { RingGeometry, Point } from '../diagram/geometry.ts';
import { hueClass } from '../diagram/hues.ts';
import type { MigrationShape, SegmentShape } from '../diagram/segments.ts';
import {
  redrawChanged,
  setAttributes,
  setLine,
  setTextContent,
  animateAttributes,
} from '../draw/drawHelpers.ts';
import type { DrawOptions, Layer } from '../draw/drawHelpers.ts';
import { fadeIn } from '../draw/tween.ts';
import type { RingLayout, RingScene, SpokeShape, ZoneShape } from './shapes.ts';

/**
 * The largest number of ring segments that are drawn as SVG elements. A ring with more is painted on the
 * canvas.
 */
export const MAX_SVG_SEGMENTS = 500;

const centre: Point = { x: 0, y: 0 };

/** Draws the track of the cluster bus. It redraws only when the geometry has changed. */
export function drawTrack(layer: Layer, { geometry, track }: RingLayout): void {
  if (layer.datum() === geometry) return;
  layer.datum(geometry);
  layer
    .selectAll('circle.hs-road')
    .data(track ? [geometry] : [])
    .join('circle')
    .attr('class', 'hs-road')
    .attr('cx', ({ x }) => x)
    .attr('cy', ({ y }) => y)
    .attr('r', ({ road }) => road)
    .attr('stroke-width', ({ lane }) => lane * 2);
}

export function drawCaption(layer: Layer, { caption, pinLabel }: RingScene, { type }: DrawOptions): void {
  const lines = [caption, pinLabel]
    .filter((words) => words !== null)
    .flatMap(({ lines: texts, box: { left, right, top, bottom } }) =>
      texts.map((text, index) => ({
        text,
        x: (left + right) / 2,
        y: top + ((index + 0.5) * (bottom - top)) / texts.length,
      })),
    );
  layer
    .selectAll<SVGTextElement, unknown>('text.hs-ring-caption')
    .data(lines)
    .join('text')
    .each(function place({ text, x, y }) {
      setAttributes(this, {
        class: 'hs-ring-caption',
        'font-size': `${type.facts}`,
        x: x.toFixed(1),
        y: y.toFixed(1),
      });
      setTextContent(this, text);
    });
}

export function drawMesh(layer: Layer, { mesh = [] }: RingScene): void {
  layer
    .selectAll('path')
    .data(mesh)
    .join('path')
    .attr('class', 'hs-mesh')
    .attr('data-mesh', ({ names }) => names.join(' '))
    .attr('data-mutual', ({ isMutual }) => `${isMutual}`)
    .attr('d', ({ path }) => path);
}

// ── Segments ───────────────────────────────────────────────────────────────────────────────────────────────────

/** The gap between two segments at the ring's outer edge, in px. */
const SEGMENT_GAP_PX = 5;
/** The distance between two hatching strokes, in px. */
const HATCH_SPACING_PX = 9;

type Radii = readonly [inner: number, outer: number];

/**
 * Returns the radii of a segment's filled band and of its hatched band, which shows what fails. The inner
 * half of the ring represents reads, and the outer half writes.
 */
export function serviceBands(
  service: SegmentShape['service'],
  { ring, ringInner }: RingGeometry,
): { filled: Radii; failing: Radii | null } {
  const middle = (ring + ringInner) / 2;
  if (service === 'readOnly') return { filled: [ringInner, middle], failing: [middle, ring] };
  if (service === 'writeOnly') return { filled: [middle, ring], failing: [ringInner, middle] };
  return { filled: [ringInner, ring], failing: service === 'unserved' ? [ringInner, ring] : null };
}

/** Returns the SVG path of the radial hatching that marks unserved slots between two angles. */
function hatchingPath(from: number, to: number, [ringInner, ring]: Radii): string {
  const count = Math.max(1, Math.floor(((to - from) * ring) / HATCH_SPACING_PX));
  const inset = (ring - ringInner) * 0.12;
  return Array.from({ length: count }, (_, index) => {
    const angle = from + ((to - from) * (index + 0.5)) / count;
    return pathThrough([
      polarPoint(centre, angle, ringInner + inset),
      polarPoint(centre, angle, ring - inset),
    ]);
  }).join('');
}

export function drawSegments(layer: Layer, { segments, layout }: RingScene): void {
  const { geometry } = layout;
  const { ring, x, y } = geometry;
  layer.attr('transform', `translate(${x},${y})`);
  const groups = layer
    .selectAll<SVGGElement, SegmentShape>('g.hs-segment')
    .data(segments.length > MAX_SVG_SEGMENTS ? [] : segments, ({ key }) => key)
    .join((enter) => {
      const group = enter.append('g').attr('role', 'button').attr('tabindex', -1);
      group.append('path').attr('class', 'hs-fill');
      group.append('path').attr('class', 'hs-strokes');
      return group;
    });
  redrawChanged(
    groups,
    (segment) => `${ring} ${segments.length} ${JSON.stringify(segment)}`,
    (group, { from, to, shard, service, resumes, spoken, selected }) => {
      const inset = segments.length === 1 ? 0 : Math.min(SEGMENT_GAP_PX / 2 / ring, (to - from) * 0.12);
      const span = { from: from + inset, to: to - inset };
      group
        .attr('class', `hs-segment ${hueClass(shard)}`)
        .attr('data-service', service)
        .attr('data-resumes', resumes ? 'true' : null)
        .attr('aria-label', spoken)
        .attr('aria-pressed', `${selected}`);
      const { filled, failing } = serviceBands(service, geometry);
      group.select('.hs-fill').attr('d', ringSlice(span, ...filled));
      group.select('.hs-strokes').attr('d', failing && hatchingPath(span.from, span.to, failing));
    },
  );
}

/** The minimum width of a migrating range in px, so that a single slot is visible. */
const MIN_MIGRATION_WIDTH_PX = 6;

/**
 * Draws each migrating slot range as a dashed outline on the ring, which fills with the target's colour as it
 * is copied.
 */
export function drawMigrations(layer: Layer, { migrations, layout }: RingScene): void {
  const { ring, ringInner } = layout.geometry;
  const inset = (ring - ringInner) * 0.2;
  const slice = ({ from, to }: MigrationShape, share: number): string => {
    const width = Math.max(to - from, MIN_MIGRATION_WIDTH_PX / ring);
    const start = (from + to - width) / 2;
    return ringSlice({ from: start, to: start + width * share }, ringInner + inset, ring - inset);
  };
  layer
    .selectAll<SVGGElement, MigrationShape>('g.hs-migration')
    .data(migrations, ({ key }) => key)
    .join((enter) => {
      const group = enter.append('g').attr('aria-hidden', 'true');
      for (const part of ['hs-to-copy', 'hs-copied']) group.append('path').attr('class', part);
      return group;
    })
    .attr('class', ({ shard }) => `hs-migration ${hueClass(shard)}`)
    .raise()
    .call((groups) => groups.select('.hs-to-copy').attr('d', (shape) => slice(shape, 1)))
    .select('.hs-copied')
    .attr('d', (shape) => slice(shape, (shape.copied - shape.from) / (shape.to - shape.from)));
}

// ── Zones ──────────────────────────────────────────────────────────────────────────────────────────────────────

export function drawZones(layer: Layer, { zones }: RingScene, { type }: DrawOptions): void {
  const groups = layer
    .selectAll<SVGGElement, ZoneShape>('g.hs-zone')
    .data(zones, ({ zone }) => zone)
    .join((enter) => enter.append('g').attr('class', 'hs-zone'));
  redrawChanged(
    groups,
    (zone) => JSON.stringify(zone),
    (group, { lines, width, isLost }) => {
      group.text('').attr('data-lost', isLost || null);
      for (const part of ['edge', 'inside'])
        group
          .append('path')
          .attr('class', `hs-zone-${part}`)
          .attr('stroke-width', (width - (part === 'edge' ? 0 : type.facts / 5)).toFixed(1))
          .attr('d', lines.map(pathThrough).join(''));
    },
  );
}

export function drawZoneTitles(layer: Layer, { zones }: RingScene, { type }: DrawOptions): void {
  layer
    .selectAll('text.hs-zone-title')
    .data(zones.flatMap(({ title, isLost }) => (title ? { ...title, isLost } : [])))
    .join('text')
    .attr('class', ({ isLost }) => `hs-zone-title hs-strong hs-tone-${isLost ? 'failed' : 'quiet'}`)
    .attr('font-size', type.facts)
    .attr('x', ({ box }) => ((box.left + box.right) / 2).toFixed(1))
    .attr('y', ({ box }) => ((box.top + box.bottom) / 2).toFixed(1))
    .text(({ text }) => text);
}

// ── Spokes ─────────────────────────────────────────────────────────────────────────────────────────────────────

export function drawSpokes(layer: Layer, { spokes, layout }: RingScene, brush: DrawOptions): void {
  const { masterRadius } = layout.geometry;
  layer
    .selectAll<SVGLineElement, SpokeShape>('line')
    .data(spokes, ({ key, kind }) => `${kind} ${key}`)
    .join((enter) =>
      enter
        .append('line')
        .attr('x1', ({ from }) => from.x)
        .attr('y1', ({ from }) => from.y)
        .attr('x2', ({ from }) => from.x)
        .attr('y2', ({ from }) => from.y),
    )
    .attr('class', ({ kind, shard }) => `hs-${kind} ${hueClass(shard)}`)
    .attr('data-ends', ({ key }) => key)
    .attr('stroke-width', ({ kind }) => (kind === 'spoke' ? masterRadius * 0.42 : null))
    .call(animateAttributes, brush, ({ from, to }) => ({ x1: from.x, y1: from.y, x2: to.x, y2: to.y }));
}

// ── The key's slot ─────────────────────────────────────────────────────────────────────────────────────────────

export function drawSlotMark(layer: Layer, { mark, layout }: RingScene, brush: DrawOptions): void {
  const { geometry } = layout;
  const { ring, ringInner } = geometry;
  const marks = layer
    .selectAll<SVGLineElement, number>('line')
    .data(mark?.angles ?? [], (angle) => angle)
    .join((enter) => {
      const line = enter.append('line').attr('class', 'hs-mark');
      if (brush.still) return line;
      line.attr('opacity', 0);
      return line.each(function appear() {
        fadeIn(this, { duration: 260 });
      });
    });
  marks.each(function put(angle) {
    setLine(this, polarPoint(geometry, angle, ringInner - 4), polarPoint(geometry, angle, ring + 4));
  });
}

/**
 * Draws the pin at the followed key's slot. It is the first child of its layer, so that CSS can dim the mark
 * of any other key.
 */
export function drawPin(layer: Layer, { pin, layout: { geometry } }: RingScene): void {
  layer
    .selectAll<SVGPathElement, number>('path.hs-pin')
    .data(pin === null ? [] : [pin])
    .join((enter) => enter.insert('path', ':first-child').attr('class', 'hs-pin'))
    .attr('d', (angle) => pinPath(geometry, angle));
}
