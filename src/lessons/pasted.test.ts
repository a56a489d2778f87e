// Links of a class as they arrive: with names beside them, escaped, wrapped, or cut short.
import { expect, test } from 'vitest';
import { linksIn } from './pasted';

const LINK = `d1:2s.${'Ab3_-'.repeat(20)}`;
const ADDRESS = `https://site.example/hashslot/?handed=lost.2&said=1.0.-#${LINK}`;
const task = { lesson: 'lost', version: 1, part: 2, said: [1, 0, null] };
const escaped = encodeURIComponent(ADDRESS);
const quoted = ADDRESS.replaceAll('=', '=3D').replace(/.{70}/, '$&=\n');

test.each<[how: string, text: string, beside: string]>([
  ['a list', ADDRESS, ''],
  ['a name in front', `Ada Lovelace: ${ADDRESS}`, 'Ada Lovelace'],
  ['a name without a blank', `Ada:${ADDRESS}`, 'Ada'],
  ['a name on the line above', `Ada, 10:32\n${ADDRESS}`, 'Ada, 10:32'],
  ['a table of a form', `23.12.2026 10:32\tAda\t${ADDRESS}\t5`, '23.12.2026 10:32, Ada, 5'],
  ['CSV', `"Ada","${ADDRESS}",10:32`, 'Ada, 10:32'],
  ['Markdown', `| Ada | [link](${ADDRESS}) |`, 'Ada, link'],
  [
    'HTML',
    `<li>Ada: <a href="${ADDRESS.replaceAll('&', '&amp;')}">${ADDRESS.replaceAll('&', '&amp;')}</a>`,
    'Ada',
  ],
  ['signs as numbers', `Ada ${ADDRESS.replaceAll('&', '&#38;').replace('#d', '&#x23;d')}`, 'Ada'],
  ['a mail program that checks links', `Ada https://safe.example/?url=${escaped}&data=05%7C01`, 'Ada'],
  ['a mail saved as a file', `Andr=C3=A9 ${quoted}`, 'André'],
  ['wrapped lines', `Ada ${ADDRESS.replaceAll(/.{76}/g, '$&\n')}\nGrace`, 'Ada'],
  ['wrapped lines of an answer', `> Ada ${ADDRESS.replaceAll(/.{76}/g, '$&\n> ')}`, 'Ada'],
  ['a line broken before the run', `Ada ${ADDRESS.replace('#', '\n#')}`, 'Ada'],
])('%s', (_, text, beside) => {
  expect(linksIn(text)).toEqual([{ line: expect.any(Number), beside, task, link: expect.any(String) }]);
  expect(decodeURIComponent(linksIn(text)[0]?.link ?? '')).toBe(LINK);
});

test('an address with names may be broken anywhere after its question mark', () => {
  const address = `https://site.example/?handed=lost.task&v=2&said=gone.-#${LINK}`;
  const named = { lesson: 'lost', version: 2, part: 'task', said: ['gone', null] };
  for (let i = address.indexOf('?') + 1; i < address.length; i++)
    expect(linksIn(`Ada ${address.slice(0, i)}\n> ${address.slice(i)}`)).toEqual([
      { line: 1, beside: 'Ada', task: named, link: LINK },
    ]);
});

test('a link that was cut short takes nothing from the line below', () => {
  const text = `Ada ${ADDRESS.slice(0, 100)}\nGrace\n${ADDRESS}\nLin ${ADDRESS.slice(0, 60)}\n`;
  expect(linksIn(text).map(({ line, beside }) => `${line} ${beside}`)).toEqual(['1 Ada', '3 Grace', '4 Lin']);
});

test('a run that was shared names no task, and other addresses are none', () => {
  const text = `https://site.example/#${LINK}\nhttps://site.example/?scenario=partition#d1\nnothing #here`;
  expect(linksIn(text)).toEqual([{ line: 1, beside: '', task: null, link: LINK }]);
});

test.each(['a', ' ', '#d1:', '?handed=', 'https:', '<', '&#'])(
  'a megabyte of %j is read in seconds',
  (scrap) => {
    const before = process.cpuUsage();
    linksIn(scrap.repeat(1_000_000 / scrap.length));
    expect(process.cpuUsage(before).user).toBeLessThan(3_000_000);
  },
);
