// A second chance for words that had no room in their label's place. The most urgent one chooses first, anywhere around its
// node, and a label that matters less gives way. Boundary: pure; moves labels only, and adds no words.
import { isLabName } from '../../engine/names';
import { boxesOf } from '../diagram/gaps';
import { TURN, grown, overlaps, polar } from '../diagram/geometry';
import type { Box, Circle } from '../diagram/geometry';
import { gapOf } from '../diagram/labels';
import { isLong } from '../diagram/marks';
import type { Worded } from '../diagram/nodes';
import type { Line, NodeLabel } from '../diagram/shapes';
import type { StateKind, WatchKind } from '../diagram/stage';
import { isUsual, toneOf } from '../diagram/status';
import { isFree } from './labels';
import type { Surroundings } from './labels';
import { surroundingsOn } from './layout';
import type { Drawn } from './pill';

/** What headlines are about and only words can tell, the most urgent first. These are said even where no node has a label. */
const pressing: readonly (StateKind | WatchKind)[] = [
  'stillWrites',
  'deposed',
  'outOfMemory',
  'noReplicas',
  'ending',
  'busy',
  'overloaded',
  'paused',
  'diskStalled',
  'loading',
  'shutsDown',
  'handsOver',
  'givesSlots',
  'newAddress',
  'cannotCopy',
  'copiesAgain',
];
/** After those: a master that is cut off, other trouble, what is only told quietly, and a node that is well. */
const cutOffMaster = pressing.length;
const [trouble, aside, well] = [cutOffMaster + 1, cutOffMaster + 2, cutOffMaster + 3];

function rankOf({ shape, status }: Worded): number {
  if (pressing.includes(status.kind)) return pressing.indexOf(status.kind);
  if (status.kind === 'cutOff' && shape.role === 'master') return cutOffMaster;
  return isUsual(status) ? well : toneOf(status) === 'quiet' ? aside : trouble;
}

/** More would crowd a picture that is already short of room. */
const mostMoved = 3;

type Wording = Pick<NodeLabel, 'lines' | 'isWrapped'>;

/** Two lines of about the same length. */
function halves(text: string): string[] {
  const spaces = [...text.matchAll(/ /g)].map(({ index }) => index);
  const [at] = spaces.toSorted((a, b) => Math.abs(2 * a - text.length) - Math.abs(2 * b - text.length));
  return at === undefined || text.includes('·') ? [] : [text.slice(0, at), text.slice(at + 1)];
}

/** Title and state; then, if the node shows its own name, the state alone, on one line or two. While all is well, the title. */
function wordingsOf({ shape, status, titles, states }: Worded): Wording[] {
  if (isUsual(status)) return titles.map((text) => ({ lines: [{ text, tone: 'ink' }] }));
  const toned = (text: string): Line => ({ text, tone: toneOf(status) });
  const titled = states.flatMap((state) =>
    titles.map((text): Wording => ({ lines: [{ text, tone: 'ink' }, toned(state)] })),
  );
  const alone = states.flatMap((state): Wording[] => [
    { lines: [toned(state)] },
    { lines: halves(state).map(toned), isWrapped: true },
  ]);
  const needsTitle = shape.caption === '' || (isLong(shape.name) && shape.label !== null);
  return [...titled, ...(needsTitle ? [] : alone)].filter(({ lines }) => lines.length > 0);
}

const boxOf = (label: NodeLabel, drawn: Drawn): Box =>
  boxesOf(label, drawn).reduce((a, b) => ({
    left: Math.min(a.left, b.left),
    top: Math.min(a.top, b.top),
    right: Math.max(a.right, b.right),
    bottom: Math.max(a.bottom, b.bottom),
  }));

const between = (box: Box, { x, y, r }: Circle): number =>
  Math.hypot(Math.max(box.left - x, 0, x - box.right), Math.max(box.top - y, 0, y - box.bottom)) - r;

/** Directions from a node in 24ths of a turn: to its side first, then more and more above and below it. */
const steps = [6, 5, 7, 4, 8, 3, 9, 2, 10, 1, 11, 12, 0];
/** Px that a label keeps from the edge of the stage. */
const margin = 5;

