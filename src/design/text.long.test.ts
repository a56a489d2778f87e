// A design keeps its world as text, also after random changes, and no text breaks the parser.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { SEED } from '../../scripts/seeds.ts';
import { create } from '../engine/index.ts';
import type { Instant } from '../engine/index.ts';
import { isMistake, parseTranscript } from '../runs/transcript/index.ts';
import { piecesWith, roles } from './design.ts';
import type { Design } from './design.ts';
import { addPiece, chooseMaster, movePiece, removePiece, withCounts } from './edits.ts';
import { boxesOf } from './faults.ts';
import { changeSetting, diskChoices, withDisk, withWritesOnlyWithReplica } from './settings.ts';
import { designIn, textOf, texts } from './testdata/designs.ts';
import { parseDesign } from './text.ts';
import { configOf, worldOf } from './world.ts';

test.each(Object.entries(texts))('%s is the same world after it was printed', (_, text) => {
  const design = designIn(text);
  expect(worldOf(designIn(textOf(design)))).toEqual(worldOf(design));
});

test.each([texts.sentinel, texts.chain, texts.pasted])('a world with zones stays as it is: %s', (text) => {
  const design = designIn(text);
  expect(parseTranscript(text)).toHaveProperty('world', worldOf(design));
  expect(design.wasDealt).toBe(false);
});

test('a world without zones is dealt as zones=3 deals it', () => {
  const design = designIn(texts.cluster);
  expect(design.wasDealt).toBe(true);
  expect(design.pieces).toEqual(designIn(`${texts.cluster} zones=3`).pieces);
});

const pick = <Item>(items: readonly Item[], index: number): Item | undefined => items[index % items.length];

function edited(design: Design, [kind, a, b]: readonly [number, number, number]): Design {
  const [name = '', zone = ''] = [pick(design.pieces, a)?.name, pick(design.zones, b)];
  const [replica, master] = [pick(piecesWith(design, 'replica'), a), pick(piecesWith(design, 'master'), b)];
  const add = (): Design => addPiece(design, pick(roles, a) ?? 'master', zone);
  const remove = (): Design => removePiece(design, name);
  const edits = [
    add,
    add,
    remove,
    remove,
    () => movePiece(design, name, zone),
    () => (replica && master ? chooseMaster(design, replica.name, master.name) : design),
    () => withWritesOnlyWithReplica(withDisk(design, pick(diskChoices, a) ?? 'log'), b % 2 === 0),
    () => changeSetting(design, 'nodeTimeout', { 'cluster-node-timeout': `${500 * (a + 1)}` }),
    () => (master ? (withCounts(design, { masters: 1 + (a % 3), replicas: b % 3 }) as Design) : design),
  ];
  return pick(edits, kind)?.() ?? design;
}

function expectToRun(design: Design): void {
  const world = worldOf(design);
  if (piecesWith(design, 'master').length === 0) return expect(world).toBeNull();
  expect(configOf(design)).not.toHaveProperty('field');
  const { config, seed, timeline } = boxesOf(design).at(-2)?.run ?? expect.unreachable('it has no box');
  const simulation = create(config, seed);
  simulation.runUntil(100_000 as Instant);
  for (const { action } of timeline) expect(simulation.act(action)).toBeNull();
}

test('after random changes, a design runs or lacks a master, and its text has the same pieces', async () => {
  const steps = fc.array(fc.tuple(fc.nat(8), fc.nat(11), fc.nat(11)), { minLength: 1, maxLength: 10 });
  const property = fc.property(fc.constantFrom(...Object.values(texts)), steps, (text, changes) => {
    let design = designIn(text);
    for (const change of changes) expectToRun((design = edited(design, change)));
    const world = worldOf(design);
    if (!world) return;
    const again = designIn(textOf(design));
    expect(worldOf(again)?.config.servers).toEqual(world.config.servers);
    expect(textOf(again)).toBe(textOf(design));
  });
  await expect(fc.assert(property, { seed: SEED, numRuns: 200 })).resolves.toBeUndefined();
});

test('a garbled text is a mistake, or a design that runs', async () => {
  const words = Object.values(texts).flatMap((text) => text.split(/(?=[ \n])/));
  const word = fc.oneof(
    fc.constantFrom(...words),
    fc.constantFrom('', '\nserver s1', ' zone=z9', '\nkill n1', '=', '“'),
  );
  const changes = fc.array(fc.tuple(fc.nat(30), fc.nat(1), word), { maxLength: 3 });
  const property = fc.property(fc.constantFrom(...Object.values(texts)), changes, (text, splices) => {
    const parts = splices.reduce(
      (all, [at, count, one]) => all.toSpliced(at, count, one),
      text.split(/(?=[ \n])/),
    );
    const parsed = parseDesign(parts.join(''));
    if (!isMistake(parsed)) expectToRun(parsed.design);
  });
  await expect(fc.assert(property, { seed: SEED, numRuns: 600 })).resolves.toBeUndefined();
});
