import { expect, test } from 'vitest';
import { dedent } from './transcript.ts';

test.each([
  ['\n    cluster\n      kill n1\n    ----\n  ', 'cluster\n  kill n1\n----\n'],
  ['cluster\r\n\t\tkill n1\r\n\r\n\t\theal', 'cluster\nkill n1\n\nheal'],
  ['\ufeff cluster', 'cluster'],
  ['', ''],
])('%j is read as %j', (written, read) => {
  expect(dedent(written)).toBe(read);
});
