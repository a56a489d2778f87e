// All that the label of a node in the ring could say, the fullest wording first. The last part to go is a master's role, or
// what is wrong with another node. Boundary: pure; placer.ts takes the first wording that has room.
import { isLabName } from '../../engine/names';
import { withKeyCount } from '../diagram/keyCounts';
import { isLong, shownName } from '../diagram/marks';
import type { Worded } from '../diagram/nodes';
import type { Line, NodeLabel, Tone } from '../diagram/shapes';
import { isUsual, toneOf } from '../diagram/status';

export interface Wording extends Pick<NodeLabel, 'lines' | 'isWrapped'> {
  /** A part is left out or wrapped, so another place is tried first. */
  readonly isTight?: boolean;
  readonly isLastResort?: boolean;
  /** The value of the followed key, below the lines. */
  readonly chip?: string | undefined;
}

interface Emphasis {
  /** The headline is about it, so even the shortest wording says more than its name. */
  readonly isSubject: boolean;
  /** Others need the room. */
  readonly isBrief: boolean;
  /** What it has answered in the vote that is going on. */
  readonly vote: string | null;
}

/** Two lines of about the same length, or none. */
function halves(text: string): string[] {
  const breaks = [...text.matchAll(text.includes(' · ') ? / · /g : text.includes(' ') ? / /g : /(?<=–)/g)];
  const offMiddle = ({ index }: { index: number }): number => Math.abs(2 * index - text.length);
  const [at] = breaks.toSorted((a, b) => offMiddle(a) - offMiddle(b));
  return at ? [text.slice(0, at.index), text.slice(at.index + at[0].length)] : [];
}

const toned = (tone: Tone, ...texts: readonly string[]): Line[] => texts.map((text) => ({ text, tone }));

/** A first line would be bold. */
const quiet = (...texts: readonly string[]): Line[] =>
  texts.map((text) => ({ text, tone: 'quiet', aside: text }));

type Choices = readonly (readonly Line[])[];

const each = (tone: Tone, texts: readonly string[]): Choices => texts.map((text) => toned(tone, text));

const wrapped = (tone: Tone, texts: readonly string[]): Choices =>
  texts.map((text) => toned(tone, ...halves(text))).filter(({ length }) => length > 0);

/** The upper part gets shorter first. */
const stacked = (upper: Choices, lower: Choices): Choices =>
  lower.flatMap((below) => upper.map((above) => [...above, ...below]));

const whole = (...all: Choices[]): Wording[] => all.flat().map((lines) => ({ lines }));
const tight = (...all: Choices[]): Wording[] => all.flat().map((lines) => ({ lines, isTight: true }));

/** Headlines name servers, so a name that is not inside its node is part of each wording. */
const needsName = ({ shape }: Worded): boolean => shape.caption !== shape.name;

export const isBarePort = (node: Worded): boolean => needsName(node) && isLabName(node.shape.name);

/** The first line, with the number of keys beside it and without. */
function headsOf({ titles, keys }: Worded): { counted: Choices; plain: Choices } {
  return {
    counted: withKeyCount(titles, keys).map((line) => [line]),
    plain: each('ink', titles),
  };
}

function inTrouble(node: Worded, { isSubject }: Emphasis): Wording[] {
  const { shape, status, roles, states, isToldByRole } = node;
  const { counted, plain } = headsOf(node);
  const tone = toneOf(status);
  const name = shownName(shape.name);
  const heads = isToldByRole && !isLong(name) ? plain.filter(([line]) => line?.text !== name) : plain;
  const core = isToldByRole || (shape.look === 'master' && !needsName(node)) ? roles.slice(-1) : states;
  const full = [
    ...whole(stacked([...counted, ...heads], each(tone, states))),
    ...tight(stacked(heads.slice(-1), wrapped(tone, states))),
  ];
  if (needsName(node))
    return [
      ...full,
      ...tight(stacked(plain.slice(-1), each(tone, core)), each(tone, isSubject ? [] : [name])),
    ];
  return [
    ...full,
    ...tight(each(tone, core)),
    ...tight(wrapped(tone, core.slice(-1))).map((wording) => ({ ...wording, isWrapped: true })),
  ];
}

/** `range` is the figures of its first state, without the word before them. */
function withSlots(node: Worded, range: string, { isSubject, isBrief }: Emphasis): Wording[] {
  const { shape, states, keys } = node;
  const { counted, plain } = headsOf(node);
  const texts = [...states.slice(0, 1), range];
  const isScattered = shape.slots.includes(' ');
  const slots = each('quiet', isScattered ? [...texts, ...states.slice(1)] : texts);
  const count = each('quiet', keys && !isBrief ? [keys.text] : []);
  return [
    ...whole(stacked(isBrief ? [] : counted, slots.slice(0, 1)), stacked(stacked(plain, slots), count)),
    ...(count.length > 0 ? tight : whole)(stacked(plain, slots)),
    ...tight(
      isBrief ? [] : stacked(plain, wrapped('quiet', [range])),
      plain,
      isSubject ? wrapped('ink', node.titles) : [],
    ),
  ];
}

function whileWell(node: Worded, { isSubject, isBrief }: Emphasis): Wording[] {
  const { shape, titles, roles, states, keys } = node;
  const { counted, plain } = headsOf(node);
  if (isBrief && !needsName(node)) return tight([quiet(...titles.slice(-1))]);
  const below = each('quiet', isLong(shape.name) ? roles : states);
  const count = each('quiet', keys ? [keys.text] : []);
  return [
    ...whole(stacked(counted, below), stacked(stacked(plain, below), count), stacked(plain, below)),
    ...(below.length > 0 ? tight : whole)(counted, stacked(plain, count), plain),
    ...tight(isSubject ? wrapped('ink', titles) : []).map((wording) => ({ ...wording, isWrapped: true })),
  ];
}

export function wordingsOf(node: Worded, emphasis: Emphasis): Wording[] {
  const { shape, status, states } = node;
  if (emphasis.vote !== null) {
    const yes = each('agreed', [emphasis.vote]);
    return [...whole(stacked(yes, each('quiet', states.slice(0, 1)))), ...tight(yes)];
  }
  if (!isUsual(status) && states.length > 0) return inTrouble(node, emphasis);
  const range = shape.slots === '' || isLong(shape.name) ? undefined : /\d.*/.exec(states[0] ?? '')?.[0];
  return range ? withSlots(node, range, emphasis) : whileWell(node, emphasis);
}
