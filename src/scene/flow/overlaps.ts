// Removes the notes of Flow that would overlap other text, and lists the boxes that its shapes occupy. Pure.
import { labelLineBoxes, pillBox, textBox } from '../diagram/textBounds';
import { boxAround, overlaps } from '../diagram/geometry';
import type { Box } from '../diagram/geometry';
import type { Typography } from '../diagram/fontSizes';
import type { FlowScene } from './shapes';

const nodeAndChipBoxes = ({ nodes, chips }: FlowScene, letters: Typography): Box[] => [
  ...nodes.flatMap((node) => [boxAround(node), ...(node.label ? labelLineBoxes(node.label, letters) : [])]),
  ...chips.map(({ box }) => box),
];

/**
 * Returns the boxes of Flow's client cards, notes and tiles with text. Node labels and value chips are not
 * included.
 */
export const flowOccupiedBoxes = (scene: FlowScene, letters: Typography): Box[] => [
  ...scene.clients.map(({ box }) => box),
  ...scene.texts.map((text) => textBox(text, letters)),
  ...scene.strips.flatMap(({ tiles }) =>
    tiles
      .filter(({ text }) => text)
      .map(({ x, y, width, height }) => ({ left: x, top: y, right: x + width, bottom: y + height })),
  ),
];

/**
 * Returns the scene without the notes that overlap something or leave the stage. Nodes, labels, values and
 * replies have priority, and then the notes in their order.
 */
export function withoutOverlappingNotes(letters: Typography, scene: FlowScene): FlowScene {
  const taken = [...nodeAndChipBoxes(scene, letters), ...scene.pills.map(pillBox)];
  const texts = scene.texts.filter((text) => {
    const box = textBox(text, letters);
    const isFree =
      box.left >= 0 && box.right <= scene.layout.width && !taken.some((other) => overlaps(box, other));
    if (isFree) taken.push(box);
    return isFree;
  });
  return { ...scene, texts };
}
