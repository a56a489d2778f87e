// Places everything that competes for room around the ring, in order of priority: zone titles and tags, the
// signs of cuts, labels, the text at cuts, and a single server's memory and disk. Pure.
import { slotAngle } from '../diagram/geometry';
import { withSpokenChips } from '../diagram/nodes';
import type { StageInput } from '../diagram/stage';
import { wallBoxes } from '../diagram/wallBoxes';
import { hotShape } from './hotKey';
import { ringNodes } from './nodes';
import type { Drawn } from './pill';
import { pinnedSlot } from './pin';
import type { RingScene } from './shapes';
import { storeShapes } from './stores';
import { tagBox, tagShapes } from './tags';
import { wallsOf } from './walls';
import { withoutZoneTexts, zoneShapes, zoneTeller } from './zones';

export function wordShapes(
  input: StageInput,
  { links, client }: Pick<RingScene, 'links'> & { readonly client: string | null },
  drawn: Drawn,
): Pick<RingScene, 'zones' | 'tags' | 'nodes' | 'walls' | 'data' | 'pin' | 'chips' | 'taken'> {
  const zones = zoneShapes(input, drawn);
  const teller = zoneTeller(input, zones, drawn);
  const tags = tagShapes(input, teller !== 'tags', drawn);
  const taken = [...tags.map((tag) => tagBox(tag, drawn)), ...zones.flatMap(({ title }) => title?.box ?? [])];
  const isZoneTold = teller === 'borders' || (teller === 'tags' && tags.length > 0);
  const beside = { client, arrows: links, labels: [], taken };
  const signs = wallBoxes(
    wallsOf(input, beside, drawn).map((wall) => ({ ...wall, words: null })),
    drawn,
  );
  const { nodes, chips } = ringNodes({ ...drawn, input: isZoneTold ? withoutZoneTexts(input) : input }, [
    ...taken,
    ...signs,
  ]);
  const labels = nodes.flatMap(({ label }) => label ?? []);
  const written = [...taken, ...labels.flatMap(({ kept }) => kept ?? [])];
  const stores = input.data?.disk
    ? storeShapes(input, [...written, ...[...drawn.layout.labels.values()].map(({ box }) => box)], drawn)
    : [];
  const slot = input.deployment === 'cluster' ? pinnedSlot(input) : null;
  return {
    zones,
    tags,
    chips,
    pin: slot === null ? null : slotAngle(slot + 0.5),
    data: input.data ? { hot: hotShape(input, drawn), stores } : null,
    nodes: withSpokenChips(nodes, input.key),
    walls: wallsOf(input, { ...beside, labels, taken: written }, drawn),
    taken: [...stores.map(({ box }) => box), ...taken],
  };
}
