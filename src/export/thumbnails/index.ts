// The pictures of the catalogue, and where the legend finds each sign in them.
import type { Sign } from '../../i18n/topics';
import { topics } from '../../runs/share/topics';
import type { TopicName } from '../../runs/share/topics';
import { SIZE, drawThumbnail } from './draw';
import { signPlaces } from './signs';

export interface Thumbnails {
  readonly size: typeof SIZE;
  /** The SVG file of each topic. With the fragment #dark it is dark. */
  readonly pictures: Readonly<Record<TopicName, string>>;
  readonly signs: Readonly<Record<Sign, { readonly topic: TopicName; readonly viewBox: string }>>;
}

export function drawThumbnails(): Thumbnails {
  const drawn = new Map(topics.map((topic) => [topic.name, drawThumbnail(topic)]));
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
