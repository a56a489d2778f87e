// The words beside messages, one or two for each. At most two messages have words at a time, so that they can be read.
// Boundary: text only; the messages themselves are dots on a canvas.
import { isCrowd } from '../diagram/flights';
import { gapTo, overlaps, touchesCircle } from '../diagram/geometry';
import type { Box, Circle, Point } from '../diagram/geometry';
import { CAPTION_GAP } from '../diagram/layout';
import type { Layout } from '../diagram/layout';
import type { Motion, Mover } from '../diagram/motion';
import { ballotBoxes } from '../diagram/nodes';
import { lengthOf, pointAt } from '../diagram/paths';
import { saidIn } from '../diagram/said';
import type { Scene, Tone } from '../diagram/shapes';
import { shownIn } from '../diagram/spot';
import type { SaidKind, StageInput } from '../diagram/stage';
import type { Measure, TypeScale } from '../diagram/type';
import { setAttribute, write } from './brush';
import type { Layer } from './brush';

export interface Caption {
  readonly key: string;
  readonly tone: Tone;
  readonly text: string;
  readonly size: number;
  readonly width: number;
  readonly at: Point;
  /** Whether the run was playing when the place was chosen. */
  readonly playing: boolean;
  readonly layout: Layout;
}

interface Said {
  readonly tone: Tone;
  /** The lowest rank comes first. */
  readonly rank: number;
  /** The size of its letters, as a multiple of a title's. */
  readonly size: number;
}

const sayings: Readonly<Record<SaidKind, Said>> = {
  voteRequest: { tone: 'asking', rank: 0, size: 1.15 },
  handover: { tone: 'asking', rank: 0, size: 1.15 },
  vote: { tone: 'agreed', rank: 1, size: 1 },
  fail: { tone: 'failed', rank: 2, size: 1 },
  update: { tone: 'ink', rank: 3, size: 1 },
};

const most = 2;

/** Where a node sends the same to many, only the message that goes furthest has words. */
function speakers(
  { movers }: Motion,
  input: Pick<StageInput, 'nodes'>,
): (Mover & { readonly kind: SaidKind })[] {
  const crowded = isCrowd(input);
  const isSaid = saidIn(input);
  const furthest = new Map<string, Mover & { readonly kind: SaidKind }>();
  for (const mover of movers) {
    const { kind, from, lead, after, path } = mover;
    if (!isSaid(kind) || lead || mover.fading > 0 || (after && !after.gone)) continue;
    if (crowded && kind === 'vote') continue; // votes are counted instead
    const found = furthest.get(`${kind} ${from}`);
    if (!found || lengthOf(path) > lengthOf(found.path))
      furthest.set(`${kind} ${from}`, mover as Mover & { readonly kind: SaidKind });
  }
  return [...furthest.values()]
    .sort((a, b) => sayings[a.kind].rank - sayings[b.kind].rank || a.sentAt - b.sentAt)
    .slice(0, crowded ? 1 : most);
}

const boxOf = ({ x, y }: Point, width: number, height: number): Box => ({
  left: x - width / 2,
  right: x + width / 2,
  top: y - height / 2,
  bottom: y + height / 2,
});

/** Without a track: to the left or right of the dot, or a little above or below that. */
const aroundDot = ({ x, y }: Point, width: number, height: number): Point[] =>
  [0, -1, 1, -2, 2].flatMap((down) =>
    [-1, 1, 0].flatMap((side) =>
      side || down ? { x: x + side * (width / 2 + CAPTION_GAP), y: y + down * height } : [],
    ),
  );

/** Outside the track, clear of nodes and labels, and nearer to `sender` than to any other node; null where there is no room. */
function placeFor(
  dot: Point,
  width: number,
  height: number,
  layout: Layout,
  taken: readonly Box[],
  sender: Circle | undefined,
): Point | null {
  const { seats, labels, track } = layout;
  for (const at of track?.beside(dot, width, height, layout) ?? aroundDot(dot, width, height)) {
    const box = boxOf(at, width, height);
    const isFree =
      box.left > 0 &&
      box.top > 0 &&
      box.right < layout.width &&
      box.bottom < layout.height &&
      !taken.some((other) => overlaps(box, other)) &&
      ![...labels.values()].some((label) => overlaps(box, label.box)) &&
      ![...seats.values()].some((seat) => touchesCircle(box, { ...seat, r: seat.r * 1.3 })) &&
      (!sender || [...seats.values()].every((seat) => gapTo(box, seat) >= gapTo(box, sender)));
    if (isFree) return at;
  }
  return null;
}

interface Worded {
  readonly input: Pick<StageInput, 'nodes' | 'texts' | 'playing' | 'isLive'>;
  readonly layout: Layout;
  readonly type: TypeScale;
  readonly measure: Measure;
  /** For what stands outside the places of the layout. */
  readonly scene?: Scene;
  /** The captions of the last frame. A word keeps its place while its message passes by. */
  readonly before: readonly Caption[];
}

/** In a live run, messages pass too quickly for words. */
export function captionsOf(motion: Motion, worded: Worded): Caption[] {
  const { input, layout, type, measure, before, scene } = worded;
  if (input.isLive) return [];
  const { texts, playing } = input;
  const speaking = speakers(motion, input);
  if (speaking.length === 0) return [];
  const taken = scene
    ? [...shownIn(scene, worded).map(({ box }) => box), ...scene.nodes.flatMap(ballotBoxes)]
    : [];
  const boxOfCaption = ({ at, width, size }: Caption): Box => boxOf(at, width, size * 1.2);
  const kept = before.filter(
    (caption) =>
      playing &&
      caption.layout === layout &&
      speaking.some(({ key }) => key === caption.key) &&
      !taken.some((box) => overlaps(box, boxOfCaption(caption))),
  );
  taken.push(...kept.map(boxOfCaption));
  return speaking.flatMap(({ key, kind, from, about, path, progress }) => {
    // The voter's label may say it already.
    if (
      kind === 'vote' &&
      scene?.nodes.some(
        ({ name, label }) => name === from && label?.lines.some(({ tone }) => tone === 'agreed'),
      )
    )
      return [];
    const same = kept.find((caption) => caption.key === key);
    if (same && same.playing === playing) return [same];
    const { tone, size: scale } = sayings[kind];
    const size = type.title * scale;
    const text = texts.says(kind, from, about);
    const width = measure(text, 'strong', size);
    // Half way, the word would seem to belong to another node.
    const sender =
      (playing || kind === 'voteRequest') && !isCrowd(input) ? layout.seats.get(from) : undefined;
    const share = sender ? Math.min(0.5, (3 * sender.r) / lengthOf(path)) : playing ? 0.5 : progress;
    const at = placeFor(pointAt(path, share), width, size * 1.2, layout, taken, sender);
    if (!at) return [];
    taken.push(boxOf(at, width, size * 1.2));
    return [{ key, tone, text, size, width, at, playing, layout }];
  });
}

export function drawCaptions(layer: Layer, captions: readonly Caption[]): void {
  layer
    .selectAll<SVGTextElement, Caption>('text')
    .data(captions, ({ key }) => key)
    .join('text')
    .each(function place({ tone, text, size, at }) {
      setAttribute(this, 'class', `hs-said hs-tone-${tone}`);
      setAttribute(this, 'x', at.x.toFixed(1));
      setAttribute(this, 'y', at.y.toFixed(1));
      setAttribute(this, 'font-size', size.toFixed(1));
      write(this, text);
    });
}
