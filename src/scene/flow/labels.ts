// Builds Flow's node shapes with their labels, choosing the fullest wording that fits the lines of a row or a
// sentinel. Pure.
import { overlaps, padBox } from '../diagram/geometry.ts';
import type { Box } from '../diagram/geometry.ts';
import type { LabelPosition } from '../diagram/labels.ts';
import { labelTexts, labelWordings } from '../diagram/labelWordings.ts';
import type { LabelWording } from '../diagram/labelWordings.ts';
import { nodesWithTexts } from '../diagram/nodes.ts';
import type { NodeWithTexts } from '../diagram/nodes.ts';
import type { NodeLabel, NodeShape } from '../diagram/shapes.ts';
import type { StatusContext } from '../diagram/status.ts';
import { labelLineBoxes } from '../diagram/textBounds.ts';
import type { FlowSceneRequest } from './clients.ts';

function labelOf(
  worded: NodeWithTexts,
  place: LabelPosition,
  taken: readonly Box[],
  request: FlowSceneRequest,
): NodeLabel | null {
  const { anchor, x, y, extent, lines: maxLines } = place;
  const placed = (wording: LabelWording): NodeLabel => ({ ...wording, anchor, x, y });
  const fits = (label: NodeLabel): boolean =>
    labelLineBoxes(label, request).every(
      (box) =>
        box.right - box.left <= extent &&
        !taken.some((other) => overlaps(other, { ...padBox(box, -1), right: box.right + 6 })),
    );
  const fitting = labelWordings(worded)
    .filter(({ lines }) => lines.length > 0 && lines.length <= maxLines)
    .map(placed)
    .filter(fits);
  // While there are two masters, their roles matter more than their states.
  const isRival = worded.shape.isPromoted || worded.status.kind === 'stillWrites';
  const hasRole = ({ lines }: NodeLabel): boolean =>
    worded.titles.some((title) => lines[0]?.text.startsWith(title));
  return (isRival ? fitting.find(hasRole) : undefined) ?? fitting[0] ?? null;
}

/** `taken` are the chips and captions that may share a label's room. */
export function labelledNodes(
  request: FlowSceneRequest,
  statusContext: StatusContext,
  taken: readonly Box[],
): NodeShape[] {
  const { input, layout } = request;
  const texts = labelTexts(input.texts, layout.zones);
  // A growing count would contradict the number of keys that a restart has loaded.
  const omitsKeys = layout.disk !== undefined && input.data?.tiles?.hasWorkload;
  return nodesWithTexts({ ...request, input: { ...input, texts } }, statusContext).map((worded) => {
    const { shape } = worded;
    const place = layout.labels.get(shape.name);
    return {
      ...shape,
      label: place ? labelOf(omitsKeys ? { ...worded, keys: null } : worded, place, taken, request) : null,
      ballots: 1,
    };
  });
}
