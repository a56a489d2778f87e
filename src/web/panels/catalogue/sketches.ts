// The signs of the legend that no thumbnail has, as strokes in a box of 56 × 36, and the views that draw them.
import type { SketchedSign } from '../../../i18n/texts/panels/topics.ts';
import type { StageViewName } from '../../../runs/urls/query.ts';
import { conditionIcons } from '../../../scene/draw/conditionIcons.ts';
import {
  arrow,
  band,
  box,
  bracket,
  circle,
  color,
  dottedLink,
  file,
  icon,
  labelledArrow,
  laneHead,
  line,
  paleTile,
  person,
  solid,
  tile,
} from './strokes.ts';
import type { Stroke } from './strokes.ts';

interface Sketch {
  readonly views: readonly (StageViewName | 'sequence')[];
  /** The kinds of deployment that have the sign, if not all do. */
  readonly deployments?: readonly string[];
  /** The jobs of the workload that have the sign, if it needs one. */
  readonly jobs?: readonly string[];
  readonly strokes: readonly Stroke[];
  /** The word in the middle of the sign, and its colour. */
  readonly word?: readonly [text: string, tone: string];
}

const views = ['ring', 'shards', 'flow'] as const;
const cluster = ['cluster'];
const withReplicas = ['cluster', 'sentinel', 'replication'];
const withElections = ['cluster', 'sentinel'];

