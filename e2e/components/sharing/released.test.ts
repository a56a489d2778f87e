// What earlier releases have left in links and in a browser, and who is told when a run is not as it was written.
import { screen, waitFor } from '@testing-library/dom';
import { describe, expect, test, vi } from 'vitest';
import { TRANSCRIPT_HASH_PREFIX } from '../../../src/figures/page/player/messages.ts';
import { linkIn, read } from '../../browser/sharing/releasedData.ts';
import { paste } from '../browser.ts';
import {
  click,
  fill,
  find,
  openCatalogue,
  openTimeMenu,
  openTool,
  press,
  textOf,
  type,
} from '../controls.ts';
import { openPage, visit } from '../page.ts';
import {
  allWithText,
  expectCount,
  expectProcess,
  expectRole,
  expectTexts,
  expectToContain,
  expectToSay,
  findText,
} from '../waiting.ts';
import { findPreview, findTranscriptField, previewSvg, transcriptField } from './shareDialog.ts';

const MASTERS = '[data-node][data-role="master"]';

/** Opens a page, and waits until it has written this warning to the console. */
async function openWarned(address: string, words: RegExp): Promise<void> {
  const warn = vi.spyOn(console, 'warn').mockReturnValue();
  await openPage(address);
  await waitFor(() => expect(warn.mock.calls.join('\n')).toMatch(words));
}

function restoreStorage(name: string): void {
  const stored = JSON.parse(read('node/cli', name)) as Record<string, Record<string, string>>;
  for (const [place, storage] of Object.entries({ localStorage, sessionStorage }))
    for (const [key, value] of Object.entries(stored[place] ?? {})) storage.setItem(key, value);
}

async function returnToStoredRun(rules: number): Promise<void> {
  restoreStorage(`rules-${rules}-browser-storage.txt`);
  await openPage();
  await press('Back to your run');
}

async function expectDone(...lessons: string[]): Promise<void> {
  await openCatalogue();
  for (const title of lessons) await expectToSay('.lessons li', title, /done/i);
}

async function findHandedIn(count: number): Promise<Element> {
  await openPage('?class');
  return findText(`Handed in on this device (${count})`);
}

async function expectDraft(text: string | RegExp, view?: string): Promise<void> {
  await findTranscriptField();
  await waitFor(() => expect(textOf(transcriptField())).toMatch(text));
  if (view) await waitFor(() => expect(screen.getByRole('radio', { name: view })).toBeChecked());
}

async function expectStoredDrafts(rules: number, headline: RegExp): Promise<void> {
  restoreStorage(`rules-${rules}-editor-storage.txt`);
  await visit('editor/');
  expect((await findPreview()).getAttribute('alt')).toMatch(headline);
  await press(/^Examples/);
  await press('An unfinished draft');
  await expectDraft('kil n1');
}

async function expectChallengeSolved(name: string, moves: number): Promise<void> {
  await openPage(linkIn('node/cli', name).replace('?', '?speed=100&'));
  await press('Watch them');
  await findText(`That solves it in ${moves} moves.`);
}

async function expectTwoMasters(name: string): Promise<void> {
  await openPage(linkIn('runs/share', name));
  for (const id of ['n1', 'n2']) await expectRole(id, 'master');
  await expectTexts('.trouble', '');
}

async function expectFigureAt(rules: number, headline: string): Promise<void> {
  await openPage(`embed.html${linkIn('node/cli', `rules-${rules}-figure`).replace('?', '?autoplay=no&')}`);
  await expectTexts('.headline', headline);
}

const STUCK = 'lab\n$ redis-server --port 7000 &\n$ tail -f redis.conf\n$ ls\nrun for=1s';

test("a figure's author is told of another hash, and its reader is not", async () => {
  await openWarned(`embed.html${linkIn('runs/share', 'rules-4-scripts')}`, /made under rules 4/);
  await expectTexts('.trouble', '');
});

test("a line that never ran is named on the page, and in a figure's console", async () => {
  await openWarned(`embed.html#${TRANSCRIPT_HASH_PREFIX}${btoa(STUCK)}`, /line 4.*never ran/);
  await openPage();
  await paste(STUCK);
  await expectToContain('.trouble', 'Line 4 never ran');
});

test('an old lab run says that it has changed, goes on with the present shell, and an output limit is warned of', async () => {
  await openPage(linkIn('runs/share', 'rules-4-shell-refused'));
  await openTool('Terminal');
  await expectToContain('.terminal-log', '(integer) 70');
  await expectToContain('.trouble', 'made under rules 4');
  await fill(
    await find('.terminal-entry input'),
    'if true; then redis-cli config set client-output-buffer-limit "pubsub 1mb 0 0"; fi',
  );
  await type('{Enter}');
  await expectTexts('.terminal-log', /OK$/);
  await expectToContain('.trouble', 'client-output-buffer-limit for pubsub');
});

describe('of rules 5', () => {
  test.each([
    ['puzzle-solution', 3],
    ['own-puzzle', 2],
  ])('the challenge of %s solves it', (name, moves) => expectChallengeSolved(`rules-5-${name}`, moves));

  test('a tour leads to its card', async () => {
    await openPage(`?speed=100${linkIn('node/cli', 'rules-5-own-tour')}`);
    await press('Store a key');
    await press('Kill n1');
    expect(await screen.findByRole('cell', { name: /a copy/ })).toBeVisible();
  });

  test('a link to Flow has its two masters', () => expectTwoMasters('rules-5-flow'));

  test('a browser keeps its solved puzzle and its handed-in work', async () => {
    restoreStorage('rules-5-browser-storage.txt');
    await openPage();
    await expectDone('Lose a write that got OK');
    await click(await findHandedIn(1));
    await press('Check these links');
    expect(await screen.findByRole('cell', { name: 'reached' })).toBeVisible();
  });
});

