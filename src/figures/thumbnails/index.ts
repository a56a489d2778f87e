// The pictures of the catalogue, and where the legend finds each sign in them. A topic's card shows the
// picture on which the topic ends, or the one before its remedy.
import type { Sign } from '../../i18n/texts/panels/topics.ts';
import { scenarioNames, scenarios } from '../../runs/scenarios/index.ts';
import type { PresetName } from '../../runs/scenarios/index.ts';
import { topics } from '../../runs/scenarios/topics.ts';
import { carryOut } from '../picture/work.ts';
import type { Work } from '../picture/work.ts';
import { SIZE } from './crop.ts';
import { drawThumbnail } from './draw.ts';
import type { Thumbnail } from './draw.ts';
import { playScenario } from './ending.ts';
import { legendPictures, signPlaces } from './signs.ts';
import type { PictureName } from './signs.ts';

export interface Thumbnails {
  readonly size: typeof SIZE;
  /** The SVG file of each picture. With the fragment #dark it is dark. */
  readonly pictures: Readonly<Record<PictureName, string>>;
  readonly signs: Readonly<Record<Sign, { readonly picture: PictureName; readonly viewBox: string }>>;
}

/** Draws the pictures that are taken from a scenario: its topic's card, and those that only the legend needs. */
function* drawPicturesOf(scenario: PresetName): Work<[string, Thumbnail][]> {
  const topic = topics.find((each) => each.scenario === scenario);
  const forLegend = Object.entries(legendPictures).filter(([, [source]]) => source === scenario);
  if (!topic && forLegend.length === 0) return [];
  const played = yield* playScenario(scenario);
  const { ending, pauses } = played;
  const pictures: [string, Thumbnail][] = [];
  // The next press acts at the instant of the pause, so its picture is that of a microsecond before.
  const pauseAt = (index: number): number => (pauses.at(index) ?? ending).at - 1;
  const onCard = scenarios[scenario].showsProblemOnCard ? pauseAt(-2) : ending.at;
  if (topic) pictures.push([topic.name, yield* drawThumbnail(played, onCard, 'card')]);
  for (const [name, [, pause]] of forLegend)
    pictures.push([name, yield* drawThumbnail(played, pauseAt(pause), 'legend')]);
  return pictures;
}

export function drawThumbnails(): Thumbnails {
  const drawn = new Map(scenarioNames.flatMap((scenario) => carryOut(drawPicturesOf(scenario))));
  const signs = Object.entries(signPlaces).map(([sign, [picture, find]]) => {
    const thumbnail = drawn.get(picture);
    const found = thumbnail && find(thumbnail.scene, thumbnail.streams);
    const box = found && thumbnail.place(found);
    if (!box || Math.min(box.left, box.top, SIZE.width - box.right, SIZE.height - box.bottom) < 0)
      throw new Error(`the picture ${picture} has no ${sign}`);
    const viewBox = [box.left, box.top, box.right - box.left, box.bottom - box.top].map(Math.round).join(' ');
    return [sign, { picture, viewBox }] as const;
  });
  const pictures = Object.fromEntries([...drawn].map(([name, { svg }]) => [name, svg]));
  return { size: SIZE, pictures, signs: Object.fromEntries(signs) } as Thumbnails;
}
