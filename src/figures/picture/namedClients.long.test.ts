// A client that a transcript has named, in every view.
import { expect, test } from 'vitest';
import { catalogue as en } from '../../i18n/en/index.ts';
import { catalogue as ko } from '../../i18n/ko/index.ts';
import { figureOf, viewNames } from './index.ts';
import { ran } from './testdata/paused.ts';
import { stillAfter } from './testdata/still.ts';

const lines = [
  'sentinel replicas=1 down-after-milliseconds=1000 seed=7',
  'run until=1s',
  'client web SET a 1',
  'run for=1s',
  'client batch GET a',
  'run for=1s',
  'cut n1 web | *',
  'client web SET a 2',
  'run for=4s',
  'client batch SET a 3',
  'cut web | n1',
  'client web GET a',
  'heal',
  'run for=12s',
];

test.for(viewNames)('%s shows a named client by its name', (view) => {
  const { triple, instants } = ran(lines);
  const pictures = [en, ko].flatMap((words) =>
    instants.slice(3).map((at) => figureOf({ ...triple, at: at - 1 }, { words, view, follow: 'a' }).svg),
  );
  const texts = pictures.map((svg) => svg.replaceAll(/(?:<[^>]*>)+/g, ' | '));
  expect(texts[0]).toMatch(/\bweb\b/);
  expect(texts[2]).toContain('batch');
  expect(texts.flatMap((text) => text.match(/.{0,40}\bc:[wb].{0,20}/g) ?? [])).toEqual([]);
});

test.for(['flow', 'sequence'] as const)('%s shortens a long name only where it has no room', (view) => {
  const long = ['replication replicas=2', 'client checkout-service-eu SET cart book', 'run for=1s'];
  expect(stillAfter(long, { view }).svg).toContain('>checkout-service-eu</text>');
  const two = [...long, 'client checkout-service-us SET cart pen', 'run for=1s'];
  expect(stillAfter(view === 'flow' ? two : long, { view, width: 320 }).svg).toMatch(
    />che[\w-]*…[\w-]*<\/text>/,
  );
});

test.for(['flow', 'sequence'] as const)('%s keeps the ends of long names, where they differ', (view) => {
  const two = [1, 2].map((n) => `client checkout-service-eu-west-${n} SET cart book`);
  const { svg } = stillAfter(['cluster', ...two, 'kill n1', 'run until=promoted', ...two], { view });
  expect(svg).toMatch(/>checko[\w…-]*-1</);
  expect(svg).toMatch(/>checko[\w…-]*-2</);
});
