// Places everything that competes for room around the ring, in order of priority: zone titles and tags, the
// signs of cuts, labels, the text at cuts, and a single server's memory and disk. Pure.
import { slotAngle } from '../diagram/geometry';
import { withSpokenChips } from '../diagram/nodes';
import type { StageInput } from '../diagram/input';
import { cutBounds } from '../diagram/cutBounds';
import { hotKeyShape } from './hotKey';
import { ringNodes } from './nodes';
import type { RingContext } from './replyPill';
import { pinnedSlot } from './pin';
import type { RingScene } from './shapes';
import { storageBarShapes } from './storageBars';
import { tagBox, tagShapes } from './tags';
import { ringWallShapes } from './walls';
import { withoutZoneTexts, ringZoneShapes, chooseZoneDisplay } from './zones';

export function annotationShapes(
  input: StageInput,
  { links, client }: Pick<RingScene, 'links'> & { readonly client: string | null },
  context: RingContext,
): Pick<RingScene, 'zones' | 'tags' | 'nodes' | 'walls' | 'data' | 'pin' | 'chips' | 'taken'> {
  const zones = ringZoneShapes(input, context);
  const zonesShownBy = chooseZoneDisplay(input, zones, context);
  const tags = tagShapes(input, zonesShownBy !== 'tags', context);
  const taken = [
    ...tags.map((tag) => tagBox(tag, context)),
    ...zones.flatMap(({ title }) => title?.box ?? []),
  ];
  const isZoneShownElsewhere = zonesShownBy === 'borders' || (zonesShownBy === 'tags' && tags.length > 0);
  const surroundings = { client, arrows: links, labels: [], taken };
  const signs = cutBounds(
    ringWallShapes(input, surroundings, context).map((wall) => ({ ...wall, words: null })),
    context,
  );
  const { nodes, chips } = ringNodes(
    { ...context, input: isZoneShownElsewhere ? withoutZoneTexts(input) : input },
    [...taken, ...signs],
  );
  const labels = nodes.flatMap(({ label }) => label ?? []);
  const takenWithLabels = [...taken, ...labels.flatMap(({ kept }) => kept ?? [])];
  const stores = input.data?.disk
    ? storageBarShapes(
        input,
        [...takenWithLabels, ...[...context.layout.labels.values()].map(({ box }) => box)],
        context,
      )
    : [];
  const slot = input.deployment === 'cluster' ? pinnedSlot(input) : null;
  return {
    zones,
    tags,
    chips,
    pin: slot === null ? null : slotAngle(slot + 0.5),
    data: input.data ? { hot: hotKeyShape(input, context), stores } : null,
    nodes: withSpokenChips(nodes, input.key),
    walls: ringWallShapes(input, { ...surroundings, labels, taken: takenWithLabels }, context),
    taken: [...stores.map(({ box }) => box), ...taken],
  };
}
