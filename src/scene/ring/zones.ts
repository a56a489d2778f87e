// Computes a titled border around the nodes of each zone, which is red if the zone is lost. If a zone's nodes
// are not adjacent, labels or tags show the zones instead, and only the zone or host that the headline is
// about gets a border. Pure.
import { zoneName } from '../../i18n/stage';
import { TURN, grown, normal, polar } from '../diagram/geometry';
import type { Box } from '../diagram/geometry';
import { shownName } from '../diagram/marks';
import type { NodeView, StageInput } from '../diagram/stage';
import { isFree } from './labels';
import { ZONE_MARGIN, surroundingsOn } from './layout';
import { rowsOf } from './outline';
import type { Row } from './outline';
import type { Drawn } from './pill';
import { boxAt, roomNear } from './room';
import { hasZoneRows } from './seating';
import type { ZoneShape } from './shapes';

const STEP = TURN / 120;

/**
 * Returns a free box for a zone's title: between two of its nodes if there is room, or else beside its
 * border. Null if there is no room.
 */
function titleBox(text: string, rows: readonly Row[], taken: readonly Box[], context: Drawn): Box | null {
  const { layout, type, measure } = context;
  const { geometry } = layout;
  const size = { width: measure(text, 'strong', type.facts), height: type.line };
  const obstacles = surroundingsOn(layout);
  const around = { ...obstacles, disc: { ...obstacles.disc, r: geometry.ring } };
  const points = [0.5, 0.4, 0.6, 0.25, 0.75].flatMap((share) =>
    rows.map(({ from, to }) => polar(geometry, from + (to - from) * share, geometry.nodes)),
  );
  return (
    points.map((point) => boxAt(point, size)).find((box) => isFree(grown(box, 2), taken, around)) ??
    roomNear(points[0] ?? geometry, size, { taken, around, reach: 2.5 * geometry.masterRadius })
  );
}

function shapeOf(zone: string, input: StageInput, taken: Box[], context: Drawn): ZoneShape[] {
  const { layout, texts } = context;
  const { geometry } = layout;
  const members = input.nodes.filter((node) => node.zone === zone || node.host === zone);
  if (members.length === 0) return [];
  const rows = rowsOf(
    members.map(({ name }) => name),
    layout,
    0,
  );
  const text =
    members[0]?.zone === zone
      ? texts.place(shownName(zoneName(zone)), null)
      : texts.place(null, shownName(zone));
  const box = titleBox(text, rows, taken, context);
  if (box) taken.push(box);
  const lines = rows.map(({ from, to }) => {
    const span = normal(to - from);
    const steps = Math.ceil(span / STEP) || 1;
    return Array.from({ length: steps + 1 }, (_, i) =>
      polar(geometry, from + (span * i) / steps, geometry.nodes),
    );
  });
  const isGone = ({ name, process }: NodeView) => process === 'dead' || input.whatIf?.names.includes(name);
  const width = 2 * ZONE_MARGIN * geometry.masterRadius;
  return [{ zone, lines, width, isLost: members.every(isGone), title: box && { text, box } }];
}

export function zoneShapes(input: StageInput, context: Drawn): readonly ZoneShape[] {
  const { seats, labels, detail } = context.layout;
  if (detail !== 'labels') return [];
  const zones = hasZoneRows(input.nodes, (name) => seats.get(name)?.angle)
    ? input.nodes.map(({ zone }) => zone)
    : [input.subject?.place];
  const taken = [...labels.values()].map(({ box }) => box);
  return [...new Set(zones)].flatMap((zone) => (zone ? shapeOf(zone, input, taken, context) : []));
}

/** Returns what shows each node's zone: titled `borders`, the nodes' `labels`, or `tags`. */
export function zoneTeller(
  { nodes }: StageInput,
  zones: readonly ZoneShape[],
  { layout: { labels } }: Drawn,
) {
  if (zones.length > 1 && zones.every(({ title }) => title)) return 'borders';
  return labels.size === nodes.length && [...labels.values()].every(({ lines }) => lines > 1)
    ? 'labels'
    : 'tags';
}

/**
 * Returns the input with zones removed from the role texts, for labels that leave the zone to borders or
 * tags.
 */
export function withoutZoneTexts(input: StageInput): StageInput {
  const { texts } = input;
  const { sentinel } = texts;
  return {
    ...input,
    texts: {
      ...texts,
      role: (node, standing) => texts.role(node.zone ? { ...node, zone: null } : node, standing),
      sentinel: sentinel && { ...sentinel, role: (node) => sentinel.role({ ...node, zone: null }) },
    },
  };
}
