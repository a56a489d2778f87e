// Builds the detail lines of a node's label in the ring, below its role and state: a rival candidate's rank
// or epoch, failing requests, writes that are at risk or lost, the person's own keys, and the value of the
// followed key. Pure.
import { writePilesIn } from '../diagram/dataTexts';
import type { WritePile } from '../diagram/dataTexts';
import type { NodeWithTexts } from '../diagram/nodes';
import type { LabelLine, Tone } from '../diagram/shapes';
import type { StageInput } from '../diagram/input';
import { ownKeyLines } from './ownKeys';
import type { RingLabelWording } from './wordings';
import { mastersRefusingRequests } from '../diagram/requests';

export type LabelDetails = Pick<RingLabelWording, 'lines' | 'chip'>;

/**
 * The largest number of counts of unreplicated, endangered or lost writes in all labels together. More would
 * hide a crowded picture; the accessible descriptions list them all.
 */
const MAX_LABEL_PILES = 6;
const MAX_VALUE_CHIPS = 12;
const MAX_LABEL_LINES = 4;
const DETAIL_LENGTHS = 4;

const tones: Readonly<Record<WritePile['kind'], Tone>> = {
  unreplicated: 'quiet',
  atRisk: 'suspected',
  lost: 'failed',
};

const nthOrLast = <T>(all: readonly T[], index: number): T | undefined => all[index] ?? all.at(-1);

/**
 * Returns a function that gives a node's label details in several lengths, longest first. The list is empty
 * if the node has no details.
 */
export function labelDetailsIn(input: StageInput): (node: NodeWithTexts) => LabelDetails[] {
  const { data, key, texts } = input;
  const refusing = mastersRefusingRequests(input);
  const piles = data ? writePilesIn(data, texts).slice(0, MAX_LABEL_PILES) : [];
  const chips = (key?.chips ?? [])
    .toSorted(
      (a, b) => Number(b.node === key?.master || b.differs) - Number(a.node === key?.master || a.differs),
    )
    .slice(0, MAX_VALUE_CHIPS);
  return ({ shape: { name, failing, look }, status, rivalry }) => {
    const nodePiles = piles.filter((pile) => pile.name === name);
    const chip = chips.find(({ node }) => node === name);
    const cause = 'blocker' in status ? status.blocker?.cause : undefined;
    const counted = failing > 0 && cause ? texts.failing(failing) : [];
    const failures = look === 'master' && refusing.has(name) ? texts.refusing : counted;
    const keyLines = key ? ownKeyLines(name, key, texts) : [];
    if (nodePiles.length + failures.length + keyLines.length === 0 && !chip && !rivalry) return [];
    return Array.from({ length: DETAIL_LENGTHS }, (_, length) => ({
      lines: [
        ...(rivalry ? [{ text: rivalry, tone: 'ink' } as const] : []),
        ...failures.slice(length, length + 1).map((text): LabelLine => ({ text, tone: 'failed' })),
        ...nodePiles.flatMap(({ kind, wordings }) =>
          (nthOrLast(wordings, length) ?? []).map((text): LabelLine => ({
            text,
            tone: tones[kind],
            pile: kind,
          })),
        ),
        ...(length < DETAIL_LENGTHS - 1 ? [nthOrLast(keyLines, length) ?? []].flat() : []),
      ],
      chip: chip && nthOrLast(chip.wordings, length),
    }));
  };
}

const countKeyNames = (lines: readonly LabelLine[]): number =>
  lines.flatMap(({ keys = [] }) => keys).filter(({ key }) => key !== null).length;

/**
 * Combines each wording of a label with each length of its details. The last entry, a last resort, is the
 * shortest wording without details.
 */
export function withDetails(
  wordings: readonly RingLabelWording[],
  details: readonly LabelDetails[],
): readonly RingLabelWording[] {
  if (details.length === 0) return wordings;
  const combined = wordings
    .filter(({ isWrapped }) => !isWrapped)
    .flatMap((wording) =>
      details.map(({ lines, chip }) => ({
        ...wording,
        ...(countKeyNames(lines) < countKeyNames(details[0]?.lines ?? []) && { isTight: true }),
        chip,
        lines: [...wording.lines, ...lines],
      })),
    );
  const maxLines = Math.max(
    MAX_LABEL_LINES - (details[0]?.chip ? 1 : 0),
    Math.min(...combined.map(({ lines }) => lines.length)),
  );
  return [
    ...combined
      .filter(({ lines }) => lines.length <= maxLines)
      .toSorted((a, b) => countKeyNames(b.lines) - countKeyNames(a.lines)),
    ...wordings.slice(-1).map((wording) => ({ ...wording, isTight: true, isLastResort: true })),
  ];
}
