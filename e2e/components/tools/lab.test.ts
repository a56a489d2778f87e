// The lab: the picture follows the servers that a person starts.
import { waitFor } from '@testing-library/dom';
import { expect, test } from 'vitest';
import { all, fill, find, get, headline, openTool, press, type } from '../controls.ts';
import { enter, line, openLab, untilOutput } from './terminal.ts';

const untilHeadline = (text: string) => waitFor(() => expect(headline()).toBe(text));

test('the lab begins empty, and follows its servers from one deployment to the next', async () => {
  await openLab();
  await untilHeadline('No server runs yet');
  expect(all('.key-field')).toEqual([]);
  await enter('redis-server --save "" &');
  await untilHeadline('6379 has all keys');
  expect(get('.key-field')).toBeVisible();
  await press('Close', 'button', get('.panel-head'));
  expect(get('.counters')).toHaveTextContent('without service');
  expect(get('.counters')).not.toHaveTextContent('errors');
  await openTool('Terminal');
  await find('.terminal-entry input');
  await enter('pkill redis-server; redis-server --port 7000 --cluster-enabled yes &');
  await untilHeadline('7000 runs in cluster mode, without slots');
  expect(get('.hs-stage')).toHaveAttribute('data-deployment', 'cluster');
  expect(get('.hs-stage')).not.toHaveTextContent('6379');
});

test('[T21] a benchmark leaves the page free, and Ctrl-C ends it', async () => {
  await openLab();
  await enter(
    'redis-server --daemonize yes; redis-benchmark -t get -n 100 -q; redis-benchmark -n 100000 -c 1',
  );
  await untilOutput(/GET: [\d.]+ requests per second/);
  await type('{Control>}c{/Control}', line());
  await enter('echo status $?');
  await untilOutput('status 130');
  await fill(line(), 'redis-b');
  await type('{Tab}');
  await waitFor(() => expect(line()).toHaveValue('redis-benchmark'));
});
