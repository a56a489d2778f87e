// Texts about a Valkey world name Valkey's programs.
import { describe, expect, test } from 'vitest';
import { catalogue as en } from './en/index.ts';
import { catalogue as ko } from './ko/index.ts';
import { withProgramsOf } from './programs.ts';

describe.each([en, ko])('$language', (words) => {
  const valkey = withProgramsOf('valkey-9.1', words);

  test('hints name valkey-cli and valkey-server', () => {
    const hints = [
      valkey.charts.uncounted,
      valkey.gestures.refusals.busy('', ''),
      valkey.key.offerRead('foo', 'n1', true),
      valkey.lab.situations.empty({ type: 'empty' }).line,
      valkey.situations.unformed({ type: 'unformed', nodes: 6, allRun: true }).line,
      valkey.slotless.labels.tools.terminal,
      valkey.slotless.stage.clients.cli,
      valkey.stage.clients.cli,
      valkey.slots.lowest,
      valkey.slots.named('n1'),
    ];
    expect(hints.filter((hint) => hint.includes('redis-') || !hint.includes('valkey-'))).toEqual([]);
  });

  test('a reply stays as it came', () => {
    const asked = {
      type: 'asked',
      who: 'n1',
      command: 'GET a',
      by: 'you',
      slot: null,
      gaveUp: null,
    } as const;
    const line = valkey.chapters.summaries.asked.line?.({ ...asked, isLocal: true, reply: '"redis-cli"' });
    expect(line).toMatch(/valkey-cli.*"redis-cli"/);
  });

  test('Redis keeps its own', () => expect(withProgramsOf('redis-8.8', words)).toBe(words));
});
