// Renders the snapshot of a lesson's step as SVG pictures and captions, as the playground would show it.
// Pure.
import { inputFrom, saidAt, seenIn } from '../../figures/picture/moment.ts';
import type { Moment } from '../../figures/picture/watch.ts';
import { english } from '../../i18n/index.ts';
import type { Catalogue } from '../../i18n/index.ts';
import type { StageViewName } from '../../runs/urls/query.ts';
import { withoutDiagnosis } from '../../scene/diagram/withoutDiagnosis.ts';
import { createStillRenderer, stagePrinter } from '../../scene/stage/still.ts';
import type { StillSize } from '../../scene/stage/still.ts';
import { stageViews } from '../../scene/views.ts';
import type { DataSubscription } from '../../story/state/run.ts';

/** A moment of a lesson, and how the lesson shows it. */
export interface ShownMoment extends Moment {
  readonly view: StageViewName;
  readonly hasMesh: boolean;
  /** Whether the picture must not say what is wrong, as in a case. */
  readonly hidesStory: boolean;
}

/** A snapshot as a still picture. */
export interface Still {
  /** The picture's alt text, which describes the nodes as their labels do. */
  readonly seen: string;
  /** The picture as SVG text, for wide screens. */
  readonly wide: string;
  /** The picture as SVG text, for phones. */
  readonly narrow: string;
}

export interface StepPicture extends Still {
  /** The headline above the scene. */
  readonly headline: string;
  /** The secondary text below the headline. */
  readonly line: string;
}

export const wideSize = { width: 640, height: 430 } as const;
export const narrowSize = { width: 350, height: 390 } as const;

/**
 * Turns the stage's elements into SVG text. All pictures share it, since it caches which style rules apply to
 * an element.
 */
const printer = stagePrinter('target');

/** Returns the optional data that a view draws at this moment, such as tiles and the disk. */
export function dataWantedBy(name: StageViewName, moment: Moment): DataSubscription {
  const view = stageViews[name];
  if (!view.wants) return {};
  return (
    view.wants(createStillRenderer(wideSize, printer, view)(inputFrom(moment, english)).scene.layout) ?? {}
  );
}

/** Renders a snapshot as a wide and a narrow SVG with this title. */
export function paintStill(moment: ShownMoment, words: Catalogue, title: string): Still {
  const whole = { ...inputFrom(moment, words), hasMesh: moment.hasMesh };
  const input = moment.hidesStory
    ? { ...whole, subject: undefined, hidesConditions: true, texts: withoutDiagnosis(whole.texts) }
    : whole;
  const paint = (size: StillSize) => {
    const { layers, scene } = createStillRenderer(size, printer, stageViews[moment.view])(input);
    return {
      seen: seenIn(scene, input),
      svg: printer.file({ ...size, title, body: layers.flat().join('') }),
    };
  };
  const { svg, seen } = paint(wideSize);
  return { seen, wide: svg, narrow: paint(narrowSize).svg };
}

/** Renders a snapshot with its captions. */
export function paintStep(moment: ShownMoment, words: Catalogue): StepPicture {
  const { headline, line } = saidAt(moment, words, false);
  return { headline, line, ...paintStill(moment, words, headline) };
}
