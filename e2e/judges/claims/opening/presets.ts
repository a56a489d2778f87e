// The claims of the presets' own first paragraphs: the fork does what the paragraph suggests, and the rest of the preset's script.
import { create } from '../../../../src/engine/index.ts';
import type { Instant, Note } from '../../../../src/engine/index.ts';
import { configAtStart } from '../../../../src/engine/config.ts';
import { presetNamed } from '../../../../src/runs/scenarios/presets.ts';
import type { PresetName } from '../../../../src/runs/scenarios/presets.ts';
import { actionOf } from '../../runs/randomRun.ts';
import type { Fork, Screen } from '../../runs/screens.ts';
import { truthOf } from '../labels/truth.ts';

type Claim = (copy: Fork, screen: Screen) => boolean;

/** A number waits so many seconds. */
const after =
  (steps: readonly (string | number)[], holds: (copy: Fork) => boolean): Claim =>
  (copy, { look }) => {
    const { simulation } = copy;
    for (const { at, action } of presetNamed(look.run.preset ?? '')?.timeline ?? []) {
      if (at <= look.at) continue;
      simulation.runUntil(at);
      simulation.act(action);
    }
    for (const step of steps)
      if (typeof step === 'number') simulation.runUntil((simulation.now + step * 1_000_000) as Instant);
      else if (simulation.act(actionOf(step)) !== null) return false;
    return holds(copy);
  };

const noted = (type: Note['type']) => (copy: Fork) => copy.notes.some((note) => note.type === type);
const lost = ({ simulation }: Fork): number => simulation.ledger().lost;
const keysOf = ({ simulation }: Fork): number => simulation.survey().nodes[0]?.keys ?? 0;
const refuses = ({ notes }: Fork): boolean =>
  notes.some((note) => note.type === 'clientError' && note.error.startsWith('NOREPLICAS'));
const onlyFirstWrites = ({ simulation }: Fork): boolean =>
  simulation.wholeLedger().every(({ by }) => by === 'n1');
/** The redirects and errors that the script's commands have got, in their order. */
const detours = ({ notes }: Fork): string =>
  notes
    .flatMap((note) => {
      if (note.process !== 'c1' && note.process !== 'n3') return [];
      if (note.type === 'redirectFollowed') return note.how;
      if (note.type === 'clientError') return note.error.split(' ', 1);
      return note.type === 'reply' && note.reply.type === 'error' ? note.reply.text.split(' ', 1) : [];
    })
    .join(' ');
/**
 * The claim that the run began with so many servers, each of which answers about 100 requests a second.
 * Opening paragraphs stay, so it is about the start.
 */
const isSlowed =
  (servers: number): Claim =>
  ({ simulation: { config, seed } }) => {
    const flooded = create({ ...configAtStart(config), rate: 1000, distribution: 'uniform' }, seed);
    flooded.runUntil(3_000_000 as Instant);
    const { nodes } = flooded.survey();
    return (
      nodes.length === servers &&
      nodes.every(({ role, load }) => role !== 'master' || Math.abs(load.answered - 100) < 10)
    );
  };
const appOf = ({ simulation }: Fork) =>
  simulation.survey().totals.app ?? { requests: NaN, failed: NaN, databaseQueries: NaN, ordersDoubled: NaN };
const healed = [20, 'heal', 30];

