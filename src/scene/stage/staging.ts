// The state that the stage keeps from one input to the next: the layout, the featured request, moving
// messages and the last scene. Each update recomputes only what is out of date. While the run is paused, all
// of it follows from the input alone.
// Boundary: no DOM; the caller passes in wall time.
import { isTrafficName } from '../../engine/names';
import { arrowShapes } from '../signs/arrows';
import type { ArrowShape } from '../signs/arrows';
import { messagesIn, publishedIn } from '../diagram/messages';
import { withLabels } from '../signs/streamLabels';
import { standingStill, streamShapes } from '../signs/traffic';
import type { StreamShape } from '../signs/traffic';
import { controlBoxes } from '../diagram/corner';
import { spelledOut } from '../diagram/exchange';
import { isVoting } from '../diagram/flights';
import { crowdFrom } from '../diagram/layout';
import type { Layout } from '../diagram/layout';
import { createMotion, followArrows, takeIn } from '../diagram/motion';
import type { Motion } from '../diagram/motion';
import { withRawReply } from './rawReply';
import type { Scene } from '../diagram/shapes';
import { choose, emptyShowcase, isAtRest, isOldNews } from '../diagram/showcase';
import type { Showcase } from '../diagram/showcase';
import type { StageInput } from '../diagram/stage';
import { typeScale } from '../diagram/type';
import type { Measure } from '../diagram/type';
import type { Arranging, SceneRequest, StageView } from './view';

export interface Staging<L extends Layout = Layout, S extends Scene<L> = Scene<L>> {
  readonly view: StageView<L, S>;
  readonly measure: Measure;
  readonly motion: Motion;
  readonly place: (request: Arranging) => L;
  size: { readonly width: number; readonly height: number };
  scene: S | null;
  streams: readonly StreamShape[];
  arrows: readonly ArrowShape[];
  /** The input from which the scene was made. */
  drawn: StageInput | null;
  showcase: Showcase;
  /** Whether the rays of the featured request are hidden. */
  quiet: boolean;
  /** When the last scene was made, and when the last input came, in wall ms. */
  drawnAt: number;
  updatedAt: number;
}

export const createStaging = <L extends Layout, S extends Scene<L>>(
  size: Staging['size'],
  measure: Measure,
  view: StageView<L, S>,
): Staging<L, S> => ({
  view,
  measure,
  motion: createMotion(),
  place: view.createLayout(),
  size,
  scene: null,
  streams: [],
  arrows: [],
  drawn: null,
  showcase: emptyShowcase,
  quiet: false,
  drawnAt: 0,
  updatedAt: 0,
});

/** The throttle for redrawing when only metrics have changed, as offsets do with every write, wall ms. */
const metricsEveryMs = 240;

/**
 * The shorter throttle while a countdown runs. It is not used with many nodes, whose scene is slow to make.
 */
const countdownEveryMs = 60;

const everyMs = ({ nodes }: StageInput): number =>
  nodes.length < crowdFrom && nodes.some((node) => 'countdown' in node) ? countdownEveryMs : metricsEveryMs;

export const sameSettings = ({ settings: a }: StageInput, { settings: b }: StageInput): boolean =>
  a.theme === b.theme && a.heartbeats === b.heartbeats && a.reducedMotion === b.reducedMotion;

/**
 * Returns a comparison key for the piles of writes that also have a counter on the page. Those are not
 * throttled, so that the two agree.
 */
const countedIn = ({ data }: StageInput): string => JSON.stringify([data?.atRisk, data?.lost]);

/**
 * Whether the scene must be made again, because the new input differs visibly from the one that was drawn.
 */
function isStale({ drawn, drawnAt }: Staging, input: StageInput, wallMs: number): boolean {
  if (!drawn || !input.playing) return true;
  return (
    input.nodes !== drawn.nodes ||
    input.ring !== drawn.ring ||
    input.subject !== drawn.subject ||
    input.selection !== drawn.selection ||
    input.highlight.join() !== drawn.highlight.join() ||
    input.disputed !== drawn.disputed ||
    input.covered !== drawn.covered ||
    input.only !== drawn.only ||
    input.hasMesh !== drawn.hasMesh ||
    JSON.stringify(input.whatIf) !== JSON.stringify(drawn.whatIf) ||
    JSON.stringify(input.key) !== JSON.stringify(drawn.key) ||
    JSON.stringify(input.clientDetails) !== JSON.stringify(drawn.clientDetails) ||
    !sameSettings(input, drawn) ||
    input.texts !== drawn.texts ||
    input.cuts !== drawn.cuts ||
    !input.data !== !drawn.data ||
    input.data?.tiles !== drawn.data?.tiles ||
    input.data?.placement !== drawn.data?.placement ||
    input.draftKeys !== drawn.draftKeys ||
    input.showsRawReply !== drawn.showsRawReply ||
    input.pickedTile !== drawn.pickedTile ||
    (input.data !== drawn.data && countedIn(input) !== countedIn(drawn)) ||
    (input.metrics !== drawn.metrics && wallMs - drawnAt > everyMs(input))
  );
}

