// What is wrong with a screen, from its geometry alone. Pure.
import { judgeContents } from './crossings.ts';
import type { Device } from './devices.ts';
import {
  TOLERANCE_PX,
  clipped,
  hasArea,
  heightOf,
  intersection,
  isSameBox,
  union,
  widthOf,
} from './geometry.ts';
import type { Box, Clip, Extent, Geometry, Item, SubjectItem, TextItem } from './geometry.ts';
import { judgeOwners } from './owners.ts';

export const kinds = [
  'overlap',
  'cut',
  'off-screen',
  'covered',
  'small',
  'narrow-picture',
  'small-picture',
  'moving-picture',
  'needs-scrolling',
  'subject',
  'label',
  'arrow',
  'crossing',
  'caption',
] as const;

export interface Finding {
  readonly kind: (typeof kinds)[number];
  /** Only the drawing of the picture is at fault, not the layout around it. */
  readonly isInPicture: boolean;
  readonly what: string;
  readonly box: Box;
}

/** A scale factor is rarely exact. */
const FONT_TOLERANCE_PX = 0.1;

/** SVG has no text-overflow, so a picture shortens its labels itself. An ID is always given by its first eight digits. */
const SHORTENED = /\S(?<! [\da-f]{8})…$/;

const quoted = ({ name }: { readonly name: string }): string =>
  `"${name.length > 48 ? `${name.slice(0, 47)}…` : name}"`;

const withinClips = ({ boxes, clips }: Item): Box[] =>
  boxes.map((box) => clips.reduce(clipped, box)).filter(hasArea);

/** The first edge that hides a part of the text, apart from panes that may scroll. */
function cuttingClip({ boxes, clips }: Item): Clip | undefined {
  let shown = boxes;
  for (const clip of clips) {
    if (!clip.mayScroll && shown.some((box) => !isSameBox(box, clipped(box, clip)))) return clip;
    shown = shown.map((box) => clipped(box, clip)).filter(hasArea);
  }
  return undefined;
}

const coverOf = (item: Item) =>
  item.covers.find(
    ({ box, isIntended }) =>
      !isIntended && withinClips(item).some((line) => hasArea(intersection(line, box))),
  );

function* judgeText(text: TextItem, { smallestFontPx }: Device): Generator<Finding> {
  const clip = cuttingClip(text);
  const cover = coverOf(text);
  const shown = withinClips(text);
  const about = { what: quoted(text), box: union(text.boxes), isInPicture: text.isInPicture };
  if (clip) yield { ...about, kind: clip.isScreen ? 'off-screen' : 'cut', isInPicture: clip.isInPicture };
  if (text.isInPicture && shown.length > 0 && SHORTENED.test(text.name)) yield { ...about, kind: 'cut' };
  if (cover)
    yield {
      ...about,
      kind: 'covered',
      what: `${about.what} by ${quoted(cover)}`,
      isInPicture: text.isInPicture && cover.isInPicture,
    };
  if (shown.length > 0 && text.fontPx < smallestFontPx - FONT_TOLERANCE_PX)
    yield {
      ...about,
      kind: 'small',
      what: `${about.what} has ${text.fontPx.toFixed(1)} px`,
      box: union(shown),
    };
}

/** Where one of two texts is covered, only the other is seen. */
function* overlaps(texts: readonly TextItem[]): Generator<readonly [string, Finding]> {
  const lines = texts.flatMap((text) => withinClips(text).map((box) => ({ text, box })));
  for (const [index, a] of lines.entries())
    for (const b of lines.slice(index + 1)) {
      const shared = intersection(a.box, b.box);
      if (a.text === b.text || !hasArea(shared)) continue;
      if ([...a.text.covers, ...b.text.covers].some(({ box }) => hasArea(intersection(box, shared))))
        continue;
      const what = `${quoted(a.text)} and ${quoted(b.text)}`;
      const isInPicture = a.text.isInPicture && b.text.isInPicture;
      yield [
        `${a.text.block} ${b.text.block}`,
        { kind: 'overlap', what, isInPicture, box: union([a.box, b.box]) },
      ];
    }
}