export const sketches: Readonly<Record<SketchedSign, Sketch>> = {
  lane: { views: ['sequence'], strokes: [line(`${laneHead}M28,14v22`, 'shard-0')] },
  masterLane: {
    views: ['sequence'],
    strokes: [solid(laneHead, 'shard-0'), { d: 'M25,15h6v21h-6z', fill: color('shard-0'), fillOpacity: 0.5 }],
  },
  deadLane: { views: ['sequence'], strokes: [line('M28,3V33', 'shard-0', '2 7')] },
  frozenLane: { views: ['sequence'], strokes: [line('M28,2V34', 'shard-0', '8 4')] },
  message: { views: ['sequence'], strokes: [line('M4,16L45,19', 'ink'), solid('M45,16l7,4l-8,2z', 'ink')] },
  messageUnderWay: {
    views: ['sequence'],
    strokes: [line('M4,16L52,20', 'ink', '5 3'), line('M44,15l8,5l-9,3', 'ink')],
  },
  event: { views: ['sequence'], strokes: [line('M28,2V34', 'shard-0'), solid(circle(28, 5), 'suspected')] },
  action: { views: ['sequence'], strokes: [{ ...line(band, 'quiet'), fill: color('surface') }] },
  wait: { views: ['sequence'], strokes: [{ d: band, fill: color('road') }] },
  lostMessage: {
    views: ['sequence'],
    strokes: [line('M4,16L38,19', 'ink'), line('M34,15l8,8m0,-8l-8,8', 'failed')],
  },
  clients: {
    views,
    strokes: [{ ...line('M13,8h30a10,10 0 0 1 0,20h-30a10,10 0 0 1 0,-20', 'ink'), fill: color('surface') }],
    word: ['app', 'ink'],
  },
  people: {
    views: ['shards'],
    jobs: ['cache', 'orders'],
    strokes: [
      { d: person(9), fill: color('ink'), fillOpacity: 0.78 },
      line(person(28), 'suspected'),
      { d: person(47), fill: color('failed'), fillOpacity: 0.25 },
      line('M41,13l12,12m0,-12l-12,12', 'failed'),
    ],
  },
  database: {
    views: ['shards'],
    jobs: ['cache'],
    strokes: [
      line('M14,8a14,4 0 0 0 28,0a14,4 0 0 0 -28,0v20a14,4 0 0 0 28,0v-20M14,18a14,4 0 0 0 28,0', 'quiet'),
    ],
  },
  zone: {
    views,
    strokes: [
      { ...line('M2,4h24v28h-24z', 'road-edge'), fill: color('road') },
      { ...line('M30,4h24v28h-24z', 'failed', '4 3'), fill: color('road') },
      solid(circle(14, 5), 'shard-0'),
    ],
  },
  storage: {
    views: ['ring'],
    deployments: ['standalone'],
    strokes: [
      line('M4,3h48v13h-48zM4,20h48v13h-48z', 'heartbeat'),
      { d: 'M4,3h38v13h-38zM4,20h24v13h-24z', fill: color('shard-0'), fillOpacity: 0.3 },
    ],
  },
  rdbFile: {
    views: ['flow'],
    deployments: ['standalone'],
    strokes: [{ ...line(file, 'heartbeat'), fill: color('surface') }],
    word: ['RDB', 'ink'],
  },
  aofFile: {
    views: ['flow'],
    deployments: ['standalone'],
    strokes: [{ ...line(box, 'heartbeat'), fill: color('surface') }],
    word: ['AOF', 'ink'],
  },
  loaded: {
    views: ['flow'],
    deployments: ['standalone'],
    strokes: [line('M28,33V4m-5,5l5,-5l5,5', 'agreed')],
  },
  unsaved: {
    views: ['flow'],
    deployments: ['standalone'],
    strokes: [{ ...line(tile, 'suspected'), fill: color('at-risk') }],
  },
  unservedRange: {
    views: ['shards'],
    deployments: cluster,
    strokes: [
      { d: 'M3,9h50v18h-50z', fill: color('shard-0'), fillOpacity: 0.16 },
      line('M8,24l7,-12M19,24l7,-12M30,24l7,-12M41,24l7,-12', 'failed'),
    ],
  },
  migratingRange: {
    views: ['ring', 'shards'],
    deployments: cluster,
    strokes: [
      solid('M4,7h48v10h-48z', 'shard-2'),
      line('M12,22h32v8h-32z', 'shard-1', '4 3'),
      solid('M12,22h16v8h-16z', 'shard-1'),
    ],
  },
  hotKey: {
    views: ['ring'],
    strokes: [solid('M6,5h44v10h-44z', 'shard-1'), solid('M28,20l7,11h-14z', 'suspected')],
  },
  hotKeyPin: {
    views: ['shards'],
    deployments: cluster,
    strokes: [
      line('M14,3h28v12h-28z', 'shard-1'),
      solid('M6,23h44v10h-44z', 'shard-1'),
      line('M28,15V34', 'ink'),
    ],
  },
  frozen: { views, strokes: [line('M23,6h10l7,7v10l-7,7h-10l-7,-7v-10z', 'frozen')] },
  outside: {
    views,
    deployments: cluster,
    strokes: [{ ...line(circle(28, 12), 'quiet'), fill: color('road') }],
  },
  candidate: {
    views,
    deployments: withElections,
    strokes: [
      { d: circle(28, 16), fill: color('asking'), fillOpacity: 0.16 },
      { ...line(circle(28, 12), 'asking'), fill: color('surface') },
    ],
  },
  countdown: {
    views,
    deployments: withElections,
    strokes: [
      { ...line(circle(28, 15), 'road-edge'), strokeWidth: 3 },
      { ...line('M28,3A15,15 0 1 1 15,25.5', 'asking'), strokeWidth: 3 },
      line(circle(28, 9), 'shard-0'),
    ],
  },
  promoted: {
    views,
    deployments: withReplicas,
    strokes: [{ ...solid(circle(28, 15), 'agreed'), fillOpacity: 0.2 }, solid(circle(28, 10), 'shard-0')],
  },
  condition: {
    views,
    strokes: [solid(circle(28, 12), 'suspected'), icon(conditionIcons.busy, 'paper')],
  },
  suspicion: {
    views,
    deployments: withElections,
    strokes: [
      { ...line('M30,3A15,15 0 0 1 30,33', 'suspected'), strokeWidth: 3 },
      { ...line('M26,3A15,15 0 0 0 26,33', 'road-edge'), strokeWidth: 3 },
      line(circle(28, 9), 'failed', '4 3'),
    ],
  },
  ballots: {
    views,
    deployments: withElections,
    strokes: [
      solid(circle(16, 9), 'agreed'),
      line('M12,18l3,3.5l6,-6.5', 'surface'),
      line(circle(40, 9), 'asking', '4 2'),
    ],
  },
  seats: {
    views,
    deployments: withElections,
    strokes: [solid(circle(16, 9), 'asking'), line(circle(40, 9), 'failed', '3 3')],
  },
  dots: {
    views: ['ring'],
    deployments: withElections,
    strokes: [
      solid(circle(10, 2), 'heartbeat'),
      solid('M28,13l5,5l-5,5l-5,-5z', 'suspected'),
      solid('M46,13l5,5l-5,5l-5,-5z', 'failed'),
    ],
  },
  serverMessage: {
    views,
    deployments: withElections,
    strokes: labelledArrow('asking'),
  },
  behind: {
    views,
    deployments: withReplicas,
    strokes: [dottedLink('M2,18H18M38,18H54', 'shard-0'), line(`${circle(28, 7)}M28,14v4h3`, 'suspected')],
  },
  brokenLink: {
    views,
    deployments: withReplicas,
    strokes: [dottedLink('M2,18H20M36,18H54', 'failed'), line('M31,10L25,26', 'failed')],
  },
  fullResync: {
    views,
    deployments: withReplicas,
    strokes: [
      { ...line('M0,18H12', 'shard-0'), strokeWidth: 4 },
      dottedLink('M46,18H56', 'shard-0'),
      solid(file, 'shard-0'),
    ],
    word: ['RDB', 'on-shard'],
  },
  request: { views, strokes: arrow('quiet') },
  command: { views, strokes: arrow('agreed') },
  refusal: { views, strokes: arrow('failed', '1.5 4') },
  lock: {
    views,
    strokes: [line('M23,16v-4a5,5 0 0 1 10,0v4', 'agreed'), solid('M20,16h16v13h-16z', 'agreed')],
  },
  redirect: { views, deployments: cluster, strokes: arrow('redirected', '7 5') },
  slotTable: {
    views,
    deployments: cluster,
    strokes: [
      line('M3,11h14v14h-14z', 'suspected', '4 2'),
      solid('M21,11h14v14h-14z', 'shard-1'),
      solid('M39,11h14v14h-14z', 'shard-2'),
    ],
  },
  pin: {
    views: ['ring', 'shards'],
    deployments: cluster,
    strokes: [solid('M6,19h44v10h-44z', 'shard-1'), { ...line('M28,6V33', 'ink'), strokeWidth: 3.5 }],
  },
  value: { views, strokes: [{ ...line(box, 'ink'), fill: color('surface') }], word: ['42', 'ink'] },
  otherValue: {
    views,
    strokes: [{ ...line(box, 'suspected', '4 2.5'), fill: color('surface') }],
    word: ['41', 'ink'],
  },
  mesh: {
    views: ['ring'],
    deployments: cluster,
    strokes: [line('M13,18H43', 'quiet'), solid(circle(8, 5), 'shard-0'), solid(circle(48, 5), 'shard-1')],
  },
  key: { views: ['shards'], strokes: [solid(box, 'shard-0')], word: ['cart', 'on-shard'] },
  keyCopy: {
    views: ['shards'],
    deployments: withReplicas,
    strokes: [{ ...line(box, 'shard-0'), fill: color('surface') }],
    word: ['cart', 'ink'],
  },
  lostKey: {
    views: ['shards'],
    strokes: [line(box, 'failed', '3 3'), { ...line('M11,18H45', 'failed'), strokeWidth: 1 }],
    word: ['cart', 'failed'],
  },
  evicted: {
    views: ['shards'],
    strokes: [
      line('M6,4V32H32V4', 'failed'),
      {
        d: 'M9,7h9v10h-9zM20,7h9v10h-9zM9,19h9v10h-9zM20,19h9v10h-9zM37,9h9v9h-9z',
        fill: color('shard-0'),
        fillOpacity: 0.6,
      },
      { d: 'M42,24h9v9h-9z', fill: color('shard-0'), fillOpacity: 0.3 },
    ],
  },
  oldRim: { views: ['shards'], strokes: [line('M13,3V33H43V3', 'ink'), line('M13,18H43', 'ink', '4 3')] },
  ribbon: {
    views: ['shards'],
    deployments: cluster,
    strokes: [
      solid('M4,3h48v6h-48z', 'shard-1'),
      { d: 'M24,9h8v17h-8z', fill: color('shard-1'), fillOpacity: 0.2 },
      line('M15,35v-9h26v9', 'road-edge'),
    ],
  },
  oldPlace: {
    views: ['shards'],
    deployments: withReplicas,
    strokes: [
      line('M3,7h22v22h-22z', 'shard-0', '4 3'),
      line('M26,18H45', 'ink'),
      solid('M45,14l7,4l-7,4z', 'ink'),
    ],
  },
  keysMove: {
    views: ['shards'],
    deployments: cluster,
    strokes: [line('M8,10V26H46V10m-4,6l4,-6l4,6', 'ink')],
  },
  oldLimit: {
    views: ['shards'],
    strokes: [
      solid('M4,12h30v10h-30z', 'shard-0'),
      line('M24,11h28v12h-28', 'agreed'),
      line('M24,6V30', 'ink'),
    ],
  },
  drained: {
    views: ['shards'],
    deployments: ['standalone', 'replication', 'sentinel'],
    strokes: [line('M14,6h28v21h-28z', 'shard-0', '4 3'), line('M3,31H53', 'road-edge')],
  },
  folded: {
    views: ['flow'],
    strokes: [solid(tile, 'shard-0')],
    word: ['+4', 'on-shard'],
  },
  pale: { views: ['flow'], strokes: [paleTile] },
  overwritten: {
    views: ['flow'],
    strokes: [paleTile, { ...line('M18,18H38', 'ink'), strokeWidth: 1 }],
    word: ['41', 'ink'],
  },
  backlog: { views: ['flow'], strokes: [{ ...solid('M4,7h48v22h-48z', 'agreed'), fillOpacity: 0.25 }] },
  bracket: { views: ['flow'], strokes: bracket('agreed') },
  order: { views: ['flow'], jobs: ['orders'], strokes: [solid(tile, 'shard-0')], word: ['17', 'on-shard'] },
  doubledOrder: { views: ['flow'], jobs: ['orders'], strokes: bracket('failed') },
  placedAnyway: { views: ['flow'], jobs: ['orders'], strokes: bracket('suspected') },
  watch: { views: ['flow', 'shards'], deployments: ['sentinel'], strokes: arrow('heartbeat') },
  watchDown: { views: ['flow', 'shards'], deployments: ['sentinel'], strokes: arrow('suspected', '2 4') },
  healedCut: { views: ['flow'], deployments: withReplicas, strokes: [line('M3,18H53', 'quiet', '6 6')] },
  promotion: { views: ['flow', 'shards'], deployments: ['sentinel'], strokes: labelledArrow('agreed') },
};
