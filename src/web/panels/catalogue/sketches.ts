// The signs of the legend that no thumbnail has, as strokes in a box of 56 × 36, and the views that draw them.
import type { SketchedSign } from '../../../i18n/texts/panels/topics';
import type { StageViewName } from '../../../runs/share/query';
import { conditionIcons } from '../../../scene/draw/conditionIcons';

/** The attributes of an SVG path. */
interface Stroke {
  readonly d: string;
  readonly stroke?: string;
  readonly fill?: string;
  readonly fillOpacity?: number;
  readonly strokeWidth?: number;
  readonly strokeDasharray?: string;
  readonly transform?: string;
}

interface Sketch {
  readonly views: readonly (StageViewName | 'sequence')[];
  /** The kinds of deployment that have the sign, if not all do. */
  readonly deployments?: readonly string[];
  /** The jobs of the workload that have the sign, if it needs one. */
  readonly jobs?: readonly string[];
  readonly strokes: readonly Stroke[];
}

const color = (name: string): string => `var(--hs-${name})`;
const line = (d: string, tone: string, strokeDasharray?: string): Stroke => ({
  d,
  stroke: color(tone),
  strokeDasharray,
});
const solid = (d: string, tone: string): Stroke => ({ ...line(d, tone), fill: color(tone) });

const circle = (x: number, r: number): string =>
  `M${x - r},18a${r},${r} 0 1 0 ${2 * r},0a${r},${r} 0 1 0 ${-2 * r},0`;
const box = 'M11,9h34q6,0 6,6v6q0,6 -6,6h-34q-6,0 -6,-6v-6q0,-6 6,-6';
const arrow = (tone: string, dashes?: string): Stroke[] => [
  line('M4,18H45', tone, dashes),
  solid('M45,14l7,4l-7,4z', tone),
];
const person = (x: number): string => `M${x - 4},12a4,4 0 1 0 8,0a4,4 0 1 0 -8,0M${x - 7},27a7,9 0 0 1 14,0z`;
const icon = (d: string, tone: string): Stroke => ({ ...line(d, tone), transform: 'translate(28,18)' });

const tile = 'M15,5h26v26h-26z';
const paleTile: Stroke = { d: tile, fill: color('shard-0'), fillOpacity: 0.2 };

const views = ['ring', 'shards', 'flow'] as const;
const cluster = ['cluster'];
const withElections = ['cluster', 'sentinel'];

export const sketches: Readonly<Record<SketchedSign, Sketch>> = {
  lane: { views: ['sequence'], strokes: [line('M16,2h24v12h-24zM28,14v22', 'ink')] },
  deadLane: { views: ['sequence'], strokes: [line('M28,3V33', 'ink', '2 7')] },
  message: { views: ['sequence'], strokes: [line('M4,16L52,20m-8,-5l8,5l-9,3', 'ink')] },
  lostMessage: {
    views: ['sequence'],
    strokes: [line('M4,16L38,19', 'ink'), line('M34,15l8,8m0,-8l-8,8', 'failed')],
  },
  clients: { views, strokes: [line('M13,8h30a10,10 0 0 1 0,20h-30a10,10 0 0 1 0,-20M16,18H40', 'ink')] },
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
    views: ['ring', 'flow'],
    deployments: ['standalone'],
    strokes: [
      line('M4,3h48v13h-48zM4,20h48v13h-48z', 'heartbeat'),
      { d: 'M4,3h38v13h-38zM4,20h24v13h-24z', fill: color('shard-0'), fillOpacity: 0.3 },
    ],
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
  promoted: {
    views,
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
  serverMessage: {
    views,
    deployments: withElections,
    strokes: [
      ...arrow('asking'),
      { ...line('M18,12h14a6,6 0 0 1 0,12h-14a6,6 0 0 1 0,-12', 'asking'), fill: color('surface') },
    ],
  },
  behind: {
    views,
    strokes: [line('M2,18H18M38,18H54', 'shard-0', '2 3'), line(`${circle(28, 7)}M28,14v4h3`, 'suspected')],
  },
  fullResync: {
    views,
    strokes: [
      ...arrow('shard-0', '2 3'),
      { ...line('M4,18H18', 'shard-0'), strokeWidth: 4 },
      solid('M18,9h10l5,5v13h-15z', 'shard-0'),
    ],
  },
  command: { views, strokes: arrow('agreed') },
  refusal: { views, strokes: [...arrow('failed', '1.5 4'), line('M6,13l10,10m0,-10l-10,10', 'failed')] },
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
  otherValue: {
    views,
    strokes: [line(box, 'suspected', '4 2.5'), line('M22,16h12m-12,4h12m-3,-8l-6,12', 'ink')],
  },
  mesh: {
    views: ['ring'],
    deployments: cluster,
    strokes: [line('M13,18H43', 'quiet'), solid(circle(8, 5), 'shard-0'), solid(circle(48, 5), 'shard-1')],
  },
  oldPlace: {
    views: ['shards'],
    strokes: [line('M3,7h22v22h-22z', 'shard-0', '4 3'), line('M28,18H52m-6,-4l6,4l-6,4', 'shard-0')],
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
    strokes: [solid(tile, 'shard-0'), line('M19,18h8m-4,-4v8M35,24V12l-5,8h8', 'on-shard')],
  },
  pale: { views: ['flow'], strokes: [paleTile] },
  overwritten: { views: ['flow'], strokes: [paleTile, line(`${circle(28, 5)}M18,18H38`, 'ink')] },
  backlog: { views: ['flow'], strokes: [{ ...solid('M4,7h48v22h-48z', 'agreed'), fillOpacity: 0.25 }] },
  bracket: {
    views: ['flow'],
    strokes: [solid('M11,5h14v14h-14zM31,5h14v14h-14z', 'shard-0'), line('M10,25v5H46v-5', 'agreed')],
  },
  watch: { views: ['flow'], deployments: ['sentinel'], strokes: arrow('heartbeat') },
};
