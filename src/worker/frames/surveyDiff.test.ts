import { expect, test } from 'vitest';
import { create } from '../../engine/index.ts';
import type { Instant } from '../../engine/record.ts';
import { diffSurvey, createSentSurvey } from './surveyDiff.ts';

const world = () => create({ masters: 3, replicas: 1, rate: 100, 'cluster-node-timeout': 1000 }, 1);

test('at first everything is news, and nothing of the same survey a second time', () => {
  const sent = createSentSurvey();
  const survey = world().survey();
  const { nodes, ring, outlook, cuts } = survey;
  expect(diffSurvey(sent, survey)).toEqual({ nodes, ring, outlook, cuts });
  expect(diffSurvey(sent, survey)).toEqual({ nodes: [], ring: null, outlook: null, cuts: null });
});

test('a survey that finds all as it was is no news after the first keys, though offsets and keys move all the time', () => {
  const sent = createSentSurvey();
  const simulation = world();
  diffSurvey(sent, simulation.survey());
  simulation.runUntil(500_000 as Instant);
  expect(diffSurvey(sent, simulation.survey()).nodes.map(({ name }) => name)).toEqual(['n1', 'n2', 'n3']);
  simulation.runUntil(900_000 as Instant);
  const later = simulation.survey();
  expect(later.nodes.some(({ offset }) => offset > 14)).toBe(true);
  expect(diffSurvey(sent, later)).toEqual({ nodes: [], ring: null, outlook: null, cuts: null });
});

test('a failing node is news, and so are its countdown, its suspicions, the ring and the outlook', () => {
  const sent = createSentSurvey();
  const simulation = world();
  diffSurvey(sent, simulation.survey());
  simulation.act({ type: 'kill', id: 'n1' });
  const killed = diffSurvey(sent, simulation.survey());
  expect(killed.nodes.map(({ name, process }) => `${name} ${process}`)).toEqual(['n1 dead', 'n4 up']);
  expect(killed.ring?.[0]).toMatchObject({ owner: 'n1', served: false });
  expect(killed.outlook?.[0]).toMatchObject({ master: 'n1', state: 'unnoticed' });
  const doubts: string[] = [];
  for (let ms = 1000; ms <= 2000; ms += 20) {
    simulation.runUntil((ms * 1000) as Instant);
    const n1 = diffSurvey(sent, simulation.survey()).nodes.find(({ name }) => name === 'n1');
    if (n1) doubts.push(`${n1.suspectedBy.length} ${n1.state}`);
  }
  // The last change is the forecast's, once the election has a time.
  expect(doubts).toEqual([
    '0 dead',
    '1 suspected',
    '2 suspected',
    '4 suspected',
    '5 suspected',
    '5 failed',
    '5 failed',
  ]);
});

test('a sentinel is news when it holds a server down, and so is that server', () => {
  const sent = createSentSurvey();
  const simulation = create({ deployment: 'sentinel', 'down-after-milliseconds': 1000 }, 1);
  expect(diffSurvey(sent, simulation.survey()).nodes.map(({ name }) => name)).toContain('s1');
  simulation.act({ type: 'kill', id: 'n2' });
  diffSurvey(sent, simulation.survey());
  simulation.runUntil(3_000_000 as Instant);
  const { nodes } = diffSurvey(sent, simulation.survey());
  expect(nodes.map(({ name, state }) => `${name} ${state}`)).toEqual([
    'n2 suspected',
    's1 up',
    's2 up',
    's3 up',
  ]);
});

test('a node that gains an optional field is news', () => {
  const sent = createSentSurvey();
  const simulation = create({ version: 'redis-8.8' }, 1);
  diffSurvey(sent, simulation.survey());
  simulation.act({ type: 'command', id: 'n2', argv: ['CLUSTER', 'MIGRATION', 'IMPORT', '0', '9'] });
  while (!simulation.survey().nodes.some(({ migrations }) => migrations)) simulation.step();
  expect(diffSurvey(sent, simulation.survey()).nodes).toMatchObject([{ name: 'n2' }]);
});
