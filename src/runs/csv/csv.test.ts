// What a spreadsheet gets.
import { expect, test } from 'vitest';
import { toCsv } from './csv.ts';

test('only cells that need it are quoted, and every line is ended', () => {
  expect(
    toCsv([
      ['a b', 'a,b', 'a"b', 'a\nb'],
      ['', 1.5],
    ]),
  ).toBe('a b,"a,b","a""b","a\nb"\r\n,1.5\r\n');
});

test('a formula stays text, and a negative number stays a number', () => {
  expect(toCsv([['=1+1', '-x', '@x', -1]])).toBe("'=1+1,'-x,'@x,-1\r\n");
});

test('with tabs, a text never spills into the next cell or row', () => {
  expect(toCsv([['a\tb', 'c\nd', 'e,f']], { separator: '\t', lineEnd: '\n' })).toBe('a b\tc d\te,f\n');
});