/** Null for a preset without a paragraph of its own. */
export const presetClaims: Readonly<Record<PresetName, Claim | null>> = {
  lab: null,
  'too-busy': isSlowed(1),
  'too-big': (copy, screen) =>
    isSlowed(1)(copy, screen) &&
    copy.simulation.config['value-size'] === 32_000 &&
    copy.simulation.config.parameters['maxmemory'] === '7mb',
  'scale-out': isSlowed(3),
  grow: isSlowed(1),
  'hot-key': isSlowed(6),
  cache: after([5], (copy) => {
    const { rate, 'database-rate': databaseRate } = copy.simulation.config;
    return rate === 200 && databaseRate === 100 && appOf(copy).databaseQueries < appOf(copy).requests / 4;
  }),
  'cache-sentinel': (copy, screen) =>
    after(['kill n1', 4], () => !noted('+promoted-slave')(copy))(copy, screen) &&
    after([4], noted('+promoted-slave'))(copy, screen),
  'cache-cluster': after(['kill n1', 20], (copy) => appOf(copy).failed < appOf(copy).requests / 20),
  orders: after(['cut n1 -> w1', 2, 'kill n1', 10], (copy) => appOf(copy).ordersDoubled > 0),
  'fixed-address': after(
    ['kill n1', 20],
    (copy) => noted('+promoted-slave')(copy) && !noted('appRecovered')(copy) && appOf(copy).failed > 300,
  ),
  alone: null,
  replicas: null,
  sentinel: null,
  'too-few-sentinels': null,
  'three-masters': null,
  'promote-replica': null,
  'sentinel-failover': null,
  'lost-writes': (copy, screen) => {
    const [master, replica] = copy.simulation.survey().nodes;
    const gap = (master?.keys ?? 0) - (replica?.keys ?? 0); // one write a second
    return Math.abs(gap - 3) <= 1 && after(['kill n1', 10], () => lost(copy) > 0)(copy, screen);
  },
  snapshot: (copy, screen) => {
    const written = keysOf(copy);
    const isBackAtFile = () => {
      const loaded = copy.notes.find((note) => note.type === 'loaded')?.keys ?? 0;
      return loaded > 0 && loaded < written && lost(copy) === written - loaded;
    };
    return after(['kill n1', 'restart n1', 0.1], isBackAtFile)(copy, screen);
  },
  'alone-rdb': after(['kill n1', 'restart n1', 0.1], (copy) => lost(copy) > 0 && keysOf(copy) > 10),
  'alone-aof': after([3, 'kill n1', 'restart n1', 1], (copy) => lost(copy) <= 1),
  'stale-reads': after([10], ({ simulation }) =>
    simulation.survey().clients.some((each) => each.staleReads > 0),
  ),
  chain: (copy, screen) => {
    const offsets = () =>
      copy.simulation
        .survey()
        .nodes.slice(2, 4)
        .map(({ offset }) => offset)
        .join();
    const { masterOf } = truthOf(copy.simulation);
    const isChain = masterOf('n4') === 'n3' && masterOf('n3') === 'n2';
    const before = after(['kill n2', 1], () => isChain)(copy, screen) && offsets();
    return after([3], () => offsets() === before)(copy, screen);
  },
  'min-replicas': after(['kill n2', 5], refuses),
  'catching-up': after(
    [6],
    ({ notes }) =>
      notes.flatMap(({ type }) => (type.endsWith('Resync') ? type : [])).join() ===
      'partialResync,fullResync',
  ),
  'two-masters': after([1], ({ simulation }) => {
    const writers = new Set(simulation.wholeLedger().map(({ by }) => by));
    const { nodes } = simulation.survey();
    return nodes.every(({ name, role }) => role === 'master' && writers.has(name));
  }),
  'split-brain': (copy, screen) =>
    after([20], onlyFirstWrites)(copy, screen) &&
    after(['heal', 30], () => noted('+promoted-slave')(copy) && lost(copy) > 500)(copy, {
      ...screen,
      look: { ...screen.look, at: copy.simulation.now },
    }),
  'split-brain-limited': after(healed, (copy) => refuses(copy) && lost(copy) < 250),
  'six-masters-two-replicas': after(['kill n1', 30], noted('promoted')),
  smallest: after(['kill n1', 30], (copy) => noted('fail')(copy) && !noted('promoted')(copy)),
  'lagging-replica': after(['kill n1', 30], (copy) => lost(copy) > 0),
  partition: after(healed, (copy) => lost(copy) > 0),
  reshard: after([1], (copy) => /ASK.* TRYAGAIN/.test(detours(copy))),
  'atomic-migration': after([1], (copy) => detours(copy) === 'MOVED' && noted('slotsTakenOver')(copy)),
  upgrade: after([2], ({ simulation, notes }) => {
    const { masterOf } = truthOf(simulation);
    const areReplaced = ['n1', 'n2', 'n3'].map(masterOf).join() === 'n4,n5,n6';
    return areReplaced && notes.some(({ type, process }) => type === 'copyUnreadable' && process === 'n1');
  }),
  'spare-replica': after(['kill n5', 20], ({ simulation }) =>
    ['n4', 'n7'].map(truthOf(simulation).masterOf).includes('n2'),
  ),
  'hash-tags': after([1], (copy) => detours(copy) === 'CROSSSLOT'),
  zones: after(['kill z1', 30], noted('promoted')),
  'sentinel-zones': after(['kill z1', 30], noted('+promoted-slave')),
};
