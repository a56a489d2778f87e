// The picture on a topic's card is drawn in the view in which the playground opens that topic.
import { expect, test } from 'vitest';
import { create } from '../../../engine';
import { drawThumbnail } from '../../../export/thumbnails/draw';
import { presetFor } from '../../../runs/share/presets';
import { topics } from '../../../runs/share/topics';
import type { Scene } from '../../../scene/diagram/shapes';
import { shownView } from '../../store/views';

/** Recognizes a view by its shapes: only Flow has strips of writes, and only Shards has the slot bar. */
function viewOfScene(scene: Scene): string {
  if ('strips' in scene) return 'flow';
  return 'bar' in scene ? 'shards' : 'ring';
}

test.each(topics)('the card of $name shows the view in which it opens', (topic) => {
  const { scenario } = topic;
  const { config, seed } = presetFor(scenario);
  const run = { number: 1, preset: scenario, config: create(config, seed).config, seed, processes: [] };
  expect(viewOfScene(drawThumbnail(topic).scene)).toBe(shownView({ run, opened: null, view: null }));
});
