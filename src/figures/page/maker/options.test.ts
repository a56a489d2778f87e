// The servers and sentinels that a figure can choose from.
import { expect, test } from 'vitest';
import { parseTranscript, runTranscript } from '../../../runs/transcript/index.ts';
import type { FinishedTranscript, Script } from '../../../runs/transcript/index.ts';
import { serverNamesOf } from './options.ts';

test.each([
  ['replication\nadd\nadd sentinels=1', ['n1', 'n2', 'n3', 's1']],
  ['replication\nserver blue\nserver green master=blue\nadd\nadd sentinels=1', ['blue', 'green', 'n3', 's1']],
  ['sentinel\nserver blue\nserver s1', ['blue', 's1']],
])('%j has the processes that it adds', (transcript, names) => {
  const { triple } = runTranscript(parseTranscript(transcript) as Script) as FinishedTranscript;
  expect(serverNamesOf(triple)).toEqual(names);
});