function isQuiet({ showcase, quiet }: Staging, input: StageInput): boolean {
  const { shown } = showcase;
  // Among votes, the OK to CLUSTER FAILOVER would be mistaken for one.
  if (
    shown?.key === null &&
    input.nodes.some(({ sent }) => sent?.some(({ kind }) => kind === 'vote')) &&
    shown.hops.at(-1)?.answer === 'OK'
  )
    return true;
  if (!input.playing) return isVoting(input) && isTrafficName(shown?.client ?? '');
  // A sampled request stays on screen for seconds, during which its server may stop.
  const answeringServer = shown?.hops.findLast(({ answer }) => answer !== '')?.to;
  if (input.nodes.some(({ name, process }) => name === answeringServer && process !== 'up')) return true;
  return isVoting(input) || isAtRest(showcase) || (quiet && isOldNews(showcase));
}

interface Staged<S> {
  readonly scene: S;
  /**
   * What must be redrawn: everything, only the client's request (which changes far more often than the rest),
   * only the view's moving shapes, or nothing.
   */
  readonly changed: 'all' | 'client' | 'moving' | 'nothing';
}

/** Brings the state up to date with a new input. Returns the scene, and which part of it must be redrawn. */
export function updateStaging<L extends Layout, S extends Scene<L>>(
  staging: Staging<L, S>,
  input: StageInput,
  wallMs: number,
): Staged<S> {
  const { size, measure, view, motion, scene: before, showcase, quiet: wasQuiet, updatedAt } = staging;
  staging.updatedAt = wallMs;
  const elapsed = updatedAt === 0 ? 0 : Math.min(input.isLive ? Infinity : 250, wallMs - updatedAt);
  staging.showcase = input.whatIf ? emptyShowcase : choose(showcase, input, elapsed);
  const exchange = spelledOut(staging.showcase.shown, input);
  const lastExchange = spelledOut(showcase.shown, input);
  const quiet = (staging.quiet = isQuiet(staging, input));
  const type = typeScale(size.width, input.settings.theme);
  const layout = staging.place({ input, size, type, measure });
  const request = { input, layout, type, exchange, quiet, measure };
  const hasRequestChanged = exchange !== lastExchange || (exchange !== null && quiet !== wasQuiet);
  let update: Staged<S>;
  if (
    layout !== before?.layout ||
    exchange?.client !== lastExchange?.client ||
    (!view.request && hasRequestChanged) ||
    isStale(staging, input, wallMs)
  ) {
    Object.assign(staging, { drawn: input, drawnAt: wallMs });
    update = { changed: 'all', scene: withRawReply(view.scene(request), request) };
  } else if (view.request && !input.whatIf && hasRequestChanged) {
    update = { changed: 'client', scene: withRawReply(view.request.scene(request, before), request) };
  } else {
    const moved = view.moving?.scene(request, before);
    update = moved ? { changed: 'moving', scene: moved } : { changed: 'nothing', scene: before };
  }
  staging.scene = update.scene;
  const continuesLast = input.playing && layout === before?.layout && motion.generation === input.generation;
  takeIn(motion, input, layout, update.scene.walls);
  placeSigns(staging, update, request, continuesLast);
  return update;
}

/**
 * Updates the streams of requests and the arrows of messages. With `continuesLast`, the picture follows on
 * from the previous one, so they may keep their positions.
 */
function placeSigns<L extends Layout, S extends Scene<L>>(
  staging: Staging<L, S>,
  { scene, changed }: Staged<S>,
  { input, type, measure, exchange, quiet }: SceneRequest<L>,
  continuesLast: boolean,
): void {
  const { view, motion } = staging;
  const letters = { type, measure };
  const streams = streamShapes(input, (server) => view.streamTo(server, scene, letters));
  staging.streams = withLabels(
    continuesLast && input.settings.reducedMotion ? standingStill(staging.streams, streams) : streams,
    { input, scene, ...letters, occupied: () => view.occupied(scene, letters) },
  );
  const { seats } = scene.layout;
  const messages = [
    ...messagesIn(input, motion.movers),
    ...publishedIn(input, quiet ? null : exchange),
  ].filter(({ from, to }) => seats.has(from) && seats.has(to));
  if (messages.length === 0) staging.arrows = [];
  else if (changed !== 'nothing' || messages.length !== staging.arrows.length) {
    const occupied = [...view.occupied(scene, { type, measure }), ...controlBoxes(input, scene.layout)];
    const before = continuesLast ? staging.arrows : [];
    staging.arrows = arrowShapes(messages, { scene, texts: input.texts, type, measure, occupied, before });
  }
  followArrows(motion, staging.arrows);
}
