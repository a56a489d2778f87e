// No reader of dropped or pasted text freezes the page on a piece that is repeated.
// The texts are so long that a reader whose time grows with the square of their length runs into the test's timeout.
import { expect, test } from 'vitest';
import { readTopology } from '../../audit/read/index.ts';
import { detectFormat } from '../../figures/page/detectFormat.ts';
import { parseTranscript } from '../../runs/transcript/index.ts';
import { parseLesson } from '../format/parse.ts';
import { linksIn } from './pasted.ts';
import { readStudents } from './classList.ts';

const LENGTH = 300_000;
const pieces = [
  ' ',
  'a',
  '1',
  '#',
  '"',
  '(1',
  '[a](',
  '<',
  '*a ',
  'a,',
  'a=',
  '# a remark, and an empty line\n\n',
];
const lesson = '# Title (5 minutes)\n\n```\ncluster\n```\n\n## One\n\n';

const readers: readonly (readonly [string, string, (text: string) => unknown])[] = [
  ['the output of servers', '', readTopology],
  ['INFO', 'role:master\nmaster_host:', readTopology],
  ['a command line', 'redis-cli -a ', readTopology],
  ['a dropped file', '# ', (text) => detectFormat(new TextEncoder().encode(text))],
  ['a link that is cut short', '#d1:9000.', (text) => detectFormat(new TextEncoder().encode(text))],
  ['a transcript', 'cluster\n', parseTranscript],
  ['a lesson', lesson, parseLesson],
  ['the links of a class', 'Ada https://example.com/?handed=a.b#d1:', linksIn],
  ['the names of a class', '1 Ada\n', readStudents],
];

test.each(readers)('%s', async (_, beginning, reader) => {
  for (const piece of pieces) {
    const text = `${beginning}${piece.repeat(LENGTH / piece.length)}:é !`;
    expect(await reader(text)).toBeDefined();
  }
});
