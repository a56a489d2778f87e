// The field's list finds actions, settings, tools, topics and terms, and its first row is what Enter does.
import { describe, expect, test } from 'vitest';
import { create } from '../engine/index.ts';
import type { Action } from '../engine/index.ts';
import { loadCatalogue } from '../i18n/index.ts';
import { offerContextOf } from '../offers/actions/context.ts';
import { isPossible } from '../offers/actions/offer.ts';
import { menuOffers } from '../offers/menus/entries.ts';
import type { MenuContext } from '../offers/menus/entries.ts';
import { allOffersFor } from '../offers/menus/moreEntries.ts';
import { lessonNames } from '../runs/scenarios/lessonOrder.ts';
import { createFinder, currentOffer, fieldRows, withPlacesOf } from './finder.ts';
import { fixedFinds } from './finds.ts';
import type { Find } from './finds.ts';

const [en, ko] = await Promise.all([loadCatalogue('en'), loadCatalogue('ko')]);
/** Lessons without words, which only a term can lead to. */
const lessons = lessonNames.map((name): Find => ({
  target: { kind: 'lesson', name },
  titles: [''],
  synonyms: [],
  text: '',
}));
const find = createFinder([en, ko], lessons);

function worldOf(config: Parameters<typeof create>[0], ...actions: readonly Action[]): MenuContext {
  const simulation = create({ rate: 10, ...config }, 1);
  for (const action of actions) simulation.act(action);
  const { processes } = simulation;
  const survey = simulation.survey();
  return {
    ...offerContextOf({ ...survey, nodes: [...survey.nodes, ...survey.sentinels], run: simulation }),
    processes,
    preset: null,
    past: [],
  };
}

const worlds = {
  cluster: worldOf({ masters: 3, replicas: 1 }),
  dead: worldOf({ masters: 3, replicas: 1 }, { type: 'kill', id: 'n1' }),
  sentinel: worldOf({ deployment: 'sentinel', replicas: 2, sentinels: 3 }),
  orphans: worldOf({ deployment: 'replication', replicas: 2 }, { type: 'kill', id: 'n1' }),
  alone: worldOf({ deployment: 'standalone' }),
};
type World = keyof typeof worlds;

const idOf = ({ target }: Find): string =>
  target.kind === 'action'
    ? `${target.offer.kind} ${target.offer.who}`.trim()
    : `${target.kind} ${target.name}`;
const idsFor = (line: string, world: World = 'cluster', selection: string | null = null): string[] =>
  find(line, worlds[world], selection).map(idOf);

test.for<[string, string, World?]>([
  ['n4 master', 'promote n4'],
  ['kill n1', 'kill n1'],
  ['KILL  N2 ', 'kill n2'],
  ['kill the master', 'kill n1'],
  ['kill a replica', 'kill n4'],
  ['pause n2', 'freeze n2'],
  ['disconnect n3', 'cutOff n3'],
  ['restart n1', 'restart n1', 'dead'],
  ['CLUSTER FAILOVER', 'promote n4'],
  ['n3 slave of n2', 'follow n3', 'sentinel'],
  ['add a replica', 'newReplica n1'],
  ['add a fourth master', 'newMaster'],
  ['SLAVEOF NO ONE', 'promote n2', 'orphans'],
  ['replicaof no one', 'promote n2', 'orphans'],
  ['SLAVEOF NO ONE', 'promote n2', 'sentinel'],
  ['n1 죽이기', 'kill n1'],
  ['레플리카 추가', 'newReplica n1'],
  ['cluster-node-timeout', 'setting nodeTimeout'],
  ['maxmemory-policy allkeys-lru', 'setting memory'],
  ['replica-priority', 'setting priority', 'sentinel'],
  ['docker compose', 'tool share'],
  ['slave', 'term replica'],
  ['슬레이브', 'term replica'],
  ['SLAVEOF', 'term replicaof'],
  ['+sdown', 'term sdown'],
  ['oom', 'term maxmemory'],
  ['cluster down', 'term clusterdown'],
  ["READONLY You can't write against a read only replica.", 'term readonly'],
  ['(error) MOVED 3999 127.0.0.1:6381', 'term moved'],
  ['what is a quorum', 'term quorum'],
  ['what does sentinel do', 'topic sentinel-failover'],
])('"%s" finds %s first', ([line, id, world]) => expect(idsFor(line, world)[0]).toBe(id));

