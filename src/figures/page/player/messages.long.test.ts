// Two pages that do not trust each other share a port, so each side must read any nonsense.
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { parseMessageToIframe, parseMessageToHost } from './messages.ts';

const sides = { 'the frame': parseMessageToIframe, 'the page': parseMessageToHost };

const types =
  'show play pause replay seek speed act command link cue keep restore state unusedKey hello ready time note answer key refused error constructor __proto__'.split(
    ' ',
  );
const fields =
  'query run on at speed id line to paused ended isExplained what process about text refusal key code keyCode reason cue value kept json'.split(
    ' ',
  );
/** Messages that are nearly right. */
const nearly = fc
  .tuple(fc.constantFrom(...types), fc.dictionary(fc.constantFrom(...fields), fc.anything()))
  .map(([type, rest]) => ({ ...rest, type }));

describe.each(Object.entries(sides))('%s', (_, read) => {
  test('hears no nonsense, and nothing beside the fields of a message', async () => {
    await fc.assert(
      fc.property(fc.oneof(fc.anything({ withNullPrototype: true }), nearly), (data) => {
        const message = read(data);
        if (message === null) return;
        expect(types).toContain(message.type);
        for (const value of Object.values(message))
          expect(['string', 'number', 'boolean']).toContain(typeof value);
        expect(read(structuredClone(message))).toEqual(message);
      }),
      { numRuns: 5000 },
    );
  });
});

test('what is meant is heard as it was said', () => {
  const act = { type: 'act', id: 1, line: 'kill n1' };
  expect(parseMessageToIframe({ ...act, more: 'ignored' })).toEqual(act);
  const time = { type: 'time', at: 2.5, paused: false, ended: false, speed: 1 };
  expect(parseMessageToHost(time)).toEqual(time);
});

test.each([
  { type: 'seek', at: NaN },
  { type: 'seek', at: -1 },
  { type: 'seek', at: 3601 },
  { type: 'speed', speed: 0 },
  { type: 'act', id: 1, line: ['kill n1'] },
  { type: 'ready' },
])('the frame does not obey %j', (message) => {
  expect(parseMessageToIframe(message)).toBeNull();
});
