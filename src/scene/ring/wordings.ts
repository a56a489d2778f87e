// Lists the possible wordings of a node's label in the ring, fullest first. The last thing to be dropped is a
// master's role, or what is wrong with any other node.
// Boundary: pure; placer.ts takes the first wording that has room.
import { isLabName } from '../../engine/names';
import { withKeyCount } from '../diagram/keyCounts';
import { isLong, shownName } from '../diagram/marks';
import type { Worded } from '../diagram/nodes';
import type { Line, NodeLabel, Tone } from '../diagram/shapes';
import { isUsual, toneOf } from '../diagram/status';

export interface Wording extends Pick<NodeLabel, 'lines' | 'isWrapped'> {
  /** Whether something is left out or wrapped. Other places are tried before such a wording is used. */
  readonly isTight?: boolean;
  readonly isLastResort?: boolean;
  /** The value of the followed key, below the lines. */
  readonly chip?: string | undefined;
}

interface Emphasis {
  /** Whether the headline is about this node. If so, even the shortest wording says more than its name. */
  readonly isSubject: boolean;
  /** Whether to keep the label short, because others need the room. */
  readonly isBrief: boolean;
  /** The text of the node's answer in the current vote, or null. */
  readonly vote: string | null;
}

/**
 * Splits a text into two lines of about the same length. Returns an empty list if it has no place to break.
 */
function halves(text: string): string[] {
  const breaks = [...text.matchAll(text.includes(' · ') ? / · /g : text.includes(' ') ? / /g : /(?<=–)/g)];
  const offMiddle = ({ index }: { index: number }): number => Math.abs(2 * index - text.length);
  const [at] = breaks.toSorted((a, b) => offMiddle(a) - offMiddle(b));
  return at ? [text.slice(0, at.index), text.slice(at.index + at[0].length)] : [];
}

const toned = (tone: Tone, ...texts: readonly string[]): Line[] => texts.map((text) => ({ text, tone }));

/** Returns grey lines. They are marked as asides, because a first line would otherwise be bold. */
const quiet = (...texts: readonly string[]): Line[] =>
  texts.map((text) => ({ text, tone: 'quiet', aside: text }));

type Choices = readonly (readonly Line[])[];

const each = (tone: Tone, texts: readonly string[]): Choices => texts.map((text) => toned(tone, text));

const wrapped = (tone: Tone, texts: readonly string[]): Choices =>
  texts.map((text) => toned(tone, ...halves(text))).filter(({ length }) => length > 0);

/** Returns every combination of an upper and a lower choice of lines. The upper one gets shorter first. */
const stacked = (upper: Choices, lower: Choices): Choices =>
  lower.flatMap((below) => upper.map((above) => [...above, ...below]));

const whole = (...all: Choices[]): Wording[] => all.flat().map((lines) => ({ lines }));
const tight = (...all: Choices[]): Wording[] => all.flat().map((lines) => ({ lines, isTight: true }));

/**
 * Whether the label must contain the node's name. Headlines name servers, so a name that is not inside its
 * node is part of every wording.
 */
const needsName = ({ shape }: Worded): boolean => shape.caption !== shape.name;

/** Whether a node is named by a port, as in the lab, and that name is not shown inside it. */
export const isBarePort = (node: Worded): boolean => needsName(node) && isLabName(node.shape.name);

/** Returns the choices for a label's first line, with the key count (`counted`) and without it (`plain`). */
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

/**
 * Returns the wordings for a healthy master with slots. `range` is the slot numbers of its first state text,
 * without the word before them.
 */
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
