// Positions the labelled arrows of messages, in every view. An arrow takes the first of its view's lines that
// crosses no text and has room for its words. Without one, it is left out: the nodes count votes and reports too. Pure.
import { arrowWordings } from '../diagram/arrowMessages.ts';
import type { ArrowMessage } from '../diagram/arrowMessages.ts';
import type { Typography } from '../diagram/fontSizes.ts';
import { freePlace, placesAlong } from '../diagram/freePlace.ts';
import type { Obstacle } from '../diagram/freePlace.ts';
import { TURN, boxAround, centreOf, distance, padBox, polarPoint, unionBox } from '../diagram/geometry.ts';
import type { Box } from '../diagram/geometry.ts';
import type { ArrowKind, StageTexts } from '../diagram/input.ts';
import { isCrowdedStage } from '../diagram/layout.ts';
import type { Layout } from '../diagram/layout.ts';
import { sharedObstacles, textObstacles } from '../diagram/obstacles.ts';
import { crossesBox, measurePath, pathLength, pointAt } from '../diagram/paths.ts';
import type { Path } from '../diagram/paths.ts';
import type { LineShape, Scene } from '../diagram/shapes.ts';

export interface ArrowShape extends ArrowMessage {
  readonly path: Path;
  /** The arrow's label. Null if it shares that of another arrow, or is left out. */
  readonly words: { readonly text: string; readonly box: Box } | null;
  readonly isLeftOut: boolean;
}

interface ArrowRequest extends Typography {
  readonly scene: Scene;
  readonly texts: StageTexts;
  /** The boxes of the view's own texts and shapes. */
  readonly occupied: readonly Box[];
  /** The arrows of the previous picture. They stay while their words have room. */
  readonly before: readonly ArrowShape[];
}

/** How far a label may be shifted sideways on its arrow. */
const LABEL_OFFSETS = [0, 0.45, -0.45];

/** The most arrows of a kind on a crowded stage. */
const maxArrowsInCrowd: Partial<Record<ArrowKind, number>> = { noAnswer: 2, report: 1 };

export const arrowKey = ({ kind, from, to, about, isBlocked }: ArrowMessage): string =>
  [kind, from, to, about, isBlocked].join();

/** Whether a message runs along a line, which is not drawn meanwhile. */
export const takesPlaceOf = ({ from, to }: ArrowMessage, { ends }: LineShape): boolean =>
  ends.at(-1) === to && ends.includes(from);

/** Returns the distance from the middle of a box to a line. */
function distanceTo(box: Box, path: Path): number {
  const steps = Math.ceil(pathLength(path) / 2);
  return Math.min(
    ...Array.from({ length: steps + 1 }, (_, step) => distance(centreOf(box), pointAt(path, step / steps))),
  );
}

/** Returns the area around an arrow's words that no other arrow may enter, since the words would seem to be its own. */
const areaOfWords = (box: Box, path: Path): Box =>
  unionBox(box, boxAround({ ...centreOf(box), r: distanceTo(box, path) }));

/** Whether two arrows say the same, and have an end in common. They may then join, and share their words. */
const mayJoin = (a: ArrowMessage, b: ArrowMessage): boolean =>
  a.kind === b.kind &&
  a.about === b.about &&
  a.isBlocked === b.isBlocked &&
  a.isSuspicion === b.isSuspicion &&
  (a.from === b.from || a.to === b.to);

/** Whether the drawn arrows already say enough: the same report in the other direction, or many in a crowd. */
function isRedundant(
  { kind, from, to, about }: ArrowMessage,
  drawn: readonly ArrowShape[],
  layout: Layout,
): boolean {
  const alike = drawn.filter((arrow) => arrow.kind === kind);
  const isMirrored =
    kind === 'report' &&
    alike.some((arrow) => arrow.from === to && arrow.to === from && arrow.about === about);
  return isMirrored || (isCrowdedStage(layout) && alike.length >= (maxArrowsInCrowd[kind] ?? Infinity));
}

