// The page as a slide, by keyboard alone, as a clicker in a lecture room sends it.
import { screen, waitFor } from '@testing-library/dom';
import { expect, onTestFinished, test, vi } from 'vitest';
import { FRAME_MS, pass } from '../clock.ts';
import {
  all,
  choose,
  click,
  find,
  get,
  node,
  openCatalogue,
  openMenuOf,
  press,
  textOf,
  texts,
  type,
} from '../controls.ts';
import { openPage, visit } from '../page.ts';
import { expectCount, expectNode, expectText, expectToContain, findWith } from '../waiting.ts';
import { addEmptyServer, buttons, isPlaying, untilRest } from './steps.ts';

const QUESTION = '.present-question';
const NEXT = '.present-press';
/** More presses than any scenario has stops. */
const MAX_PRESSES = 40;

/** Presses a key at each rest of the run, until an element has this text. */
async function pressUntil(key: string, selector: string, text: string): Promise<void> {
  for (let presses = 0; presses < MAX_PRESSES; presses++) {
    await untilRest();
    if (textOf(get(selector)).includes(text)) break;
    await type(key);
  }
  expect(get(selector)).toHaveTextContent(text);
}

/** Presses Continue until the large button suggests this action. */
const continueUntil = (action: string): Promise<void> =>
  waitFor(async () => {
    if (all('.present-skip').length > 0 && !isPlaying()) await type('{PageDown}');
    expect(get('.present-next')).toHaveTextContent(action);
  });

async function clickThrough(action: string): Promise<void> {
  await continueUntil(action);
  await type('{PageDown}');
  await waitFor(() => expect(texts('.present-next').join()).not.toContain(action));
}

test('the page opens as a slide by address or key; a clicker goes from event to event, and Escape leaves', async () => {
  const isPresenting = () => all('[data-presenting="true"]').length > 0;
  await openPage('?present&scenario=three-masters&seed=7&autoplay=no&t=2s&speed=0.01');
  expect(isPresenting()).toBe(true);
  expect(await find('.present-totals')).not.toHaveTextContent('without service');
  await clickThrough('Kill n1');
  await expectNode('n1', 'data-process', 'dead');
  await untilRest();
  for (const event of [
    'n1 does not answer',
    'n1 has failed',
    'n4 asks for votes',
    'n4 is the new master',
    'sends the client to n4',
    'n4 is the new master',
  ]) {
    await type('{PageDown}');
    await untilRest();
    await expectToContain('.sentence', event);
  }
  expect(node('n4')).toHaveAttribute('data-promoted', 'true');
  expect(node('n4')).toHaveAttribute('data-role', 'master');
  expect(texts(NEXT)).toEqual(['Next question']);
  expect(get('.sentence')).toHaveTextContent('without service');
  expect(get(QUESTION)).toHaveTextContent(/^What happens when a master dies\?/);
  for (const event of ['sends the client to n4', 'n4 is the new master', 'n4 asks for votes']) {
    await type('{PageUp}');
    await expectToContain('.sentence', event);
  }
  expect(node('n4')).toHaveAttribute('data-role', 'replica');

  for (const [key, blanks] of [
    ['b', 1],
    ['b', 0],
    ['.', 1],
    ['{PageUp}', 0], // brings the picture back, and takes no step
  ] as const) {
    await type(key);
    expect(all('.blank'), key).toHaveLength(blanks);
  }
  expect(get('.sentence')).toHaveTextContent('n4 asks for votes');
  await type('{Escape}');
  expect(isPresenting()).toBe(false);
  await type('p');
  expect(isPresenting()).toBe(true);
  await press('Close'); // without a keyboard
  expect(isPresenting()).toBe(false);
});

test('a teacher changes the scenario, sets a key, fails over by hand and adds a server without leaving', async () => {
  await openPage('?present&autoplay=no&speed=0.01');
  await openMenuOf('n2');
  expect(await screen.findByRole('menu')).not.toHaveTextContent('More');
  await type('{Escape}');
  await press('Type', 'button', get('.present-head'));
  await type('nowhere{Enter}');
  await expectToContain('.field-answer', 'nil');
  await clickThrough('Kill n1');
  await openCatalogue();
  await expectCount('.topic', 12);
  await press('What is a replica for?');
  await expectText('.headline', 'One master, one replica');

  await press('Type', 'button', get('.present-head'));
  await type('SET name Ada{Enter}');
  await expectToContain('.field-answer', 'OK');
  for (const action of ['Kill n1', 'Make n2 the master', 'Point the clients at n2'])
    await clickThrough(action);
  await expectNode('n2', 'data-role', 'master');
  await addEmptyServer();
  expect(await waitFor(() => node('n3'))).toBeVisible();
});

test('a typed command leaves the run paused, and a clicker’s key takes the keyboard back', async () => {
  await openPage('?present&scenario=lost-writes');
  await press('Type', 'button', await find('.present-head'));
  await type('GET e{Enter}');
  await expectToContain('.field-answer', 'answered');
  expect.soft(isPlaying()).toBe(false);
  await type('{PageUp}');
  expect.soft(all('.present-key')).toEqual([]);
  await type('b');
  expect(all('.blank')).toHaveLength(1);
});