test.for<[string, RegExp, World?]>([
  ['crash n3', /^kill n3/],
  ['turn the power off on n2', /^unplug n2/],
  ['isolate n5', /^cutOff n5/],
  ['how do I add another master?', /^newMaster/],
  ['bring it back', /^restart n1/, 'dead'],
  ['n1 다시 살리기', /^restart n1/, 'dead'],
  ['n2 네트워크 끊기', /^cutOff n2/],
  ['n5를 마스터로', /^promote n5/],
  ['kill a sentinel', /^kill s1/, 'sentinel'],
  ['I want sentinels', /^newSentinels|^topic sentinel/, 'alone'],
  ['convert to cluster', /^makeCluster/, 'alone'],
  ['slow disk', /^stallDisk/],
  ['random failures', /^chaos/],
  ['bgsave', /^snapshot/],
  ['read from slaves', /^readFrom/],
  ['takeover', /^promoteUnvoted/],
  ['appendfsync always', /^setting fsync/],
  ['min-slaves-to-write', /^setting minReplicas/],
  ['down-after-milliseconds', /^setting downAfter/, 'sentinel'],
  ['change the quorum', /^setting quorum/, 'sentinel'],
  ['eviction policy', /^setting memory/],
  ['client retries', /^setting clientRetry/],
  ['노드 타임아웃 설정', /nodeTimeout/],
  ['copy link', /^tool share/],
  ['redis-cli', /^tool terminal/],
  ['response time', /^tool figures/],
  ['presentation', /^tool present/],
  ['공유', /^tool share/],
  ['why did I lose writes', /^topic lost|^term acknowledged/],
  ['curly braces', /^term hashTag/],
  ['thundering herd', /^term metastable/],
  ['가십이 뭐야', /^term gossip/],
  ['스플릿브레인', /^term splitBrain/],
  ['+odown master mymaster 10.0.0.1 6379 #quorum 2/2', /^term odown/, 'sentinel'],
  ["OOM command not allowed when used memory > 'maxmemory'.", /^term maxmemory/],
  [
    "redis.exceptions.ResponseError: CROSSSLOT Keys in request don't hash to the same slot",
    /^term crossslot/,
  ],
  ['failover how long', /nodeTimeout/],
  ['READONLY', /fixed-address/],
  ['MOVED 3999 127.0.0.1:6381', /^lesson moved/],
  ['OOM command not allowed', /too-big/],
  ['repl-backlog-size', /^lesson catching-up/],
  ['repl-backlog-size', /^setting backlog/, 'orphans'],
  ['election', /^lesson failover/],
  ['WAIT', /^lesson lost/],
  ['복제 지연', /lagging-replica/],
  ['+switch-master', /^scenario sentinel$/],
  ['min-slaves-to-write', /^scenario min-replicas/],
])('"%s" has %s among its first three finds', ([line, id, world]) => {
  expect(idsFor(line, world).slice(0, 3).join('\n')).toMatch(new RegExp(id, 'm'));
});

test.for(Object.keys(worlds) as World[])(
  'each entry of the menus of the %s world is found by its text',
  (name) => {
    const world = worlds[name];
    const offers = [
      ...[...world.nodes, null].flatMap((node) => allOffersFor(node, world)),
      ...(['add', 'world'] as const).flatMap((kind) => menuOffers({ kind }, world)),
    ].filter(isPossible);
    const missed = [en, ko]
      .flatMap((words) => offers.map((offer) => ({ offer, text: words.offers.names[offer.kind](offer) })))
      .filter(
        ({ offer, text }) => !idsFor(text, name).slice(0, 4).includes(`${offer.kind} ${offer.who}`.trim()),
      );
    expect(missed.map(({ text }) => text)).toEqual([]);
  },
);

