// All that competes for the room around the ring, in the order in which it chooses: names of zones and tags, the labels that
// matter most, words at cuts, piles, chips, and the other labels. Pure.
import { grown } from '../diagram/geometry';
import { withSpokenChips } from '../diagram/nodes';
import type { NodeShape } from '../diagram/shapes';
import type { StageInput } from '../diagram/stage';
import { wallBoxes } from '../diagram/wallBoxes';
import { keyShapes } from './chips';
import { dataShapes } from './data';
import { ringNodes } from './nodes';
import type { Drawn } from './pill';
import type { RingScene } from './shapes';
import { tagBox, tagShapes } from './tags';
import { wallsOf, withGapsFor } from './walls';
import { withoutZoneTexts, zoneShapes, zoneTeller } from './zones';

const labelsOf = (nodes: readonly NodeShape[]) => nodes.flatMap(({ label }) => label ?? []);

export function wordShapes(
  input: StageInput,
  { links, client }: Pick<RingScene, 'links' | 'client'>,
  drawn: Drawn,
): Pick<RingScene, 'zones' | 'tags' | 'nodes' | 'walls' | 'data' | 'pin' | 'chips' | 'taken'> {
  const zones = zoneShapes(input, drawn);
  const teller = zoneTeller(input, zones, drawn);
  const tags = tagShapes(input, teller !== 'tags', drawn);
  const taken = [...tags.map((tag) => tagBox(tag, drawn)), ...zones.flatMap(({ title }) => title?.box ?? [])];
  const isZoneTold = teller === 'frames' || (teller === 'tags' && tags.length > 0);
  const labelling = ringNodes({ ...drawn, input: isZoneTold ? withoutZoneTexts(input) : input }, taken);
  const { early } = labelling;
  const walls = wallsOf(
    input,
    { client: client?.name ?? null, arrows: links, labels: labelsOf(early), taken },
    drawn,
  );
  const data = dataShapes(input, { nodes: early, walls, taken }, drawn);
  const key = keyShapes(input, { nodes: early, walls, taken, links, data }, drawn);
  const [piles = [], stores = [], chips = []] = [data?.piles, data?.stores, key.chips].map((all) =>
    all?.map(({ box }) => box),
  );
  const nodes = labelling.around([
    ...[...piles, ...stores].map((box) => grown(box, 2)),
    ...chips,
    ...wallBoxes(walls, drawn),
  ]);
  return {
    ...key,
    zones,
    tags,
    data,
    nodes: withSpokenChips(nodes, input.key),
    walls: withGapsFor(piles, walls, labelsOf(nodes), drawn),
    taken: [...stores, ...piles, ...taken],
  };
}
