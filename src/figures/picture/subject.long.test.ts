// The picture shows what the headline is about, with its cause, and nothing that is over.
import { expect, test } from 'vitest';
import { english } from '../../i18n/index.ts';
import { estimateTextWidth } from '../../scene/diagram/fontSizes.ts';
import { ring } from '../../scene/ring/index.ts';
import { createStageState, updateStageState } from '../../scene/stage/stageState.ts';
import { inputFrom } from './moment.ts';
import { ran } from './testdata/paused.ts';
import { watch } from './watch.ts';
import { carryOut } from './work.ts';

function pictureAfter(lines: string) {
  const { triple, instants } = ran(lines.split('; '));
  const moment = carryOut(watch(triple, null).momentAt(instants.at(-1) ?? 0));
  const staging = createStageState({ width: 1000, height: 520 }, estimateTextWidth, ring);
  const { nodes, clients } = updateStageState(staging, inputFrom(moment, english), 1).scene;
  return {
    nodes,
    arrows: staging.arrows.map(({ kind }) => kind),
    labelOf: (name: string) => nodes.find((node) => node.name === name)?.label?.lines.map(({ text }) => text),
    votes: nodes.flatMap(({ name, votes }) => (votes ? `${name} ${votes.have}/${votes.need}` : [])),
    padlocks: clients.flatMap(({ name, padlock }) => (padlock ? `${name} ${padlock.tone}` : [])),
  };
}

const cluster =
  'cluster cluster-node-timeout=1000 repl-ping-replica-period=1 repl-timeout=3 seed=7; run for=1s';

test('a replica that may not take over says why, and the detection of the failure is gone', () => {
  const killed = `${cluster}; cut n3 | n6; run for=20s; kill n3; heal`;
  const early = pictureAfter(`${killed}; run for=800ms`);
  expect(early.arrows).toContain('noAnswer');
  expect(early.labelOf('n6')?.join()).not.toContain('too old');
  const { nodes, arrows, labelOf } = pictureAfter(`${killed}; run for=10s`);
  expect(arrows).toEqual([]);
  expect(labelOf('n6')).toContain('data too old: asks for no votes');
  expect(nodes.flatMap(({ name, recedes }) => (recedes ? [] : name))).toEqual(['n3', 'n6']);
});

test('a new master keeps the votes that have elected it, and has none after a TAKEOVER', () => {
  expect(pictureAfter(`${cluster}; kill n1; run for=6s`).votes).toEqual(['n4 2/2']);
  expect(pictureAfter(`${cluster}; kill n1; node n4 CLUSTER FAILOVER TAKEOVER; run for=6s`).votes).toEqual(
    [],
  );
});

test('a client has a padlock until its lock expires, and two holders have red ones', () => {
  const named = `${cluster}; client c1 CLIENT SETNAME Ada; client c2 CLIENT SETNAME Grace`;
  const taken = `${named}; cut n1 | n4; client c1 SET lock:job Ada NX EX 20`;
  const second = 'client c2 SET lock:job Grace NX PX 20000; run for=1s';
  expect(pictureAfter(`${taken}; ${second}`).padlocks).toEqual(['c1 agreed']);
  const twice = `${taken}; kill n1; run for=6s; ${second}`;
  expect(pictureAfter(twice).padlocks).toEqual(['c1 failed', 'c2 failed']);
  expect(pictureAfter(`${twice}; run for=15s`).padlocks).toEqual(['c2 agreed']);
});
