// No written work is lost: two tabs type, paste, open and reload, and a model says what must still be there.
import { readFileSync } from 'node:fs';
import { EditorState } from '@codemirror/state';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { loadInitialDraft, openExample } from './initialDraft.ts';
import type { Draft } from './draft.ts';
import { DraftStorage, MAX_DRAFTS, createSavedDraft } from './draftStorage.ts';
import { classifyEdit, tidyPasted } from './edits.ts';

function memory(room = Infinity) {
  const items = new Map<string, string>();
  return {
    writes: 0,
    getItem: (key: string) => items.get(key) ?? null,
    setItem(key: string, value: string) {
      if (value.length > room) throw new Error('full');
      this.writes++;
      items.set(key, value);
    },
  };
}

async function load(browser = memory(), tab = memory(), search = '') {
  const drafts = new DraftStorage({ tab: () => tab, browser: () => browser });
  await loadInitialDraft(drafts, { search, hash: '' }, 'en');
  return drafts;
}

/** As the text field does it: at the end, or in place of all. */
function enter(drafts: DraftStorage, insert: string, how: 'type' | 'typeOver' | 'paste'): void {
  const doc = drafts.current?.text ?? '';
  const transaction = EditorState.create({ doc }).update({
    changes: { from: how === 'type' ? doc.length : 0, to: doc.length, insert },
    userEvent: how === 'paste' ? 'input.paste' : 'input.type',
  });
  drafts.change({ text: transaction.newDoc.toString() }, classifyEdit(transaction));
}

const textOf = (word: string): string => `cluster masters=3\nkill n1\nmark ${word}`;
const contentOf = (draft?: Draft | null): string => JSON.stringify([draft?.text, draft?.options]);
const steps = [
  'type',
  'typeOver',
  'paste',
  'choose',
  'block',
  'example',
  'reopen',
  'address',
  'reload',
  'close',
] as const;

function act(drafts: DraftStorage, step: (typeof steps)[number], word: string, pick: number): void {
  const listed = drafts.list()[pick];
  if (step === 'type') enter(drafts, `\nmark ${word}`, step);
  if (step === 'typeOver' || step === 'paste') enter(drafts, textOf(word), step);
  if (step === 'choose')
    drafts.change({ options: { headline: `${drafts.current?.options['headline'] ?? ''}${word}` } }, 'edited');
  if (step === 'block') drafts.open(createSavedDraft({ text: textOf(word), options: { view: 'flow' } }));
  if (step === 'example') drafts.open(openExample('failover', 'en'));
  if (step === 'reopen' && listed) drafts.open(listed);
}

test('a version leaves the list only when a tab that shows it edits it', () =>
  fc.assert(
    fc.property(
      fc.array(fc.tuple(fc.boolean(), fc.constantFrom(...steps), fc.nat(3)), {
        minLength: 1,
        maxLength: 40,
        size: 'max',
      }),
      async (walk) => {
        const browser = memory();
        const newTab = async (store = memory()) => ({ store, drafts: await load(browser, store) });
        const left = await newTab();
        const right = await newTab();
        const wanted = new Set<string>();
        for (const [isLeft, step, pick] of walk) {
          const tab = isLeft ? left : right;
          const before = tab.drafts.current;
          const { writes } = browser;
          const isLoad = step === 'reload' || step === 'close';
          if (isLoad) Object.assign(tab, await newTab(step === 'reload' ? tab.store : undefined));
          else if (step === 'address') tab.drafts = await load(browser, tab.store, '?example=sentinel');
          else act(tab.drafts, step, `w${pick}`, pick);
          const after = tab.drafts.current;
          if (isLoad) expect(browser.writes).toBe(writes);
          if (step === 'reload') expect(after).toEqual(before);
          if (!isLoad && after !== before) {
            if (step === 'type' || step === 'choose') wanted.delete(contentOf(before));
            else if (!before?.example) wanted.add(contentOf(before));
            if (step !== 'example' && step !== 'address') wanted.add(contentOf(after));
          }
          const listed = tab.drafts.list().map(contentOf);
          expect([...wanted].filter((content) => !listed.includes(content))).toEqual([]);
        }
      },
    ),
    { seed: 7, numRuns: 100 },
  ));