/** Returns the longest wording that fits on a line and leaves both of its ends visible, beside the ring's slots if it can. */
function wordsOn(
  path: Path,
  wordings: readonly string[],
  obstacles: readonly Obstacle[],
  isClear: (box: Box) => boolean,
  { scene: { layout }, type: { facts: em }, measure }: ArrowRequest,
): ArrowShape['words'] {
  const ends = [
    { ...pointAt(path, 0), r: 3 },
    { ...pointAt(path, 1), r: layout.head },
  ];
  const { geometry: ring } = layout;
  const slots =
    ring &&
    [ring.ring, ring.ringInner].map((r) =>
      measurePath(Array.from({ length: 33 }, (_, step) => polarPoint(ring, (step * TURN) / 32, r))),
    );
  for (const text of wordings) {
    const size = { width: measure(text, 'strong', em) + em * 0.9, height: em * 1.44 };
    const places = placesAlong(path, size, LABEL_OFFSETS).filter((place) =>
      crossesBox(path, padBox(place, -0.4 * em)),
    );
    const free = places.filter(
      (place) => freePlace([place], [...ends, ...obstacles], layout) && isClear(place),
    );
    const box = (slots && freePlace(free, slots, layout)) ?? free[0];
    if (box) return { text, box };
  }
  return null;
}

/** Returns an arrow for each message. `messages` has the most important first. */
export function arrowShapes(messages: readonly ArrowMessage[], request: ArrowRequest): ArrowShape[] {
  const { scene, texts, occupied, before, type } = request;
  const { layout } = scene;
  const boxes = [...occupied, ...textObstacles(scene, request)];
  const obstacles = [
    ...occupied,
    ...sharedObstacles(scene, request),
    ...[...scene.rays, ...scene.links].map(({ path }) => path),
  ];
  const drawn: ArrowShape[] = [];

  function along(path: Path, message: ArrowMessage, kept?: ArrowShape['words']): ArrowShape | undefined {
    const isOnStage = path.points.every(
      ({ x, y }) => Math.min(x, y, layout.width - x, layout.height - y) > 1,
    );
    if (!isOnStage || boxes.some((box) => crossesBox(path, padBox(box, -1)))) return undefined;
    const met = drawn.filter(
      ({ words, path: own }) => words && crossesBox(path, areaOfWords(words.box, own)),
    );
    const isShared = (other: ArrowShape): boolean =>
      mayJoin(message, other) &&
      other.words !== null &&
      crossesBox(path, padBox(other.words.box, -type.facts / 3)) &&
      distanceTo(other.words.box, path) > distanceTo(other.words.box, other.path) - 0.5;
    if (met.length > 0)
      return met.every(isShared) ? { ...message, path, words: null, isLeftOut: false } : undefined;
    const others = [
      ...obstacles,
      ...(scene.lines ?? []).flatMap((line) => (takesPlaceOf(message, line) ? [] : line.path)),
      ...drawn.flatMap((arrow) => [arrow.path, ...(arrow.words ? [padBox(arrow.words.box, 2)] : [])]),
    ];
    const isClear = (box: Box): boolean =>
      drawn.every((other) => !crossesBox(other.path, areaOfWords(box, path)));
    const words =
      kept && freePlace([kept.box], others, layout)
        ? kept
        : wordsOn(path, arrowWordings(message, texts), others, isClear, request);
    return words ? { ...message, path, words, isLeftOut: false } : undefined;
  }

  const routed = messages.flatMap((message) => {
    const [from, to] = [layout.positions.get(message.from), layout.positions.get(message.to)];
    const [first, ...others] = from && to ? layout.arrowLines(from, to, layout) : [];
    return first ? { message, first, others } : [];
  });
  // Of arrows that may join, the shortest comes first, so that its words are on the part that they share.
  const rankOf = ({ kind }: ArrowMessage): number => messages.findIndex((message) => message.kind === kind);
  routed.sort((a, b) => rankOf(a.message) - rankOf(b.message) || pathLength(a.first) - pathLength(b.first));
  return routed.map(({ message, first, others }) => {
    const old = before.find((arrow) => !arrow.isLeftOut && arrowKey(arrow) === arrowKey(message));
    let arrow = old && along(old.path, message, old.isSuspicion === message.isSuspicion ? old.words : null);
    for (const path of isRedundant(message, drawn, layout) ? [] : [first, ...others])
      arrow ??= along(path, message);
    if (arrow) drawn.push(arrow);
    return arrow ?? { ...message, path: first, words: null, isLeftOut: true };
  });
}
