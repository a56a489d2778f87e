// Each arrow that Flow draws has words on its line, also on half of a phone's stage.
import { expect, test } from 'vitest';
import { catalogue as en } from '../../i18n/en/index.ts';
import { catalogue as ko } from '../../i18n/ko/index.ts';
import { arrowMessagesIn } from '../diagram/arrowMessages.ts';
import { estimateTextWidth } from '../diagram/fontSizes.ts';
import { padBox, touchesCircle } from '../diagram/geometry.ts';
import { crossesBox, pointAt } from '../diagram/paths.ts';
import type { ArrowShape } from '../signs/messageArrows.ts';
import { createStageState, updateStageState } from '../stage/stageState.ts';
import { inputAfter } from '../testdata/afterTranscript.ts';
import { flow } from './index.ts';

const isOn = ({ path }: ArrowShape, { words }: ArrowShape): boolean =>
  words !== null &&
  Array.from({ length: 101 }, (_, step) => pointAt(path, step / 100)).some((point) =>
    touchesCircle(padBox(words.box, -1), { ...point, r: 0.1 }),
  );

test.for([en, ko])('each vote that is drawn has words on it: $language', ({ slotless }) => {
  const input = inputAfter(
    'sentinel replicas=2 rate=100 down-after-milliseconds=1000 seed=2',
    'run until=2s',
    'cut n1 w1 | n2 n3 s1 s2 s3',
    'run until=+elected-leader',
  );
  const votes = [180, 200, 290].flatMap((height) => {
    const staging = createStageState({ width: 195, height }, estimateTextWidth, flow);
    updateStageState(staging, { ...input, texts: slotless.stage }, 1);
    const drawn = staging.arrows.filter(({ isLeftOut }) => !isLeftOut);
    const wordless = drawn.filter((arrow) => !drawn.some((other) => isOn(arrow, other)));
    expect(
      wordless.map(({ from }) => from),
      `${height} px`,
    ).toEqual([]);
    return drawn;
  });
  expect(votes).not.toEqual([]);
});

test.for([
  { killed: ['n1'], hasVotes: true },
  { killed: ['n1', 'n2'], hasVotes: false },
])('the votes for a leader stay only if it has a replica to promote: $killed', ({ killed, hasVotes }) => {
  const input = inputAfter(
    'sentinel replicas=1 down-after-milliseconds=1000 seed=2',
    'run until=2s',
    ...killed.map((name) => `kill ${name}`),
    'run until=+elected-leader',
  );
  expect(input.nodes.flatMap(({ sent = [] }) => sent).map(({ kind }) => kind)).toContain('vote');
  expect(arrowMessagesIn(input, []).some(({ kind }) => kind === 'vote')).toBe(hasVotes);
});

test('no replication arrow runs through the words of a message', () => {
  const lines = ['cluster masters=3 replicas=1 rate=100 seed=7', 'run until=4s', 'cut n1 | n2 n3 n4 n5 n6'];
  const input = { ...inputAfter(...lines, 'run until=12s'), texts: en.stage };
  for (let height = 180; height <= 400; height += 10) {
    const staging = createStageState({ width: 195, height }, estimateTextWidth, flow);
    const { links } = updateStageState(staging, input, 1).scene;
    const labels = staging.arrows.flatMap(({ words }) => words ?? []);
    const crossed = labels.filter(({ box }) => links.some(({ path }) => crossesBox(path, padBox(box, -2))));
    expect(crossed, `${height} px`).toEqual([]);
    expect(links).not.toEqual([]);
  }
});
