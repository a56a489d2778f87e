import { expect, test } from 'vitest';
import { answer, create, seededShare } from '../../engine/index.ts';
import { catalogue as en } from '../../i18n/en/index.ts';
import { parseQuery, printQuery } from '../../runs/urls/query.ts';
import { toBytes } from '../../runs/transcript/bytes.ts';
import type { KeyView } from '../../worker/key/keyView.ts';
import { overlaps, touchesCircle } from '../diagram/geometry.ts';
import { isServer, shardOf } from '../../story/state/servers.ts';
import type { StageInput } from '../diagram/input.ts';
import { createStageState, updateStageState } from '../stage/stageState.ts';
import { moments } from '../testdata/moments.ts';
import { estimateTextWidth, fontSizesFor } from '../diagram/fontSizes.ts';
import { ring } from './index.ts';
import { labelLineBoxes } from '../diagram/textBounds.ts';
import { stageKeyOf } from '../diagram/stageKey.ts';
import { keyText, valueText } from '../../story/commands/text.ts';
import { draftKeysOf, draftCommandInfoQuery, parseFieldInput } from '../../story/commands/fieldInput.ts';

const simulation = create({ deployment: 'standalone' }, 1);

test.each([
  ['set name "Ada L"', { type: 'command', argv: ['set', 'name', 'Ada L'] }],
  ['MSET a 1 b 2', { type: 'command' }],
  ['ping', { type: 'command' }],
  ['sentinel masters', { type: 'command' }],
  ['sentinel', { type: 'key' }],
  ['SETT a b', { type: 'command' }],
  ['"ping"', { type: 'key', key: 'ping' }],
  [" Ada O'Brien ", { type: 'key', key: "Ada O'Brien" }],
  ['{홍} 길동 😀', { type: 'key', key: toBytes('{홍} 길동 😀') }],
  ['SET a "b', { type: 'quotes' }],
  ['SET name “Ada L”', { type: 'curlyQuotes' }],
  ['SET name ‘Ada"', { type: 'curlyQuotes' }],
  ['“ping”', { type: 'curlyQuotes' }],
  ['SET name "Ada “L”"', { type: 'command' }],
  ['SET name O’Brien', { type: 'command' }],
  ['blpop q 0', { type: 'command' }],
  ['subscribe news', { type: 'needsTerminal' }],
  ['redis-cli --cluster check 127.0.0.1:7000', { type: 'needsTerminal', command: 'redis-cli' }],
  ['redis-cli:config', { type: 'key' }],
  [' ', { type: 'nothing' }],
])('the line %s is read', (line, typed) => {
  expect(parseFieldInput(line)).toMatchObject(typed);
});

test.each([
  ['{홍}:1', [toBytes('{홍}:1')]],
  ['MGET ', []],
  ['mget a b a', ['a', 'b']],
  ['MSET a 1 b', ['a', 'b']],
  ['RENAME a', ['a']],
  ['RENAME a b', ['a', 'b']],
  ['DEL a "b c', ['a', 'b c']],
  ['SET a "b', ['a']],
])('the half-typed line %s names its keys', (line, keys) => {
  const known = simulation.read((seen) => answer(draftCommandInfoQuery(line), { ...seen, notes: [] }));
  expect(known?.kind === 'command' && draftKeysOf(line, known)).toEqual(keys);
});

test('any line is read, and any key is shown on one line and comes back from an address', () => {
  const pieces = [
    'SET ',
    'get|',
    ' ',
    '"',
    "'",
    '\\',
    '\n',
    '\0',
    '\xff',
    '{',
    '}',
    '%2F',
    '+&#',
    toBytes('홍😀'),
  ];
  let drawn = 0;
  const draw = (below: number): number => Math.floor(seededShare(7, drawn++) * below);
  for (let round = 0; round < 500; round++) {
    const key = Array.from({ length: draw(7) }, () => pieces[draw(pieces.length)]).join('');
    expect(parseFieldInput(key)).toHaveProperty('type');
    expect(keyText(key)).toMatch(/^[^\p{Cc}]{1,22}$/u);
    expect(parseQuery(printQuery({ follow: key })).follow).toBe(key);
  }
});