/** A paragraph has one finding of a kind, however many pieces and lines it has. */
function judgeTexts(texts: readonly TextItem[], device: Device): Finding[] {
  const single = texts.flatMap((text) =>
    [...judgeText(text, device)].map((finding) => [`${text.block} ${finding.kind}`, finding] as const),
  );
  const merged = new Map<string, Finding>();
  for (const [key, finding] of [...single, ...overlaps(texts)]) {
    const first = merged.get(key) ?? finding;
    merged.set(key, { ...first, box: union([first.box, finding.box]) });
  }
  return [...merged.values()];
}

function judgeNeeded(item: Item): Finding[] {
  const box = union(item.boxes);
  const isWhole =
    isSameBox(box, item.clips.reduce(clipped, box)) && !item.covers.some(({ isSticky }) => isSticky);
  return isWhole ? [] : [{ kind: 'needs-scrolling', what: quoted(item), box, isInPicture: false }];
}

function judgeSubject({ name, node, isLabelled }: SubjectItem, picture: Box): Finding[] {
  const box = node ? union(node.boxes) : picture;
  const isInSight = node && !cuttingClip(node) && !coverOf(node);
  if (isInSight && isLabelled) return [];
  return [
    {
      kind: 'subject',
      what: `${name} ${isInSight ? 'has no label' : 'is not in sight'}`,
      box,
      isInPicture: true,
    },
  ];
}

const notDrawn = (name: string, box: Box): Finding => ({
  kind: 'subject',
  what: `${name} is not drawn`,
  box,
  isInPicture: true,
});

const placeOf = (box: Box): string =>
  `${Math.round(widthOf(box))}×${Math.round(heightOf(box))} at ${Math.round(box.left)},${Math.round(box.top)}`;

function judgeWidth(picture: Box | null, { width, height }: Device): Finding[] {
  const screen = { left: 0, top: 0, right: width, bottom: height };
  const shown = picture && intersection(picture, screen);
  if (shown && hasArea(shown) && widthOf(shown) >= width / 2 - TOLERANCE_PX) return [];
  const what = picture ? placeOf(picture) : 'there is no picture';
  return [{ kind: 'narrow-picture', what, box: picture ?? screen, isInPicture: false }];
}

/** The share of its stage that a picture spans in one direction, unless its labels have their largest size. */
const MIN_SPAN = 0.7;

function judgeExtent({ stage, drawn, fontPx }: Extent, { largestFontPx }: Device): Finding[] {
  const span = Math.max(widthOf(drawn) / widthOf(stage), heightOf(drawn) / heightOf(stage));
  if (span >= MIN_SPAN || fontPx >= largestFontPx - FONT_TOLERANCE_PX) return [];
  return [
    {
      kind: 'small-picture',
      what: `${Math.round(span * 100)} % at ${fontPx.toFixed(1)} px`,
      box: drawn,
      isInPicture: true,
    },
  ];
}

function judgeTrail([first, ...later]: readonly Box[]): Finding[] {
  const box = first && later.find((each) => !isSameBox(first, each));
  if (!box) return [];
  return [
    { kind: 'moving-picture', what: `from ${placeOf(first)} to ${placeOf(box)}`, box, isInPicture: false },
  ];
}

export interface Circumstances {
  /** A card or a list needs no picture. */
  readonly isTextOnly?: boolean;
  /** The picture's box before a step played, and in each frame since. */
  readonly trail?: readonly Box[];
}

export const judge = (
  { texts, needed, picture, subjects, missing, drawings, contents, extents }: Geometry,
  device: Device,
  { isTextOnly, trail = [] }: Circumstances = {},
): Finding[] => [
  ...(isTextOnly ? [] : judgeWidth(picture, device)),
  ...extents.flatMap((extent) => judgeExtent(extent, device)),
  ...judgeTrail(trail),
  ...needed.flatMap(judgeNeeded),
  ...(picture ? subjects.flatMap((subject) => judgeSubject(subject, picture)) : []),
  ...(picture ? missing.map((name) => notDrawn(name, picture)) : []),
  ...drawings.flatMap(judgeOwners).map((fault) => ({ ...fault, isInPicture: true })),
  ...contents.flatMap(judgeContents).map((fault) => ({ ...fault, isInPicture: true })),
  ...judgeTexts(texts, device),
];