describe('of rules 6', () => {
  test('a link opens in Shards, with its headline and its keys', async () => {
    await openPage(linkIn('runs/share', 'rules-6-shards-marks'));
    await expectTexts('.headline', 'spare has both keys');
    for (const key of ['name', '{name}:cart']) await find(`[data-key="${key}"][data-on="spare"]`);
  });

  test('a live figure begins at its mark', () => expectFigureAt(6, 'Both keys live on busan'));

  test.each(
    Object.entries({
      'its link': () => visit(`editor/${linkIn('node/cli', 'rules-6-editor')}`),
      async 'a pasted code block'() {
        await visit('editor/');
        await paste(read('node/cli', 'rules-6-figure-block.md'), await findTranscriptField());
      },
    }),
  )('the editor opens %s with its text and its choices', async (_, open) => {
    await open();
    await expectDraft('# two keys, one slot', 'Shards');
    expect(await previewSvg()).toMatch(/width="560".*fill="#0f1318"/);
  });

  test('the editor keeps its drafts, also one with a mistake', () =>
    expectStoredDrafts(6, /^spare has both keys/));

  test('the challenge of a puzzle solves it', () => expectChallengeSolved('rules-6-puzzle-rush-solution', 3));

  test('a browser keeps its run, its progress and its handed-in work', async () => {
    await returnToStoredRun(6);
    await expectCount(MASTERS, 4);
    await expectDone('Scale up or scale out', 'Serve the rush with the fewest servers');
    await findHandedIn(3);
  });
});

describe('of rules 7', () => {
  test('a link has its settings and its named client', async () => {
    await openPage(linkIn('runs/share', 'rules-7-settings'));
    await expectProcess('n1', 'dead');
    for (const name of ['n3', 'n4', 'n5']) await expectRole(name, 'master');
    expect((await screen.findAllByText('shop'))[0]).toBeVisible();
    await expectTexts('.trouble', '');
  });

  test('a live figure begins at its mark', () => expectFigureAt(7, 'Both keys live on n1'));

  test('the editor opens a link with its text and its choices', async () => {
    await visit(`editor/${linkIn('node/cli', 'rules-7-editor')}`);
    await expectDraft(/^# Grown by hand/, 'Shards');
  });

  test('the editor keeps its drafts, also an unfinished one', () => expectStoredDrafts(7, /^키는 그대로/));

  test('a browser keeps its grown run, its progress and its handed-in work', async () => {
    await returnToStoredRun(7);
    await find('[data-key="after"]');
    await expectCount(MASTERS, 3);
    await expectDone('Stop the cluster');
    await findHandedIn(1);
  });
});

describe('of rules 8', () => {
  const SIDES = ['A appendonly no', 'B appendonly yes'];

  test('a comparison has both sides, and follows its key', async () => {
    await openPage(linkIn('runs/share', 'rules-8-remedy'));
    await expectTexts('.world-name', ...SIDES);
    expect(await screen.findByRole('button', { name: 'Stop following city' })).toBeVisible();
    await expectTexts('.trouble', '', '');
  });

  test('a link to Flow has its two masters', () => expectTwoMasters('rules-8-two-masters'));

  test('a live figure has its headline and its word for a master', async () => {
    await visit(`embed.html${linkIn('node/cli', 'rules-8-figure')}`);
    await expectTexts('.headline', '내 master는 그대로 & <n2>');
    await findText('becomes primary');
  });

  test.each(
    Object.entries({
      'its link': () => visit(`editor/${linkIn('node/cli', 'rules-8-editor')}`),
      async 'its draft'() {
        restoreStorage('rules-8-editor-storage.txt');
        await visit('editor/');
      },
    }),
  )('the editor opens %s with its text and its choices', async (_, open) => {
    await open();
    await expectDraft(/^# Two named clients/, 'Sequence');
    expect(await previewSvg()).toMatch(/width="600".*fill="#0f1318".*becomes primary/s);
  });

  test('a browser keeps its comparison, its progress and its handed-in work', async () => {
    await returnToStoredRun(8);
    await expectTexts('.world-name', ...SIDES);
    await expectDone('Stop the cluster');
    await findHandedIn(1);
  });
});

describe('of rules 9', () => {
  test("a comparison's title stays text", async () => {
    await openPage(linkIn('runs/share', 'rules-9-compared'));
    await expectCount('.world-name', 2);
    await findText('=1+1 결정 & <img src=x onerror=alert(1)> "B"</text>');
    await expectTexts('.trouble', '', '');
  });

  test('a browser keeps its run with both branches', async () => {
    await returnToStoredRun(9);
    await expectProcess('n1', 'dead');
    await openTimeMenu();
    await expectCount('.version', 2);
    expect(allWithText('=SUM(A1) 처음 & <b>first</b>')).not.toHaveLength(0);
    await click(await find('.version[data-current="false"] .version-name'));
    await waitFor(() => expect(localStorage.getItem('hashslot.run')).toContain('"current":1'));
    for (const action of ['cut n1 -> w1', '4.3s kill n1', 'SET branch', '5.65s kill n1'])
      expect(localStorage.getItem('hashslot.run')).toContain(action);
  });
});
