// Computes a titled border around the nodes of each zone, which is red if the zone is lost. If a zone's nodes
// are not adjacent, labels or tags show the zones instead, and only the zone or host that the headline is
// about gets a border. Pure.
import { zoneName } from '../../i18n/stage';
import { TURN, padBox, normalizeAngle, polarPoint } from '../diagram/geometry';
import type { Box } from '../diagram/geometry';
import { displayName } from '../diagram/abbreviations';
import type { NodeView, StageInput } from '../diagram/input';
import { isBoxFree } from './labelReservation';
import { obstaclesAfterLabels } from './layout';
import { ZONE_MARGIN } from './ringGeometry';
import { adjacentRows } from './outline';
import type { NodeRow } from './outline';
import type { RingContext } from './replyPill';
import { centredBoxAt, findFreeBoxNear } from './freeBoxSearch';
import { hasZoneRows } from './nodePositions';
import type { ZoneShape } from './shapes';

const ARC_STEP_ANGLE = TURN / 120;

/**
 * Returns a free box for a zone's title: between two of its nodes if there is room, or else beside its
 * border. Null if there is no room.
 */
function titleBox(
  text: string,
  rows: readonly NodeRow[],
  taken: readonly Box[],
  context: RingContext,
): Box | null {
  const { layout, type, measure } = context;
  const { geometry } = layout;
  const size = { width: measure(text, 'strong', type.facts), height: type.line };
  const obstacles = obstaclesAfterLabels(layout);
  const around = { ...obstacles, disc: { ...obstacles.disc, r: geometry.ring } };
  const points = [0.5, 0.4, 0.6, 0.25, 0.75].flatMap((share) =>
    rows.map(({ from, to }) => polarPoint(geometry, from + (to - from) * share, geometry.nodes)),
  );
  return (
    points
      .map((point) => centredBoxAt(point, size))
      .find((box) => isBoxFree(padBox(box, 2), taken, around)) ??
    findFreeBoxNear(points[0] ?? geometry, size, { taken, around, reach: 2.5 * geometry.masterRadius })
  );
}

function zoneShape(zone: string, input: StageInput, taken: Box[], context: RingContext): ZoneShape[] {
  const { layout, texts } = context;
  const { geometry } = layout;
  const members = input.nodes.filter((node) => node.zone === zone || node.host === zone);
  if (members.length === 0) return [];
  const rows = adjacentRows(
    members.map(({ name }) => name),
    layout,
    0,
  );
  const text =
    members[0]?.zone === zone
      ? texts.place(displayName(zoneName(zone)), null)
      : texts.place(null, displayName(zone));
  const box = titleBox(text, rows, taken, context);
  if (box) taken.push(box);
  const lines = rows.map(({ from, to }) => {
    const span = normalizeAngle(to - from);
    const steps = Math.ceil(span / ARC_STEP_ANGLE) || 1;
    return Array.from({ length: steps + 1 }, (_, i) =>
      polarPoint(geometry, from + (span * i) / steps, geometry.nodes),
    );
  });
  const isGone = ({ name, process }: NodeView) => process === 'dead' || input.whatIf?.names.includes(name);
  const width = 2 * ZONE_MARGIN * geometry.masterRadius;
  return [{ zone, lines, width, isLost: members.every(isGone), title: box && { text, box } }];
}

export function ringZoneShapes(input: StageInput, context: RingContext): readonly ZoneShape[] {
  const { seats, labels, detail } = context.layout;
  if (detail !== 'labels') return [];
  const zones = hasZoneRows(input.nodes, (name) => seats.get(name)?.angle)
    ? input.nodes.map(({ zone }) => zone)
    : [input.subject?.place];
  const taken = [...labels.values()].map(({ box }) => box);
  return [...new Set(zones)].flatMap((zone) => (zone ? zoneShape(zone, input, taken, context) : []));
}

/** Returns what shows each node's zone: titled `borders`, the nodes' `labels`, or `tags`. */
export function chooseZoneDisplay(
  { nodes }: StageInput,
  zones: readonly ZoneShape[],
  { layout: { labels } }: RingContext,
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
