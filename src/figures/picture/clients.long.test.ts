// Clients in a paused picture: their cards, their arrows, and what they know.
import { describe, expect, test } from 'vitest';
import { sweep } from '../../../scripts/seeds.ts';
import type { ClientState } from '../../engine/client/state.ts';
import type { Scene } from '../../scene/diagram/shapes.ts';
import type { StageView } from '../../scene/stage/view.ts';
import { flow } from '../../scene/flow/index.ts';
import { ring } from '../../scene/ring/index.ts';
import { shards } from '../../scene/shards/index.ts';
import { pausedIn } from './testdata/paused.ts';

const cardsIn = ({ clients }: Scene) =>
  clients.map(({ lines }) => lines.map(({ text }) => text).join(' ')).toSorted();
const tableIn = ({ clients }: Scene) => clients.flatMap(({ table }) => table.map(({ text }) => text));
const raysIn = ({ rays }: Scene) => rays.map(({ kind, server }) => `${kind} ${server}`);

const underText = (view: StageView, lines: readonly string[], isAboutSlots: boolean) =>
  pausedIn(view, lines, null, undefined, { subject: { nodes: [], isAboutSlots } }).scene;

const shop = ['cluster seed=7', 'client c1 CLIENT SETNAME shop', 'client c1 SET score 7', 'run for=1s'];
const views: readonly StageView[] = [ring, shards, flow];

describe.each(views)('in $name', (view) => {
  test('a client keeps its name, the reply follows the command, and the arrow points to the server', () => {
    const { scene } = pausedIn(view, shop);
    expect(cardsIn(scene)).toEqual([expect.stringMatching(/^shop SET score.* → OK$/)]);
    expect(raysIn(scene)).toEqual(['again n1']);
    expect(tableIn(scene)).toEqual([]);
  });

  test('[V12] its slot table is stale after a failover, until a MOVED corrects it', () => {
    const failedOver = [...shop, 'node n4 CLUSTER FAILOVER', 'run for=7s'];
    expect(tableIn(pausedIn(view, failedOver).scene)).toEqual([]);
    expect(tableIn(underText(view, failedOver, true))).toEqual(['n1: old', 'n2', 'n3']);
    const { scene } = pausedIn(view, [...failedOver, 'client c1 GET score', 'run for=1s']);
    expect(tableIn(scene)).toEqual(['n1→n4', 'n2', 'n3']);
    expect(raysIn(scene)).toEqual(['moved n1', 'again n4']);
  });

  test('a lesson about something else shows no redirect or slot table, and a headline about a migration does', () => {
    const redirected = [
      ...shop,
      'node n4 CLUSTER FAILOVER',
      'run for=7s',
      'client c1 GET score',
      'run for=1s',
    ];
    const scene = underText(view, redirected, false);
    expect([raysIn(scene), tableIn(scene), scene.pills]).toEqual([['again n4'], [], []]);
    expect(scene).not.toHaveProperty('mark.angles');
    const subject = { nodes: ['n1', 'n4'], message: 'migration' } as const;
    expect(raysIn(pausedIn(view, redirected, null, undefined, { subject }).scene)).toContain('moved n1');
  });

  test.for(['node n2 REPLICAOF NO ONE', 'node n2 SET a 1', 'node n1 GET a', 'client c1 SET a 1'])(
    'the clients’ box and its stream stay as they are after %s',
    (command) => {
      const busy = ['replication replicas=1 rate=50', 'run for=2s'];
      const before = pausedIn(view, busy);
      const { scene, streams } = pausedIn(view, [...busy, command, 'run for=10ms']);
      expect(scene.clients.map(({ box }) => box.left)).toEqual(
        before.scene.clients.map(({ box }) => box.left),
      );
      expect(cardsIn(scene)).toEqual(['clients']);
      expect(streams.map(({ server }) => server)).toContain('n1');
    },
  );

  test('beside the clients’ box, a command and its reply stand at the arrow, except in the playground', () => {
    const typed = ['replication replicas=1 rate=50', 'run for=2s', 'client c1 SET a 1', 'run for=10ms'];
    const pillsIn = (isPlayground: boolean) =>
      pausedIn(view, typed, null, undefined, { isPlayground }).scene.pills.map(({ lines }) =>
        lines.join(' '),
      );
    expect([pillsIn(false), pillsIn(true)]).toEqual([['SET a 1 → OK'], []]);
  });

  test('both holders of a lock have their OK', () => {
    const { scene } = pausedIn(view, [
      'cluster cluster-node-timeout=500 seed=7',
      'client c1 CLIENT SETNAME Ada',
      'client c2 CLIENT SETNAME Grace',
      'cut n1 | n4',
      'client c1 SET lock:job Ada NX',
      'kill n1',
      'run for=4s',
      'client c2 SET lock:job Grace NX',
      'run for=1s',
    ]);
    expect(cardsIn(scene)).toEqual([
      expect.stringMatching(/^Ada SET.*OK/),
      expect.stringMatching(/^Grace SET.*OK/),
    ]);
  });

  test('a client asks a sentinel before its first command, and not before its second', () => {
    const first = ['sentinel replicas=1', 'client c1 SET a 1', 'run for=1s'];
    const { scene } = pausedIn(view, first);
    expect(raysIn(scene)).toEqual(['lookup s1', 'again n1']);
    expect(scene.pills.map(({ lines }) => lines.join(' '))).toEqual(['who is master? → n1']);
    expect(raysIn(pausedIn(view, [...first, 'client c1 GET a', 'run for=1s']).scene)).toEqual(['again n1']);
  });

  test('a published message reaches a subscriber of its channel on another server', () => {
    const listening = ['cluster replicas=0', 'node n1 SUBSCRIBE news', 'node n3 SUBSCRIBE sport'];
    const { scene, arrows } = pausedIn(view, [...listening, 'node n2 PUBLISH news hi', 'run for=1s']);
    expect(cardsIn(scene).filter((card) => card.includes('gets "hi"'))).toHaveLength(1);
    expect(raysIn(scene).toSorted()).toEqual(['again n2', 'delivery n1']);
    expect(arrows).toMatchObject([{ kind: 'publish', from: 'n2', to: 'n1' }]);
  });

  test('reads and writes have their own labels', () => {
    const { streams } = pausedIn(view, ['replication replicas=1 rate=50 read-from=replica', 'run for=3s']);
    expect(streams.map(({ label }) => label?.text)).toEqual(['writes', 'reads']);
  });
});

