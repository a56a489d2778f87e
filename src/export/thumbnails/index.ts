// The pictures of the catalogue, and where the legend finds each sign in them. A topic's card shows the
// picture on which the topic ends.
import type { Sign } from '../../i18n/texts/panels/topics';
import { topics } from '../../runs/share/topics';
import type { Topic } from '../../runs/share/topics';
import { hasConnectionPool } from '../../story/state/run';
import { carryOut } from '../figure/work';
import type { Work } from '../figure/work';
import { SIZE, drawThumbnail } from './draw';
import type { Thumbnail } from './draw';
import { playScenario } from './ending';
import { faultPictures, signPlaces } from './signs';
import type { PictureName } from './signs';

export interface Thumbnails {
  readonly size: typeof SIZE;
  /** The SVG file of each picture. With the fragment #dark it is dark. */
  readonly pictures: Readonly<Record<PictureName, string>>;
  readonly signs: Readonly<Record<Sign, { readonly picture: PictureName; readonly viewBox: string }>>;
}

/** Draws the card of a topic, and the picture of its fault if the legend needs that. */
export function* drawPicturesOf({ name, scenario }: Topic): Work<[PictureName, Thumbnail][]> {
  const played = yield* playScenario(scenario);
  const { ending, pauses } = played;
  const isAboutLoad = hasConnectionPool(ending.facts.run.config);
  const pictures: [PictureName, Thumbnail][] = [[name, yield* drawThumbnail(played, ending, isAboutLoad)]];
  const faultPicture = faultPictures[name];
  if (faultPicture && pauses[0]) pictures.push([faultPicture, yield* drawThumbnail(played, pauses[0], true)]);
  return pictures;
}

export function drawThumbnails(): Thumbnails {
  const drawn = new Map(topics.flatMap((topic) => carryOut(drawPicturesOf(topic))));
  const signs = Object.entries(signPlaces).map(([sign, [picture, find]]) => {
    const thumbnail = drawn.get(picture);
    const found = thumbnail && find(thumbnail.scene, thumbnail.streams);
    if (!found) throw new Error(`the picture ${picture} has no ${sign}`);
    const box = thumbnail.place(found);
    const viewBox = [box.left, box.top, box.right - box.left, box.bottom - box.top].map(Math.round).join(' ');
    return [sign, { picture, viewBox }] as const;
  });
  const pictures = Object.fromEntries([...drawn].map(([name, { svg }]) => [name, svg]));
  return { size: SIZE, pictures, signs: Object.fromEntries(signs) } as Thumbnails;
}
