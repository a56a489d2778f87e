// What the page says in worlds without a cluster, as a page to read: testdata/slotlessHeadlines.txt. `vitest -u` writes it anew
// after a change of texts. Commit a changed line only if it is true at that moment.
import { expect, test } from 'vitest';
import type { Action, Duration } from '../../engine';
import { english, loadCatalogue } from '../../i18n';
import { pageOf } from './testdata/looks';
import type { Played } from './testdata/looks';
import { heal, kill, restart, say } from './testdata/played';

const korean = await loadCatalogue('ko');

const cut = (from: readonly string[], ...to: readonly string[]): Action => ({
  type: 'cut',
  from,
  to,
  oneWay: false,
});
const alone = { deployment: 'standalone', masters: 1, replicas: 0 };
const copied = { deployment: 'replication', masters: 1, replicas: 2 };
const watched = { deployment: 'sentinel', masters: 1, replicas: 2, 'down-after-milliseconds': 1000 };
const guarded = { 'min-replicas-to-write': '1', 'min-replicas-max-lag': '1' };

const pages: Readonly<Record<string, Played>> = {
  'One server, and its append-only file': {
    config: { ...alone, parameters: { appendonly: 'yes' } },
    acts: [
      [2, kill('n1')],
      [3, restart('n1')],
    ],
    until: 5,
  },
  'A replica is promoted by hand': {
    config: copied,
    acts: [
      [1, kill('n1')],
      [2, say('n2', 'REPLICAOF NO ONE')],
      [3, say('n3', 'REPLICAOF 127.0.0.1 7001')],
    ],
    until: 5,
  },
  'A replica reads old values': {
    config: { ...copied, reads: 0.5, rate: 100, 'read-from': 'any' },
    acts: [[1, { type: 'link', from: 'n1', to: 'n3', latency: 2_000_000 as Duration }]],
    until: 5,
  },
  'A master without replicas takes no writes': {
    config: { ...copied, replicas: 1, parameters: guarded },
    acts: [
      [1, kill('n2')],
      [4, restart('n2')],
    ],
    until: 6,
  },
  'Sentinels replace the master, which comes back': {
    config: watched,
    acts: [
      [1, kill('n1')],
      [8, restart('n1')],
    ],
    until: 20,
  },
  'Two masters at once': {
    config: { ...watched, reads: 0.2 },
    acts: [
      [1, cut(['n1', 'w1'], 'n2', 'n3', 's1', 's2', 's3')],
      [8, heal],
    ],
    until: 20,
  },
  'Too few sentinels': {
    config: { ...watched, sentinels: 2, quorum: 1 },
    acts: [
      [1, kill('s2')],
      [2, kill('n1')],
    ],
    until: 5,
  },
  'Only one sentinel loses its line to the master': {
    config: { ...watched, 'down-after-milliseconds': 2000 },
    acts: [[1, cut(['s1'], 'n1')]],
    until: 4,
  },
};

test('the page reads', async () => {
  const texts = Object.entries(pages).map(
    ([name, played]) => `# ${name}\n${pageOf(played, [english, korean])}\n`,
  );
  await expect(texts.join('\n')).toMatchFileSnapshot('testdata/slotlessHeadlines.txt');
});