test('the headline does not deny that a published message is passed on', () => {
  const { said } = pausedIn(ring, ['cluster', 'client c1 PUBLISH news hi', 'run for=1s']);
  expect(said.line).toMatch(/^n3 passed it on/);
});

const events = [
  'kill n1',
  'kill n2',
  'node n6 CLUSTER FAILOVER',
  'client c1 GET a',
  'client c1 GET b',
  'client c2 GET c',
  'client c1 GET c',
];

test.each(sweep(40, 8))('[V12] a drawn slot table is that of its client: seed %i', (seed) => {
  const lines = [1, 2, 3, 4].flatMap((step) => [
    events[(seed + step * (1 + (seed % 6))) % events.length] ?? '',
    `run for=${1 + ((seed * step * 977) % 2500)}ms`,
  ]);
  const world = `cluster cluster-node-timeout=500 seed=${seed}${seed % 4 === 0 ? ' slot-table=empty' : ''}`;
  const { scene, done } = pausedIn(shards, [world, 'client c1 PING', ...lines], 'c1');
  const client = done.simulation.state.processes.find(({ name }) => name === 'c1')?.state;
  const { table, nodes } = client as ClientState;
  const drawn = scene.clients.find(({ name }) => name === 'c1')?.table ?? [];
  const owners = drawn.flatMap(({ first, last, server }) =>
    Array.from({ length: last + 1 - first }, () => server),
  );
  expect(owners).toHaveLength(table.length);
  expect(owners.findIndex((server, slot) => server !== (nodes[table[slot] ?? -1]?.name ?? null))).toBe(-1);
});