test('typing makes one draft, and leaves alone another whose text it passes', async () => {
  const drafts = await load();
  enter(drafts, textOf('ab'), 'typeOver');
  enter(drafts, textOf('a'), 'typeOver');
  for (const letter of 'bcd') enter(drafts, letter, 'type');
  expect(drafts.list().map(({ text }) => text)).toEqual([textOf('abcd'), textOf('ab')]);
});

test.each([Infinity, 2000])(
  'what was only opened pushes out nothing written, with room for %d',
  async (room) => {
    const browser = memory(room);
    const drafts = await load(browser);
    enter(drafts, textOf('first'), 'typeOver');
    for (let i = 0; i < 3 * MAX_DRAFTS; i++) act(drafts, i % 2 ? 'paste' : 'block', `w${i}`, 0);
    enter(drafts, textOf('last'.repeat(50)), 'typeOver');
    const texts = (await load(browser)).list().map(({ text }) => text);
    expect([texts[0], texts.at(-1)]).toEqual([textOf('last'.repeat(50)), textOf('first')]);
    expect(texts.length).toBeLessThanOrEqual(MAX_DRAFTS + 2);
  },
);

test('without storage, the page keeps the drafts and says so', async () => {
  const drafts = await load(memory(0));
  enter(drafts, textOf('a'), 'typeOver');
  act(drafts, 'example', '', 0);
  expect([drafts.isAllKept, drafts.list()]).toMatchObject([false, [{ text: textOf('a') }]]);
});

test('the drafts of rules 6 open whole, and count as written', async () => {
  const file = new URL('../../../node/cli/testdata/released/rules-6-editor-storage.txt', import.meta.url);
  const stored = JSON.parse(readFileSync(file, 'utf8')) as Record<string, Record<string, string>>;
  const list = Object.values(stored)
    .flatMap((items) => items['hashslot.figures'] ?? [])
    .join();
  const old = JSON.parse(list) as Draft[];
  const browser = memory();
  browser.setItem('hashslot.figures', list);
  const drafts = await load(browser);
  expect(drafts.current).toEqual(old[0]);
  for (let i = 0; i <= MAX_DRAFTS; i++) act(drafts, 'block', `w${i}`, 0);
  expect(drafts.list().slice(MAX_DRAFTS)).toEqual(old);
});

test('a stored draft without rules has those of 1.0, and one that is written today stays as it is', async () => {
  const text = 'lab\n$ redis-benchmark --cluster\n$ ls';
  const browser = memory();
  const tab = memory();
  browser.setItem('hashslot.figures', JSON.stringify([{ id: '1', text, options: {} }]));
  tab.setItem('hashslot.figure', JSON.stringify({ id: '1', text, options: {} }));
  const drafts = await load(browser, tab);
  const old = drafts.current?.text;
  expect(old).toContain('false && redis-benchmark');
  enter(drafts, text, 'paste');
  const reloaded = await load(browser, tab);
  expect(reloaded.current?.text).toBe(text);
  expect(reloaded.list().map((draft) => draft.text)).toEqual([text, old]);
});

test.each([
  ['', 'kill n1'],
  ['client c1 ', 'Kill n1'],
  ['client c1 SET a "', 'Kill\u00a0n1'],
  ['# ', 'Kill\u00a0n1'],
])('a paste after %j is tidied as a part of that line', (doc, inserted) => {
  expect(tidyPasted('Kill\u00a0n1', EditorState.create({ doc, selection: { anchor: doc.length } }))).toBe(
    inserted,
  );
});