test('only what is possible now is found, and a find ends with its possibility', () => {
  expect(idsFor('kill n1', 'dead')).not.toContain('kill n1');
  const target = find('kill n1', worlds.cluster, null)[0]?.target;
  if (target?.kind !== 'action') expect.fail();
  expect(currentOffer(target.offer, worlds.cluster)).toEqual(target.offer);
  expect(currentOffer(target.offer, worlds.dead)).toBeNull();
});

test('the selected node comes first, and a name is no prefix of another', () => {
  expect(idsFor('freeze it', 'cluster', 'n5')[0]).toBe('freeze n5');
  const large = worldOf({ masters: 10, replicas: 1 });
  expect(
    find('kill n1', large, null)
      .map(idOf)
      .filter((id) => id.startsWith('kill')),
  ).toEqual(['kill n1']);
  expect(find('kill n19', large, null).map(idOf)[0]).toBe('kill n19');
});

test('every term leads to a place that shows it', () => {
  const terms = fixedFinds([en], lessons).filter(({ target }) => target.kind === 'term');
  expect(terms.filter(({ shownBy }) => !shownBy?.length).map(idOf)).toEqual([]);
});

test('a question does not begin with an action', () => {
  for (const line of ['what if I kill the master', '마스터가 죽으면'])
    expect(idsFor(line)[0]).toMatch(/^topic/);
});

test.for([
  'SET name Ada',
  'GET user:1',
  'GTE name',
  'sett a b',
  'sett name Ada',
  'zzz qqq',
  '',
  '???',
  'constructor',
  'x'.repeat(100_000),
])('line %# finds nothing', (line) => expect(idsFor(line)).toEqual([]));

describe('the rows', () => {
  const rowsFor = (line: string, server: string | null = null, count = 6): string[] =>
    fieldRows(line, find(line, worlds.sentinel, server), server, count).map((row) =>
      'server' in row ? `send ${row.server ?? ''}`.trim() : idOf(row),
    );

  test.for(['quorum', 'set timeout', 'sentinel quorum', 'cluster down', 'failover how long', '"hot key"'])(
    '%s is sent, and the finds stand below',
    (line) => {
      expect(rowsFor(line)[0]).toBe('send');
      expect(rowsFor(line).length).toBeGreaterThan(1);
    },
  );

  test('a phrase begins with its best find, and can still be sent', () => {
    expect(rowsFor('kill n1', null, 2)).toEqual(['kill n1', 'send']);
    expect(rowsFor('zzz qqq')).toEqual(['send']);
  });

  test.for([
    ["READONLY You can't write against a read only replica.", 'term readonly'],
    ["CROSSSLOT Keys in request don't hash to the same slot", 'term crossslot'],
    ["OOM command not allowed when used memory > 'maxmemory'.", 'term maxmemory'],
  ] as const)('the pasted error %s begins with its term, and is no mistake', ([error, id]) => {
    expect(rowsFor(error)).not.toContain('send');
    for (const prefix of ['', '-', '(error) ']) expect(rowsFor(prefix + error)[0]).toBe(id);
  });

  test.for(['SET a "kill n1', "SET a 'OOM", "ZZZ don't"])('the open quote of %s comes first', (line) =>
    expect(rowsFor(line)[0]).toBe('send'),
  );

  test('an explained term gets the place that shows it, also in a short list', () => {
    const rows = fieldRows('election', find('election', worlds.cluster, null), null, 2);
    const more = withPlacesOf(['election', 'election'], rows).slice(rows.length);
    expect(more).toMatchObject([{ target: { kind: 'lesson', name: 'failover' } }]);
  });

  test('a command can go to the selected server, and a key cannot', () => {
    expect(rowsFor('SET name Ada', 'n2')).toEqual(['send', 'send n2']);
    expect(rowsFor('zzz', 'n2')).toEqual(['send']);
  });
});
