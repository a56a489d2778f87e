// Someone who is still designing shapes a deployment, and asks what would stop it.
import { screen, waitFor } from '@testing-library/dom';
import { beforeEach, expect, test } from 'vitest';
import { all, chooseAction, click, find, get, headline, openTool, press, type, user } from '../controls.ts';
import {
  add,
  chooseFor,
  designStage,
  holdScorecards,
  moveAll,
  pieces,
  play,
  remove,
} from '../design/board.ts';
import { openPage, reload } from '../page.ts';
import { downloaded, offeredFormats, openShare } from '../sharing/shareDialog.ts';
import {
  expectAttribute,
  expectCount,
  expectProcess,
  expectTexts,
  expectToContain,
  findWith,
} from '../waiting.ts';
import { limitTrials } from './auditPanel.ts';

const TAKES_TWO = 'It takes two servers at once to stop your cluster';

const expectVerdict = (text: string | RegExp) => expectTexts('.headline', text);

async function openOnBoard(address: string): Promise<void> {
  await openPage(address);
  await holdScorecards();
  await designStage();
}

async function playAndAsk(): Promise<void> {
  await play();
  await openTool('What if');
}

/** Builds the deployment of an address with these zones, and asks what would stop it. */
async function build(address: string, zones: Readonly<Record<string, string>>): Promise<void> {
  await openOnBoard(address);
  await moveAll(zones);
  await playAndAsk();
}

beforeEach(() => limitTrials(0));

const expectMarked = (...names: string[]) =>
  waitFor(() =>
    expect(all('[data-node][aria-label*="what if"]').map(({ dataset }) => dataset['node'])).toEqual(names),
  );

test('the verdict is the headline and marks its servers, until the tool is closed', async () => {
  await openPage('?autoplay=no&view=shards');
  await screen.findByRole('button', { name: 'Kill n1' });
  const before = headline();
  await openTool('What if');
  await expectVerdict(TAKES_TWO);
  expect(get('.yours-stage')).not.toHaveTextContent(TAKES_TWO);
  expect(screen.queryByRole('button', { name: 'Kill n1' })).toBeNull();
  await expectMarked('n1', 'n2');

  const replicas = await findWith('.yours-losses button', 'of 3 replicas');
  const pointer = user();
  await pointer.hover(replicas);
  await expectMarked('n4');
  await pointer.unhover(replicas);
  await expectMarked('n1', 'n2');
  (await findWith('.yours-losses button', 'a master and its replica')).focus();
  await expectMarked('n1', 'n4');

  await press('Close', 'button', get('.panels'));
  await expectVerdict(before);
  await expectMarked();
  await screen.findByRole('button', { name: 'Kill n1' });
  expect(location.search).toContain('view=shards');
});

test('Share offers the report first, and no script for simulated servers', async () => {
  await openPage('?autoplay=no');
  await openTool('What if');
  await chooseAction('n4', /^Kill n4/);
  await expectVerdict('If n1 fails, your cluster stays down');
  await openShare();
  expect((await offeredFormats()).slice(0, 4)).toEqual([
    'Report',
    'Report as Markdown',
    'Transcript of the first loss',
    'Transcript',
  ]);
  expect((await downloaded('Report')).text).toMatch(/If n1 fails, your cluster stays down[^]*<img/);
});

test('a run survives a reload under its verdict', async () => {
  await openPage('?autoplay=no');
  await openTool('What if');
  await chooseAction('n4', /^Kill n4/);
  await expectVerdict('If n1 fails, your cluster stays down');
  expect(all('.next-steps button')).toEqual([]);
  await reload();
  await expectProcess('n4', 'dead');
});

test('“What if” follows the stage, and a watched loss leads back to one’s own run', async () => {
  await openPage('?autoplay=no');
  await openTool('What if');
  await expectVerdict(TAKES_TWO);
  await chooseAction('n4', /^Kill n4/);
  await expectVerdict('If n1 fails, your cluster stays down');
  await click(await find('.yours-losses > li button'));
  await press('Watch it');
  await expectAttribute('[data-node="n1"]', 'aria-label', /address 10\./);
  await expectProcess('n1', 'dead');
  expect(headline()).not.toMatch(/^If n1 fails/);
  await press(/Back to your run/, 'button', get('.yours-foot'));
  await expectProcess('n1', 'up');
  await expectProcess('n4', 'dead');
  await expectVerdict('If n1 fails, your cluster stays down');
  await type('{Control>}z{/Control}');
  await expectVerdict(TAKES_TWO);
});

test('a zone that was chosen badly is found, and its fix is played on the stage', async () => {
  await build('?autoplay=no', { n1: 'z1', n2: 'z1', n3: 'z2', n4: 'z2', n5: 'z3', n6: 'z3' });
  await expectVerdict('If zone 1 fails, your cluster stays down');
  await press('Find a fix');
  await press('Play the fix');
  await expectToContain('.yours-foot', 'Step 1 of');
  await expectVerdict(/^It takes two servers/);
});

test('the fix for Sentinel hands over on the stage, and says to spread the sentinels', async () => {
  const zones = { n1: 'z1', n2: 'z2', n3: 'z1', s1: 'z1', s2: 'z2', s3: 'z1' };
  await build('?scenario=sentinel&autoplay=no&speed=10', zones);
  await press('Find a fix');
  expect(get('.yours-fix')).toHaveTextContent('No acknowledged write is lost.');
  expect(get('.yours-fix')).toHaveTextContent('until each zone has at most one of the 3');
  await press('Play the fix');
  await expectVerdict('Your Redis survives the loss of any host or zone');
});

test('a partial fix says what it gains, and names every command that it plays', async () => {
  await openOnBoard('?autoplay=no');
  await moveAll({ n1: 'z1', n2: 'z1', n3: 'z2', n4: 'z1', n5: 'z2', n6: 'z2' });
  await chooseFor('n4', 'Make it a replica of n1');
  await playAndAsk();
  await press('Find a fix');
  expect(get('.yours-fix')).toHaveTextContent('If zone 2 fails, your cluster recovers by itself.');
  expect(get('.yours-fix')).toHaveTextContent('CONFIG SET cluster-allow-replica-migration no');
  await press('Start anew with these servers');
  await expectVerdict(/^It takes two servers/);
});

test('the board names each role and keeps chosen zones, and a fix brings the servers that it needs', async () => {
  await openOnBoard('?autoplay=no');
  await moveAll({ n4: 'z1', n5: 'z2' });
  await remove('n3');
  await remove('n6');
  await chooseFor('n4', 'Make it a replica of n1');
  expect(pieces()).toEqual([
    'n1, master, in zone 1',
    'n4, replica of n1, in zone 1',
    'n2, master, in zone 2',
    'n5, replica of n2, in zone 2',
  ]);
  await playAndAsk();
  await expectVerdict(/fails, your cluster stays down/);
  await press('Find a fix');
  await press('Start anew with these servers');
  await expectCount('[data-node]', 6);
  await expectVerdict(/^It takes two servers/);
});

test('the board begins with the stage, and What if says what two masters cannot do', async () => {
  await openOnBoard('?scenario=sentinel&autoplay=no');
  expect(pieces().filter((piece) => piece.includes('sentinel'))).toHaveLength(3);
  await add('master', 2);
  await playAndAsk();
  await expectCount('[data-node]', 4);
  await expectVerdict('If n1 fails, your cluster stays down');
});