test('a clicker has the same stops backwards and forwards again, also after a kill from a menu', async () => {
  async function step(key: string): Promise<string> {
    await type(key);
    await pass(10 * FRAME_MS);
    await untilRest();
    return `${Math.round(Number(get('.strip').getAttribute('aria-valuenow')) / 100)} ${textOf(get('.headline'))}`;
  }
  await openPage('?present&scenario=three-masters');
  await find('.present-next');
  const stops: string[] = [];
  while (stops.length < 5) stops.push(await step('{PageDown}'));
  await openMenuOf('n4');
  await choose(/^Kill n4/);
  stops.push(await step('{Shift}'));
  while (stops.length < MAX_PRESSES && texts(NEXT).join() !== 'Next question')
    stops.push(await step('{PageDown}'));
  const fromVote = stops.slice(3);
  for (const stop of fromVote.toReversed().slice(1)) expect.soft(await step('{PageUp}')).toBe(stop);
  for (const stop of fromVote.slice(1)) expect.soft(await step('{PageDown}')).toBe(stop);
});

test('two worlds on a slide have counters of their own, and the clicker goes through a script', async () => {
  await openPage('?present&scenario=split-brain&compare=split-brain-limited&autoplay=no');
  await clickThrough('Heal the network');
  expect(new Set(texts('.present-totals [data-figure="unserved"] dd')).size).toBe(2);
});

test('a clicker stops at each reply of a script, in both directions', async () => {
  await openPage('?present&scenario=hash-tags&autoplay=no&t=4.5s');
  await expectToContain('.headline', 'score belongs');
  for (const [key, headline] of [
    ['{PageDown}', 'CROSSSLOT'],
    ['{PageDown}', 'in braces'],
    ['{PageUp}', 'CROSSSLOT'],
  ] as const) {
    await type(key);
    await untilRest();
    await expectToContain('.headline', headline);
  }
});

test('a scenario waits for the first press, and its last press opens the next question', async () => {
  async function step(key: string, shown: readonly string[]): Promise<void> {
    for (const text of shown) {
      await untilRest();
      await type(key);
      await expectToContain('.scene', text);
    }
  }
  Object.defineProperty(HTMLElement.prototype, 'clientWidth', { value: 1600 }); // room for the longest captions
  await openPage('?present&scenario=catching-up');
  await step('{PageDown}', ['3 missing', 'Partial resync', 'is cut', 'Full resync']);
  await click(await findWith(NEXT, 'Next question'));
  expect(await waitFor(() => node('s1'))).toBeVisible();
  await step('{PageUp}', ['Full resync', 'is cut', 'Partial resync', '3 missing']);
});

test('the next question is the catalogue’s next, also after a run that has lost writes', async () => {
  await openPage('?present&scenario=fixed-address&speed=100');
  await pressUntil('{PageDown}', NEXT, 'Next question');
  await type('{PageDown}');
  await expectToContain(QUESTION, 'Can a write get lost?');
});

test('the last question ends the presentation, and Page Up walks back across questions', async () => {
  await openPage('?present&scenario=promote-replica&speed=100');
  await pressUntil('{PageDown}', QUESTION, 'What keeps a cluster running?');
  await pressUntil('{PageUp}', QUESTION, 'What does Sentinel do?');
  await pressUntil('{PageUp}', QUESTION, 'What is a replica for?');

  await openPage('?present&scenario=spare-replica&speed=100');
  await pressUntil('{PageDown}', NEXT, 'That was the last question');
  await type('{PageDown}');
  expect(get(NEXT)).toHaveAttribute('aria-disabled', 'true');
  expect(get(QUESTION)).toHaveTextContent('What keeps a cluster running?');
});

test("a scenario names its question, and a teacher's what-if leads on to its kill", async () => {
  await openPage('?scenario=sentinel-failover&present');
  expect(await find(QUESTION)).toHaveAccessibleName(/What does Sentinel do\?/);
  for (const name of ['s1', 's2']) {
    await openMenuOf(name);
    await choose(new RegExp(`^Kill ${name}`));
  }
  await continueUntil('Kill n1');
});

test('a scenario ends on its answer, and a link beside the counters shows what the repair does', async () => {
  await openPage('?present&scenario=partition');
  await find(NEXT);
  expect(buttons(/Heal the network/)).toEqual([]);
  await pressUntil('{PageDown}', NEXT, 'Next question');
  expect(texts(NEXT)).toEqual(['Next question']);
  expect(await find('.present-repair')).toHaveTextContent('Heal the network');
  await click(get('.present-repair'));
  await expectToContain('.stage', /\d+ writes lost/);
});

test('a press that comes before the scenario has opened acts at its opening time', async () => {
  // Time flies until the press, so the engine uses up each slice at once, and is still on its way.
  const now = performance.now.bind(performance);
  let readings = 0;
  const hurriedClock = vi.spyOn(performance, 'now').mockImplementation(() => now() + FRAME_MS * readings++);
  let pressedAtMs = Infinity;
  const observer = new MutationObserver(() => {
    const [kill] = all('.present-next');
    if (!kill) return;
    observer.disconnect();
    hurriedClock.mockImplementation(() => now() + FRAME_MS * readings);
    pressedAtMs = Number(get('.strip').getAttribute('aria-valuenow'));
    kill.click();
  });
  observer.observe(document, { subtree: true, childList: true, attributes: true });
  onTestFinished(() => observer.disconnect());
  await visit('?present&scenario=alone-rdb');
  await press(/^Bring n1 back/);
  expect(pressedAtMs).toBeLessThan(500);
  await expectToContain('.stage', /\d+ writes lost/);
});