/** Places around a node, on its outer side first. One that would leave the stage is pushed back. */
function placesOf(wording: Wording, node: Circle, drawn: Drawn): NodeLabel[] {
  const { geometry, width } = drawn.layout;
  const { right: half, bottom } = boxOf({ ...wording, anchor: 'middle', x: 0, y: 0 }, drawn);
  const r = Math.max(node.r, geometry.masterRadius);
  const outward = node.x > geometry.x - 1 ? 1 : -1;
  return [r + gapOf(r), r + gapOf(r) + 8].flatMap((away) =>
    [outward, -outward].flatMap((side) =>
      steps.map((step): NodeLabel => {
        const at = polar(node, (side * step * TURN) / 24, away);
        const y = at.y + Math.max(-1, Math.min(1, (1.5 * (at.y - node.y)) / away)) * (bottom - 4);
        const middle = at.x + (step % 12 === 0 ? 0 : side * half);
        const x = Math.min(Math.max(middle, margin + half), width - margin - half);
        return x !== middle || step % 12 === 0
          ? { ...wording, anchor: 'middle', x, y }
          : { ...wording, anchor: side > 0 ? 'start' : 'end', x: at.x, y };
      }),
    ),
  );
}

/** The first wording and place that touch nothing, and that are nearer to this node than to any other. */
function findPlace(one: Worded, taken: readonly Box[], around: Surroundings, drawn: Drawn): NodeLabel | null {
  const { shape } = one;
  const others = [...drawn.layout.seats.values()].filter(({ name }) => name !== shape.name);
  const fits = (label: NodeLabel): boolean => {
    const box = boxOf(label, drawn);
    return isFree(box, taken, around) && others.every((seat) => between(box, seat) > between(box, shape));
  };
  // Across most of a small stage, words seem to belong to no node, and run into those of a compared world.
  const isWide = (wording: Wording): number =>
    Number(4 * boxOf({ ...wording, anchor: 'middle', x: 0, y: 0 }, drawn).right > drawn.layout.width);
  for (const wording of wordingsOf(one).toSorted((a, b) => isWide(a) - isWide(b))) {
    const found = placesOf(wording, shape, drawn).find(fits);
    if (found) return found;
  }
  return null;
}

/** The labels that change, by name. Null: it has given way. */
export function urgentLabels(all: readonly Worded[], drawn: Drawn): ReadonlyMap<string, NodeLabel | null> {
  const { layout } = drawn;
  const changed = new Map<string, NodeLabel | null>();
  const labelOf = ({ shape: { name, label } }: Worded) => (changed.has(name) ? changed.get(name) : label);
  // What a sentinel thinks is only in its label.
  const needsLabel = ({ shape: { name, watch } }: Worded): boolean =>
    layout.labels.has(name) || (watch !== null && layout.detail === 'labels' && !isLabName(name));
  const isMissed = (one: Worded): boolean =>
    (needsLabel(one) && one.shape.label === null) ||
    (rankOf(one) <= (layout.labels.has(one.shape.name) ? trouble : cutOffMaster) &&
      !labelOf(one)?.lines.some(({ text }) => one.states.includes(text)));
  let tries = 0;
  for (const one of all.toSorted((a, b) => rankOf(a) - rankOf(b))) {
    if (!isMissed(one)) continue;
    if (++tries > mostMoved) break;
    const plain = surroundingsOn(layout);
    const ballots = all.flatMap(({ shape: { votes, ballots: side, x, y, r } }) =>
      votes ? { x, y: y + side * r * 1.8, r } : [],
    );
    const around = { ...plain, circles: [...plain.circles, ...ballots] };
    const others = all.flatMap((other) => {
      const label = other === one ? null : labelOf(other);
      return label ? { name: other.shape.name, rank: rankOf(other), box: grown(boxOf(label, drawn), 3) } : [];
    });
    // No label gives way without need, and the least urgent ones do so first. The last resort is the pale track.
    const onTrack = { ...around, disc: { ...around.disc, r: layout.geometry.ring + 3 } };
    let label: NodeLabel | null = null;
    for (const room of rankOf(one) < cutOffMaster ? [around, onTrack] : [around])
      for (const kept of new Set([well, aside, trouble, rankOf(one)].filter((rank) => rank >= rankOf(one)))) {
        const taken = others.flatMap(({ rank, box }) => (rank <= kept ? box : []));
        label ??= findPlace(one, taken, room, drawn);
      }
    if (!label) continue;
    const own = boxOf(label, drawn);
    for (const { name, box } of others) if (overlaps(own, box)) changed.set(name, null);
    changed.set(one.shape.name, label);
  }
  return changed;
}
