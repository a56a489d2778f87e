// The pictures of the catalogue, and where the legend finds each sign in them.
import type { Sign } from '../../i18n/topics';
import { topics } from '../../runs/share/topics';
import type { TopicName } from '../../runs/share/topics';
import { SIZE, drawThumbnail } from './draw';
import type { Shot } from './draw';
import { signPlaces } from './signs';

const kill = (id: string, after = 2) => [after, { type: 'kill', id }] as const;

const shots: Readonly<Record<TopicName, Shot>> = {
  failover: { view: 'ring', after: 5, actions: [kill('n1')] },
  loss: { view: 'flow', after: 11, actions: [kill('n1')] },
  slots: { view: 'shards', after: 12 },
  load: { view: 'shards', after: 8 },
  growth: {
    view: 'shards',
    after: 12,
    actions: [
      [7, { type: 'add' }],
      [7, { type: 'operate', argv: ['scale-out'] }],
    ],
  },
  partition: { view: 'ring', after: 5 },
  persistence: { view: 'flow', after: 2 },
  replication: { view: 'flow', after: 2 },
  resync: { view: 'flow', after: 4.6 },
  sentinel: { view: 'ring', after: 2 },
  splitBrain: { view: 'flow', after: 14 },
  operations: { view: 'shards', after: 3, actions: [kill('n5')] },
};

export interface Thumbnails {
  readonly size: typeof SIZE;
  /** SVG files. With the fragment #dark they are dark. */
  readonly pictures: Readonly<Record<TopicName, string>>;
  readonly signs: Readonly<Record<Sign, { readonly topic: TopicName; readonly viewBox: string }>>;
}

export function drawThumbnails(): Thumbnails {
  const drawn = new Map(
    topics.map(({ name, scenarios }) => [name, drawThumbnail(scenarios[0], shots[name])]),
  );
  const signs = Object.entries(signPlaces).map(([sign, [topic, find]]) => {
    const scene = drawn.get(topic)?.scene;
    const box = scene && find(scene);
    if (!box) throw new Error(`the picture of ${topic} has no ${sign}`);
    const viewBox = [box.left, box.top, box.right - box.left, box.bottom - box.top].map(Math.round).join(' ');
    return [sign, { topic, viewBox }] as const;
  });
  const pictures = Object.fromEntries([...drawn].map(([name, { svg }]) => [name, svg]));
  return { size: SIZE, pictures, signs: Object.fromEntries(signs) } as Thumbnails;
}
