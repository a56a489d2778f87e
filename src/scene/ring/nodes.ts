// The nodes of the ring with their labels: who gets one, and who comes first. Boundary: pure; wordings.ts has what a label may
// say, and placer.ts finds its place.
import { boxesOf } from '../diagram/gaps';
import type { Box } from '../diagram/geometry';
import { isLong, shownName } from '../diagram/marks';
import { ballotBoxes, wordedNodes } from '../diagram/nodes';
import type { Worded } from '../diagram/nodes';
import { isServer } from '../diagram/servers';
import type { Line, NodeLabel, NodeShape } from '../diagram/shapes';
import type { StageInput } from '../diagram/stage';
import { isUsual, statusContextOf, toneOf, votesOf } from '../diagram/status';
import type { Letters } from '../diagram/type';
import type { SceneRequest } from '../diagram/view';
import { LABELLED } from '../subject';
import { placeClaims } from './placer';
import type { Claim, Placed } from './placer';
import type { RingLayout } from './shapes';
import { isBarePort, wordingsOf } from './wordings';
import type { Wording } from './wordings';

type Request = Omit<SceneRequest<RingLayout>, 'exchange' | 'quiet'>;

/** With more nodes, the same role again and again would fill the stage. */
const MOST_ROLES = 8;
/** Half a phone is narrower, px. */
const LEAST_WIDTH = 220;
/** A lower stage needs its free room for the suggested action, px. */
const LEAST_HEIGHT = 160;

/** The masters that have said yes to a replica that still asks. A sentinel's vote is part of its state. */
const votersIn = ({ nodes }: StageInput): readonly string[] =>
  nodes.filter(isServer).flatMap((node) => (votesOf(node) && node.election?.voters) ?? []);

/** The ring has no room for a line from each sentinel to its master. */
function withWatched(node: Worded, { texts }: StageInput): Worded {
  const master = node.status.kind === 'watches' && node.shape.watch?.follows;
  return master ? { ...node, states: [texts.flow.watches(shownName(master))] } : node;
}

/** After the subject, in this order. */
const reasons = [
  'masterInTrouble',
  'trouble',
  'vote',
  'name',
  'sentinel',
  'master',
  'state',
  'role',
] as const;
type Reason = (typeof reasons)[number];

function reasonOf(node: Worded, voters: readonly string[]): Reason {
  const { shape, status, states } = node;
  if (toneOf(status) !== 'quiet' && states.length > 0)
    return shape.look === 'master' ? 'masterInTrouble' : 'trouble';
  if (voters.includes(shape.name)) return 'vote';
  if (isBarePort(node)) return 'name';
  if (shape.role !== 'replica') return shape.role;
  return isUsual(status) && !isLong(shape.name) ? 'role' : 'state';
}

/** Room is kept for the widest digits and for more keys, so that nothing moves as numbers change. */
function sizeOf(wording: Wording, { keys }: Worded, letters: Letters): Claim['sizes'][number] {
  const widest = (text = ''): string =>
    (keys ? text.replace(keys.text, keys.widest) : text).replaceAll(/\d/g, '0');
  const lines = wording.lines.map(({ text, tone, aside }) => ({
    text: widest(text),
    tone,
    aside: widest(aside),
  }));
  const boxes = boxesOf({ ...wording, lines, anchor: 'start', x: 0, y: 0 }, letters);
  return {
    width: Math.ceil(Math.max(...boxes.map(({ right }) => right))),
    height: lines.length * letters.type.line,
    isTight: wording.isTight ?? false,
  };
}

/** Among several versions, a wording without the whole name of one, such as Redis 7.0, lacks a part. */
const markedForVersion = (wording: Wording): Wording =>
  wording.lines.some(({ text }) => /[A-Z]\w+ \d+\.\d/.test(text)) ? wording : { ...wording, isTight: true };

