// Sentinel beside a cluster, as a ready-made comparison.
import { waitFor, within } from '@testing-library/dom';
import { expect, test } from 'vitest';
import { linkToSentinelOrCluster } from '../../browser/views/comparisonLink.ts';
import { all, chooseAction, fill, find, get, openTab, openTool, press, type } from '../controls.ts';
import { openPage, reload } from '../page.ts';
import { expectNode, expectTexts, expectToContain } from '../waiting.ts';
import { CARD, card, openForResult, skipToResult } from './comparing.ts';

const DOWN_AFTER = '[data-setting="downAfter"]';

test('Sentinel or Cluster keeps my timeout through a fault and a reload', async () => {
  const downAfter = () => within(get(DOWN_AFTER));
  const untilBothDead = () =>
    waitFor(() => expect(all('.main .hs-node[data-process="dead"]')).toHaveLength(2));
  await openPage();
  await openTool('Compare');
  await press(/^Sentinel or Cluster\?/);
  await waitFor(() => expect(location.href).toMatch(/\?compare=sentinel-or-cluster$/));
  await openForResult(`${location.href}&lang=en`);
  await expectTexts('.world-name', 'A Sentinel', 'B Cluster');

  await openTab('Settings');
  expect(downAfter().getByRole('radio', { name: /^30\ss \(default\)$/ })).toBeChecked();
  await fill(downAfter().getByRole('textbox'), '2 days');
  await type('{Enter}');
  expect(downAfter().getByRole('alert')).toHaveTextContent(/from 1\sms to 60\smin/);
  await fill(downAfter().getByRole('textbox'), '7,500 ms');
  await type('{Enter}');
  await waitFor(() => expect(location.href).not.toMatch(/compare=sentinel-or-cluster/));
  await expectTexts('.world-name', 'A Sentinel', 'B Cluster');
  expect(document.body).not.toHaveTextContent(/Not done/i);

  await chooseAction('n1', 'Kill n1');
  await untilBothDead();
  await reload();
  await untilBothDead();
  await openTab('Settings');
  await find(DOWN_AFTER);
  expect(downAfter().getByRole('radio', { name: /^7\.5\ss$/ })).toBeChecked();
});

test('Back returns to the result after going on with the cluster', async () => {
  await openForResult(await linkToSentinelOrCluster('none', 'kill'));
  await skipToResult();
  await waitFor(() => expect(location.hash).toMatch(/#./));
  const comparison = location.href;
  await press('Continue with B', 'button', card());
  expect(all('.other-pane')).toEqual([]);
  await expectNode('n1', 'data-process', 'dead');
  await waitFor(() => expect(location.href).not.toBe(comparison));
  history.back();
  await expectToContain(CARD, 'A master is killed');
});