test('values are short, and not cut inside a letter', () => {
  const long = `a${toBytes('홍'.repeat(99))}`.slice(0, 120);
  expect(valueText({ type: 'string', elements: [[long]], count: 1 }, 4)).toBe('"a홍홍…"');
  expect(valueText({ type: 'list', elements: [['a'], ['b'], ['c']], count: 9 })).toBe('[a, b, c +6]');
});

function viewIn({ nodes }: StageInput): KeyView {
  const holders = nodes.filter((node) => isServer(node) && shardOf(node) === 0 && node.process !== 'dead');
  const value = { type: 'string', elements: [['a rather long value of a key']], count: 1 } as const;
  const copies = holders.map(({ name }, at) => {
    return {
      name,
      value,
      ttl: 59,
      isMaster: at === 0,
      redirectsReads: false,
      differs: at === 0 ? null : 'value',
      isEarlier: false,
      isOwn: false,
    } as const;
  });
  return {
    key: 'user:1000',
    slot: 1,
    hashed: '',
    crc: 1,
    master: holders[0]?.name ?? null,
    copies,
    write: null,
    fates: [],
    receipts: [],
  };
}

test.each([
  [1060, 670],
  [620, 470],
  [390, 348],
])('on a stage of %i × %i each holder has a chip, which covers nothing', (width, height) => {
  const drawn = { type: fontSizesFor(width, 'light'), measure: estimateTextWidth };
  for (const [name, input] of Object.entries(moments)) {
    const view = viewIn(input);
    const key = stageKeyOf(view, en);
    const { scene } = updateStageState(
      createStageState({ width, height }, estimateTextWidth, ring),
      { ...input, key },
      1,
    );
    const labels = scene.nodes.flatMap(({ label }) => (label ? labelLineBoxes(label, drawn) : []));
    // In a crowd, a value goes with the label that has no room.
    if (input.nodes.length <= 9) expect(scene.chips.length, name).toBe(view.copies.length);
    else
      expect(
        scene.chips.map(({ node }) => node),
        name,
      ).toContain(view.master);
    for (const { box, node } of scene.chips) {
      const others = scene.chips.flatMap((chip) => (chip.node === node ? [] : chip.box));
      expect(
        [...labels, ...others].some((other) => overlaps(box, other)),
        name,
      ).toBe(false);
      expect(
        scene.nodes.some((circle) => touchesCircle(box, circle)),
        name,
      ).toBe(false);
      expect(Math.min(box.left, box.top, width - box.right, height - box.bottom), name).toBeGreaterThan(0);
    }
  }
});

test('the chips and the answer of a command are drawn at once, as headline and field are', () => {
  const [input] = Object.values(moments);
  if (!input) throw new Error('no moment');
  const key = stageKeyOf(viewIn(input), en);
  const staging = createStageState({ width: 1060, height: 670 }, estimateTextWidth, ring);
  const playing = { ...input, playing: true, settings: { ...input.settings, reducedMotion: false } };
  updateStageState(staging, { ...playing, exchanges: [], key: key && { ...key, chips: [] } }, 1);
  const hops = [{ to: 'n1', how: 'ok', answer: 'OK', askedAt: 0, answeredAt: 1 }] as const;
  const set = { client: 'c1', number: 1, text: 'SET name Bob', key: 'name', slot: 1, done: true, hops };
  const { scene } = updateStageState(staging, { ...playing, exchanges: [set], key }, 2);
  expect(staging.showcase.shown?.hops.at(-1)?.how).toBe('ok');
  expect(scene.chips).not.toEqual([]);
});

test('a chip shows a sorted set whole, or counts its members', () => {
  function chipOf(...members: string[]) {
    const value = {
      type: 'zset',
      elements: members.map((name) => [name, '250']),
      count: members.length,
    } as const;
    const flags = { isMaster: true, redirectsReads: false, isEarlier: false, isOwn: false };
    const copies = [{ name: 'n1', value, ttl: null, differs: null, ...flags }];
    const view = {
      key: 'top',
      slot: 1,
      hashed: '',
      crc: 1,
      master: 'n1',
      write: null,
      fates: [],
      receipts: [],
    };
    return stageKeyOf({ ...view, copies }, en)?.chips[0]?.wordings[1];
  }
  expect([chipOf('bo'), chipOf('bo', 'ann', 'cy')]).toEqual(['{bo (250)}', '3 members']);
});
