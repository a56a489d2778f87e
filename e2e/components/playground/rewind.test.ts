// Time both ways: act in the past, find the old future again, compare the two, undo, and go back to a run that was left.
import { screen, waitFor } from '@testing-library/dom';
import { expect, test, vi } from 'vitest';
import { pass } from '../clock.ts';
import {
  all,
  choose,
  chooseAction,
  click,
  find,
  get,
  jumpTo,
  node,
  openTimeMenu,
  openTool,
  press,
  textOf,
  texts,
  type,
  user,
} from '../controls.ts';
import { openPage, reload } from '../page.ts';
import { expectCount, expectNode, expectText, expectToContain, findWith } from '../waiting.ts';
import { buttons, menuItem } from './steps.ts';

const CLOCK = '.transport .clock';
const untilMark = (mark: RegExp) =>
  waitFor(() => expect(get('.strip').getAttribute('aria-valuetext')).toMatch(mark));

/** All that the page says of this instant. */
const told = () => [
  ...['#panel', '.counters', CLOCK].map((part) => textOf(get(part))),
  all('.strip-mark').length,
];

async function toldAtRest() {
  await pass(1000);
  return told();
}

/** The menu of the time bar offers to compare the run with each of its other branches. */
async function expectBranches(count: number): Promise<void> {
  await openTimeMenu();
  await waitFor(() => expect(buttons(/^Compare with/, get('.time-menu'))).toHaveLength(count - 1));
  await type('{Escape}');
}

/** Standing still at the takeover of n4, whose master n1 was killed at 2 s. */
async function failedOver(): Promise<void> {
  await openPage('?scenario=three-masters&seed=7&speed=10&autoplay=no&t=2s');
  await untilMark(/^2.0 s/);
  await press('Kill n1');
  await jumpTo('n4 becomes master');
}

/** From the fault on: n2 is killed as well, a second after n1. */
async function otherVersion(): Promise<void> {
  const strip = get('.strip');
  vi.spyOn(strip, 'getBoundingClientRect').mockReturnValue(new DOMRect(0, 0, 300, 40)); // for thirty seconds
  await user().pointer({ keys: '[MouseLeft]', target: strip, coords: { clientX: 30 } });
  await expectText(CLOCK, '0:03.0');
  await chooseAction('n2', 'Kill n2');
  await expectBranches(2);
}

async function compareVersions(): Promise<void> {
  await failedOver();
  await otherVersion();
  await openTimeMenu();
  await press('Compare with “The first run”');
}

test('what was done otherwise leaves all that is told of the old future as it was', async () => {
  await failedOver();
  await type('{End}', get('.strip'));
  const before = await toldAtRest();
  await otherVersion();
  expect(node('n4')).toHaveAttribute('data-role', 'replica');
  await openTimeMenu();
  await press('Switch to “The first run”');
  await type('{Escape}');
  await type('{End}', get('.strip'));
  expect(await toldAtRest()).toEqual(before);
});

test('two versions stand side by side in step, with their first difference and what each cost', async () => {
  await compareVersions();
  await find('.other-pane [data-node="n2"][data-process="up"]');
  await expectCount('.strip-difference', 1);
  await expectToContain('.other-pane .world-name', 'The first run');
  await find('.other-pane [data-node="n4"][data-role="master"]');
  for (const skip of buttons('Skip to the result')) await click(skip);
  await click(await screen.findByText(/What this rests on/));
  await press(/First difference at 0:0[23]\.\d\. Only in A: Kill n2$/);
  await expectText(CLOCK, '0:03.0');
  await press('Stop comparing');
  expect(all('.other-pane')).toEqual([]);
});

test('the Compare tool offers the other branch', async () => {
  await failedOver();
  await otherVersion();
  await openTool('Compare');
  await press('Compare with “The first run”');
  await expectToContain('.other-pane .world-name', 'The first run');
});

test('two compared branches are still told apart where their address is opened anew', async () => {
  await compareVersions();
  await find('.other-pane');
  await pass(1000); // the address follows the page with a delay
  expect(location.href).toMatch(/#/);
  await openPage(location.href);
  await waitFor(() =>
    expect(texts('.main .world-name')).toEqual([
      expect.stringMatching(/Kill n2 at 0:0[23]/),
      expect.stringContaining('Without “Kill n2”'),
    ]),
  );
});

test('everything is done by keyboard: undo, redo, events and steps both ways, tenths', async () => {
  await failedOver();
  const before = await toldAtRest();
  await type('{Control>}z{/Control}');
  await expectNode('n1', 'data-process', 'up');
  await expectText(CLOCK, '0:02.0');
  await openTimeMenu();
  expect(menuItem('Redo Kill n1')).toBeVisible();
  await type('{Escape}');
  await type('{Control>}{Shift>}Z{/Shift}{/Control}');
  await waitFor(() => expect(told()).toEqual(before));
  await untilMark(/n4 becomes master/);
  for (const mark of [/n4 asks for votes/, /n1 has failed/, /n1 is suspected/, /you: Kill n1/]) {
    await type('[[');
    await untilMark(mark);
  }
  await type(']');
  await untilMark(/n1 is suspected/);
  await type('0');
  await expectText(CLOCK, '0:00.0');
  await openTimeMenu();
  await user().selectOptions(screen.getByRole('combobox', { name: 'Step by step' }), 'cron');
  await press('Next tenth of a second');
  await type('{Escape}');
  await expectText(CLOCK, '0:00.1');
  await type('.', get('.strip')); // as far as the last step
  await expectText(CLOCK, '0:00.2');
  await press('Menu');
  await press('Single-key shortcuts', 'checkbox');
  await type('{Escape}');
  await type(']'); // no event: letters are switched off
  await type('{ArrowRight}');
  await expectText(CLOCK, '0:00.5');
});

test('seeing it again, starting over and another seed throw nothing away', async () => {
  await failedOver();
  await type('w');
  await expectNode('n4', 'data-role', 'replica');
  await press('Start again');
  await expectNode('n1', 'data-process', 'up');
  await find('.time-end[data-of-use="true"]'); // without an action, the menu appears only in a long run
  await expectBranches(2);
  await openTimeMenu();
  await choose(/^Another seed/);
  const back = await findWith('button', 'Back to your run');
  await find('.time-end[data-of-use="true"]');
  await expectBranches(1);
  await click(back);
  await expectBranches(2);
});

test('a reload returns to the run with all its versions, and storage that is forbidden hurts nobody', async () => {
  await failedOver();
  await otherVersion();
  const before = await toldAtRest();
  await reload();
  await expectNode('n2', 'data-process', 'dead');
  await expectBranches(2);
  await click(node('n2'));
  await waitFor(() => expect(told()).toEqual(before));
  const refusals = (['localStorage', 'sessionStorage'] as const).map((place) =>
    vi.spyOn(window, place, 'get').mockImplementation(() => {
      throw new DOMException('forbidden', 'SecurityError');
    }),
  );
  try {
    await failedOver();
    expect(buttons('Back to your run')).toEqual([]);
  } finally {
    for (const refusal of refusals) refusal.mockRestore();
  }
});