function wishOf(node: Worded, reason: Reason, isMixed: boolean, request: Request) {
  const { input, layout } = request;
  const { name, x, y, r, recedes, cutOff } = node.shape;
  const named = input.subject?.nodes.indexOf(name) ?? -1;
  const isSubject = named >= 0 && named < LABELLED;
  const hasHome = layout.labels.has(name);
  const hasLoss = Boolean(input.data?.lost.length || input.data?.atRisk.length);
  const isTiny = layout.width < LEAST_WIDTH;
  const isLeftOut =
    layout.detail !== 'labels' ||
    (layout.height < LEAST_HEIGHT && (reason === 'role' || reason === 'sentinel')) ||
    (!isMixed && reason === 'role' && (isTiny || layout.seats.size > MOST_ROLES)) ||
    (!isMixed && reason === 'master' && isTiny && recedes);
  if (isLeftOut && !isSubject && !hasHome) return [];
  const wordings = wordingsOf(isTiny ? { ...node, keys: null } : node, {
    isSubject,
    isBrief: !isSubject && !hasHome && !isMixed && (recedes || isTiny || reason === 'role'),
    vote: reason === 'vote' ? input.texts.says('vote', name, null) : null,
  });
  const rank = reasons.indexOf(reason);
  const isFramed = cutOff || input.nodes.some(({ zone }) => zone !== null);
  const claim: Claim = {
    name,
    x,
    y,
    r: isFramed ? Math.max(r, layout.geometry.masterRadius) : r,
    need: isSubject ? 'subject' : rank < reasons.indexOf('master') ? 'needed' : 'wanted',
    grows: layout.labels.get(name)?.lines === 2 || (isSubject && !hasLoss),
    sizes: wordings.map((wording) => sizeOf(isMixed ? markedForVersion(wording) : wording, node, request)),
  };
  const isEarly = isSubject || hasHome || isBarePort(node) || reason === 'masterInTrouble';
  return [{ claim, wordings, isEarly, rank: isSubject ? named - LABELLED : rank }];
}

/** The number of keys stands at the far end, so that the role stays where it is. */
function mirrored(line: Line): Line {
  if (!line.aside?.startsWith(' · ')) return line;
  const aside = `${line.aside.slice(3)} · `;
  return { ...line, aside, text: aside + line.text.slice(0, -aside.length) };
}

function labelAt({ anchor, box }: Placed, { lines, isWrapped = false }: Wording, isLost: boolean): NodeLabel {
  return {
    anchor,
    x: { start: box.left, middle: (box.left + box.right) / 2, end: box.right }[anchor],
    y: (box.top + box.bottom) / 2,
    kept: box,
    isWrapped,
    lines: (anchor === 'end' ? lines.map(mirrored) : lines).map((line, at) =>
      isLost && at === lines.length - 1 ? { ...line, tone: 'failed' } : line,
    ),
  };
}

interface Labelling {
  /** With only the labels that have their places before cuts, piles and chips do. */
  readonly early: readonly NodeShape[];
  /** With all labels, in the room that these boxes leave. */
  around(others: readonly Box[]): NodeShape[];
}

/** Labels keep off the `taken` boxes. */
export function ringNodes(request: Request, taken: readonly Box[]): Labelling {
  const { input, layout } = request;
  const world = statusContextOf(input, input.deployment);
  const all = wordedNodes(request, world).map((node) => withWatched(node, input));
  const voters = votersIn(input);
  const wishes = all
    .flatMap((node) => wishOf(node, reasonOf(node, voters), world.isMixed, request))
    .toSorted((a, b) => a.rank - b.rank);
  const shapesAt = (places: ReadonlyMap<string, Placed>) =>
    all.map(({ shape }) => {
      const place = places.get(shape.name);
      const wording = place && wishes.find(({ claim }) => claim.name === shape.name)?.wordings[place.wording];
      return {
        ...shape,
        recedes: shape.recedes && !voters.includes(shape.name),
        label: wording ? labelAt(place, wording, shape.lost) : null,
      };
    });
  const fixed = [...taken, ...all.flatMap(({ shape }) => ballotBoxes(shape))];
  const first = wishes.flatMap(({ claim, isEarly }) => (isEarly ? claim : []));
  const early = placeClaims({ claims: first, fixed, before: [] }, layout);
  const claims = wishes.map(({ claim }) => ({ ...claim, grows: true }));
  return {
    early: shapesAt(early),
    around: (others) =>
      shapesAt(placeClaims({ claims, fixed: [...fixed, ...others], before: [...early] }, layout)),
  };
}
