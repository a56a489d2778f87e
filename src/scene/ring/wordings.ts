// Lists the possible wordings of a node's label in the ring, fullest first. The last thing to be dropped is a
// master's role, or what is wrong with any other node.
// Boundary: pure; labelPlacement.ts takes the first wording that has room.
import { isLabName } from '../../engine/names';
import { withKeyCount } from '../diagram/keyCounts';
import { isLongName, displayName } from '../diagram/abbreviations';
import type { NodeWithTexts } from '../diagram/nodes';
import type { LabelLine, NodeLabel, Tone } from '../diagram/shapes';
import { isUsualStatus, statusToneOf } from '../diagram/status';

export interface RingLabelWording extends Pick<NodeLabel, 'lines' | 'isWrapped'> {
  /** Whether something is left out or wrapped. Other places are tried before such a wording is used. */
  readonly isTight?: boolean;
  readonly isLastResort?: boolean;
  /** The value of the followed key, below the lines. */
  readonly chip?: string | undefined;
}

interface LabelEmphasis {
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
function splitInHalves(text: string): string[] {
  const breaks = [...text.matchAll(text.includes(' · ') ? / · /g : text.includes(' ') ? / /g : /(?<=–)/g)];
  const offMiddle = ({ index }: { index: number }): number => Math.abs(2 * index - text.length);
  const [at] = breaks.toSorted((a, b) => offMiddle(a) - offMiddle(b));
  return at ? [text.slice(0, at.index), text.slice(at.index + at[0].length)] : [];
}

const linesInTone = (tone: Tone, ...texts: readonly string[]): LabelLine[] =>
  texts.map((text) => ({ text, tone }));

/** Returns grey lines. They are marked as asides, because a first line would otherwise be bold. */
const quietLines = (...texts: readonly string[]): LabelLine[] =>
  texts.map((text) => ({ text, tone: 'quiet', aside: text }));

type LineChoices = readonly (readonly LabelLine[])[];

const oneLineChoices = (tone: Tone, texts: readonly string[]): LineChoices =>
  texts.map((text) => linesInTone(tone, text));

const twoLineChoices = (tone: Tone, texts: readonly string[]): LineChoices =>
  texts.map((text) => linesInTone(tone, ...splitInHalves(text))).filter(({ length }) => length > 0);

/** Returns every combination of an upper and a lower choice of lines. The upper one gets shorter first. */
const stackChoices = (upper: LineChoices, lower: LineChoices): LineChoices =>
  lower.flatMap((below) => upper.map((above) => [...above, ...below]));

const completeWordings = (...all: LineChoices[]): RingLabelWording[] =>
  all.flat().map((lines) => ({ lines }));
const tightWordings = (...all: LineChoices[]): RingLabelWording[] =>
  all.flat().map((lines) => ({ lines, isTight: true }));

/**
 * Whether the label must contain the node's name. Headlines name servers, so a name that is not inside its
 * node is part of every wording.
 */
const needsName = ({ shape }: NodeWithTexts): boolean => shape.caption !== shape.name;

/** Whether a node is named by a port, as in the lab, and that name is not shown inside it. */
export const isBarePort = (node: NodeWithTexts): boolean => needsName(node) && isLabName(node.shape.name);

/** Returns the choices for a label's first line, with the key count (`counted`) and without it (`plain`). */
function firstLineChoices({ titles, keys }: NodeWithTexts): { counted: LineChoices; plain: LineChoices } {
  return {
    counted: withKeyCount(titles, keys).map((line) => [line]),
    plain: oneLineChoices('ink', titles),
  };
}

function troubleWordings(node: NodeWithTexts, { isSubject }: LabelEmphasis): RingLabelWording[] {
  const { shape, status, roles, states, isToldByRole } = node;
  const { counted, plain } = firstLineChoices(node);
  const tone = statusToneOf(status);
  const name = displayName(shape.name);
  const heads = isToldByRole && !isLongName(name) ? plain.filter(([line]) => line?.text !== name) : plain;
  const core = isToldByRole || (shape.look === 'master' && !needsName(node)) ? roles.slice(-1) : states;
  const full = [
    ...completeWordings(stackChoices([...counted, ...heads], oneLineChoices(tone, states))),
    ...tightWordings(stackChoices(heads.slice(-1), twoLineChoices(tone, states))),
  ];
  if (needsName(node))
    return [
      ...full,
      ...tightWordings(
        stackChoices(plain.slice(-1), oneLineChoices(tone, core)),
        oneLineChoices(tone, isSubject ? [] : [name]),
      ),
    ];
  return [
    ...full,
    ...tightWordings(oneLineChoices(tone, core)),
    ...tightWordings(twoLineChoices(tone, core.slice(-1))).map((wording) => ({
      ...wording,
      isWrapped: true,
    })),
  ];
}

/**
 * Returns the wordings for a healthy master with slots. `range` is the slot numbers of its first state text,
 * without the word before them.
 */
function slotOwnerWordings(
  node: NodeWithTexts,
  range: string,
  { isSubject, isBrief }: LabelEmphasis,
): RingLabelWording[] {
  const { shape, states, keys } = node;
  const { counted, plain } = firstLineChoices(node);
  const texts = [...states.slice(0, 1), range];
  const isScattered = shape.slots.includes(' ');
  const slots = oneLineChoices('quiet', isScattered ? [...texts, ...states.slice(1)] : texts);
  const count = oneLineChoices('quiet', keys && !isBrief ? [keys.text] : []);
  return [
    ...completeWordings(
      stackChoices(isBrief ? [] : counted, slots.slice(0, 1)),
      stackChoices(stackChoices(plain, slots), count),
    ),
    ...(count.length > 0 ? tightWordings : completeWordings)(stackChoices(plain, slots)),
    ...tightWordings(
      isBrief ? [] : stackChoices(plain, twoLineChoices('quiet', [range])),
      plain,
      isSubject ? twoLineChoices('ink', node.titles) : [],
    ),
  ];
}

function healthyWordings(node: NodeWithTexts, { isSubject, isBrief }: LabelEmphasis): RingLabelWording[] {
  const { shape, titles, roles, states, keys } = node;
  const { counted, plain } = firstLineChoices(node);
  if (isBrief && !needsName(node))
    return tightWordings((node.namesMaster ? titles : titles.slice(-1)).map((title) => quietLines(title)));
  const below = oneLineChoices('quiet', isLongName(shape.name) ? roles : states);
  const count = oneLineChoices('quiet', keys ? [keys.text] : []);
  return [
    ...completeWordings(
      stackChoices(counted, below),
      stackChoices(stackChoices(plain, below), count),
      stackChoices(plain, below),
    ),
    ...(below.length > 0 ? tightWordings : completeWordings)(counted, stackChoices(plain, count), plain),
    ...tightWordings(isSubject ? twoLineChoices('ink', titles) : []).map((wording) => ({
      ...wording,
      isWrapped: true,
    })),
  ];
}

export function ringLabelWordings(node: NodeWithTexts, emphasis: LabelEmphasis): RingLabelWording[] {
  const { shape, status, states } = node;
  if (emphasis.vote !== null) {
    const yes = oneLineChoices('agreed', [emphasis.vote]);
    return [
      ...completeWordings(stackChoices(yes, oneLineChoices('quiet', states.slice(0, 1)))),
      ...tightWordings(yes),
    ];
  }
  if (!isUsualStatus(status) && states.length > 0) return troubleWordings(node, emphasis);
  const range = shape.slots === '' || isLongName(shape.name) ? undefined : /\d.*/.exec(states[0] ?? '')?.[0];
  return range ? slotOwnerWordings(node, range, emphasis) : healthyWordings(node, emphasis);
}
