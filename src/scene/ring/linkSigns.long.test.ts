// The scissors of a replication link keep away from sentinels, which would otherwise look cut off.
import { expect, test } from 'vitest';
import { distance } from '../diagram/geometry.ts';
import { inputAfter, sceneOn } from '../testdata/afterTranscript.ts';

test.for([360, 760, 1280])('no scissors touch a sentinel at %i px', (width) => {
  const input = inputAfter('sentinel seed=7', 'run until=2s', 'cut n1 | *', 'run for=1s');
  const { links, layout } = sceneOn(input, { width, height: 460 });
  const gaps = [...layout.positions].flatMap(([name, position]) =>
    name.startsWith('s') ? links.map(({ middle }) => distance(middle, position) - position.r) : [],
  );
  expect(gaps).toHaveLength(6);
  expect(Math.min(...gaps)).toBeGreaterThan(20);
});
