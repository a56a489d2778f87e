// The picture of a step and the live figure in its place are the same moment of the same run.
import { expect, test } from 'vitest';
import { create } from '../../engine/index.ts';
import { parseLesson } from '../format/parse.ts';
import { stepViewOf } from '../stepView.ts';
import { isMistake } from '../../runs/transcript/index.ts';
import { takeOpeningSnapshot, takeStepSnapshots } from './stepSnapshots.ts';

const text = `# A master dies (1 minute)

\`\`\`world
cluster masters=3 replicas=1 rate=100 seed=7 cluster-node-timeout=1000
run until=2s
\`\`\`

Nothing happens yet.

---

\`\`\`do
kill n1
at 2500ms freeze n2
run for=1s
\`\`\`

---

\`\`\`do
thaw n2
run until=promoted within=60s
\`\`\``;

const lesson = parseLesson(text);
const moments = isMistake(lesson) ? [] : lesson.parts.flatMap(takeStepSnapshots);

test('each step has the instants at which it begins and ends, and what people did until then', () => {
  expect(moments.map(({ from, triple: { end, timeline } }) => [from, end, timeline.length])).toEqual([
    [2_000_000, 2_000_000, 0],
    [2_000_000, 3_000_000, 2],
    [3_000_000, expect.any(Number), 3],
  ]);
  expect(moments.at(-1)?.facts.nodes.find(({ name }) => name === 'n4')?.role).toBe('master');
});

test('the opening is the world before the event of the first step', () => {
  const parts = isMistake(lesson) ? [] : lesson.parts;
  const openings = parts.map((part) => takeOpeningSnapshot({ ...part, steps: part.steps.slice(1) }));
  expect(openings.map(({ at, triple }) => [at, triple.timeline])).toEqual([[2_000_000, []]]);
});

test('the same run, played again, comes to the same moment', () => {
  for (const { facts, triple } of moments) {
    const simulation = create(triple.config, triple.seed);
    for (const { at, action } of triple.timeline) {
      simulation.runUntil(at);
      simulation.act(action);
    }
    simulation.runUntil(triple.end);
    expect(simulation.survey().nodes).toEqual(facts.nodes);
  }
});

test('the latest request is in the middle of the picture', () => {
  const [first] = moments;
  expect(first?.exchanges[0]?.hops.at(-1)?.askedAt).toBeGreaterThan(1_900_000);
});

test('a lab keeps the view with which it opens, when its servers make it a cluster', () => {
  const lab = parseLesson(
    '# A lab (1 minute)\n\n```world\nlab\n$ redis-server --cluster-enabled yes --daemonize yes\nrun for=1s\n```\n\nLook.',
  );
  const [snapshot] = isMistake(lab) ? [] : lab.parts.flatMap(takeStepSnapshots);
  expect(snapshot?.facts.run.config.deployment).toBe('cluster');
  expect([snapshot?.view, stepViewOf({}, snapshot?.triple.config)]).toEqual(['ring', 'ring']);
});
