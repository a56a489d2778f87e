// The live diagram on a page. It takes each StageInput, redraws what has changed, animates messages, and
// handles clicks and keys. It is idle when nothing changes.
// Boundary: owns its container's content; it draws what happens in the run, and never guesses.
import type { Point } from '../../scene/diagram/geometry';
import type { HitTarget } from '../../scene/diagram/targets';
import { targetOfSelection } from '../../story/state/targets';
import type { Target } from '../../story/state/targets';
import { drawTargets, targetAt } from './targets';
import { pointer, select } from 'd3';
import { createBands, createDots } from './canvases';
import type { Bands, Dots } from './canvases';
import type { Brush } from '../../scene/draw/brush';
import { drawSigns } from '../../scene/stage/drawSigns';
import { moverAt } from '../../scene/draw/paintDots';
import type { StageView } from '../../scene/stage/view';
import { isCrowd } from '../../scene/diagram/flights';
import type { Layout } from '../../scene/diagram/layout';
import { canvasMeasure } from './measure';
import { advance } from '../../scene/diagram/motion';
import { rememberSeats } from './seats';
import { readPalette } from './palette';
import type { PickedMessage } from '../../story/state/picked';
import type { Palette } from '../../scene/draw/palette';
import { isNode, keepOneStop, listenToKeys, nameOf } from './pressing';
import type { Scene } from '../../scene/diagram/shapes';
import { shownIn } from '../../scene/diagram/spot';
import type { Places } from '../../scene/diagram/spot';
import type { PickedTile, StageInput } from '../../scene/diagram/stage';
import { createStaging, sameSettings, updateStaging } from '../../scene/stage/staging';
import type { Staging } from '../../scene/stage/staging';
import { createSurface } from './surface';
import type { Surface } from './surface';
import { tileAt } from './tiles';
import { faces, typeScale } from '../../scene/diagram/type';
import type { DataWanted } from '../../story/state/run';

interface DiagramOptions {
  readonly view: StageView;
  /**
   * Called when something is selected by mouse, touch, Enter or Space. The name is null for the empty stage.
   */
  readonly onSelect: (name: string | null) => void;
  /** The context menus of things other than nodes. For those, `open` is called instead of `onSelect`. */
  readonly menus?: {
    open(target: Target, at: Point, selection: string | null): void;
    titleOf(this: void, target: HitTarget): string;
  };
  /** Called when a message is clicked, as a moving dot or as an arrow. */
  readonly onMessage?: (message: PickedMessage) => void;
  /**
   * Called when nodes or labels have moved, so that popovers and buttons beside them can follow (see
   * spot.ts).
   */
  readonly onLayout?: (layout: Layout & Pick<Places, 'shown'>, input: StageInput) => void;
  readonly onWanted: (wanted: DataWanted | null) => void;
}

interface Diagram {
  update(input: StageInput): void;
  destroy(): void;
}

interface Running extends Staging {
  readonly surface: Surface;
  readonly options: DiagramOptions;
  readonly dots: Dots;
  readonly bands: Bands;
  input: StageInput | null;
  pickedTile: PickedTile | null;
  showsRawReply: boolean;
  palette: Palette | null;
  /** The time of the last animation frame, wall ms. It is 0 while nothing moves. */
  movedAt: number;
  request: number;
}

/** Redraws the part of the picture that is out of date. */
function draw(running: Running, now: StageInput): void {
  const { size, surface, drawn, view, scene: before } = running;
  if (size.width < 40 || size.height < 40 || now.nodes.length === 0) return;
  const { scene, changed } = updateStaging(running, now, performance.now());
  const { layout } = scene;
  const resized = before?.layout.width !== size.width || before.layout.height !== size.height;
  const brush: Brush = {
    type: typeScale(size.width, now.settings.theme),
    head: layout.head,
    still: resized || now.generation !== drawn?.generation || now.settings.reducedMotion,
  };
  drawSigns(surface.root, surface.layers, running, brush);
  if (changed === 'nothing') return;
  if (changed === 'client') return view.request?.draw(surface.layers, scene, brush);
  if (changed === 'moving') return view.moving?.draw(surface.layers, scene, brush);
  const moved = layout !== before?.layout;
  if (!drawn || !sameSettings(now, drawn)) running.palette = null;
  if (moved) running.options.onWanted(view.wants?.(layout) ?? null);
  surface.picture.setAttribute('aria-label', now.texts.stage);
  surface.root.dataset['deployment'] = now.deployment;
  drawPicture(running, scene, brush);
  const letters = { type: brush.type, measure: running.measure };
  const { menus } = running.options;
  if (menus)
    drawTargets(
      surface.picture,
      view.targets?.(scene, letters) ?? [],
      { ...scene, key: now.key },
      menus.titleOf,
    );
  const shown = shownIn(scene, letters);
  if (moved || JSON.stringify(shown) !== JSON.stringify(before && shownIn(before, letters)))
    running.options.onLayout?.({ ...layout, shown }, now);
}

function drawPicture(running: Running, picture: Scene, brush: Brush): void {
  running.view.draw(running.surface.layers, picture, brush);
  keepOneStop(running.surface.picture);
  running.bands.paint(picture, paletteOf(running));
}

const paletteOf = (running: Running): Palette => (running.palette ??= readPalette(running.surface.root));

/**
 * Advances and paints the message dots for one animation frame. It requests the next one only while something
 * moves.
 */
function move(running: Running, wall: number): void {
  const { input, motion, dots, scene } = running;
  running.request = 0;
  if (!input || !scene) return;
  const { layout } = scene;
  const elapsed = running.movedAt === 0 ? 16 : Math.min(100, wall - running.movedAt);
  const still = input.settings.reducedMotion;
  const moves = advance(motion, elapsed, still);
  dots.paint(motion, paletteOf(running), stageOf(input, layout));
  running.movedAt = moves ? wall : 0;
  if (moves) wake(running);
}

const stageOf = (input: StageInput, layout: Layout) => ({
  layout,
  crowded: isCrowd(input),
  picked: input.selection,
});

function wake(running: Running): void {
  if (running.request === 0) running.request = requestAnimationFrame((wall) => move(running, wall));
}

function update(running: Running, next: StageInput): void {
  const moved = running.motion.movers.length > 0;
  if (next.generation !== running.input?.generation) running.pickedTile = null;
  running.showsRawReply &&= running.scene?.pills.some(({ tone }) => tone === 'redirected') ?? false;
  running.input = { ...next, pickedTile: running.pickedTile, showsRawReply: running.showsRawReply };
  draw(running, running.input);
  if (moved || running.motion.movers.length > 0) wake(running);
}

function resize(running: Running): void {
  const { surface, size, input } = running;
  const { clientWidth: width, clientHeight: height } = surface.root;
  if (width === size.width && height === size.height) return;
  running.size = { width, height };
  running.pickedTile = null;
  for (const part of [surface.picture, surface.words]) part.setAttribute('viewBox', `0 0 ${width} ${height}`);
  running.dots.resize(width, height);
  running.bands.resize(width, height);
  if (input) update(running, input);
}

/** Returns how near to a message a click has to be, px. A finger is less exact, and messages move. */
const reach = () => (matchMedia('(pointer: coarse)').matches ? 24 : 14);

function messageAt({ motion, surface, options }: Running, event: MouseEvent): PickedMessage | null {
  if (!options.onMessage) return null;
  const [x, y] = pointer(event, surface.picture);
  return moverAt(motion, { x, y }, reach());
}

/**
 * Selects or deselects a tile of Flow, whose writes are then listed. Returns whether the target belongs to a
 * strip of tiles.
 */
function pickTile(running: Running, target: Element): boolean {
  const { pickedTile, input } = running;
  running.pickedTile = tileAt(target, pickedTile);
  if (input && running.pickedTile !== pickedTile) update(running, input);
  return target.closest('.hs-strip') !== null;
}

/**
 * Handles a click on the stage. Tiles, pills and things with a menu come first; then a node, a message, and
 * any other element with a name. On the backdrop canvas, the nearest node is selected.
 */
function onStageClick(running: Running, event: MouseEvent): void {
  const { scene, surface, options } = running;
  const target = event.target as Element;
  if (pickTile(running, target)) return;
  if (target.closest('.hs-pill') && running.input) {
    running.showsRawReply = !running.showsRawReply;
    return update(running, running.input);
  }
  const [x, y] = pointer(event, surface.picture);
  if (opensMenu(running, target, { x, y })) return;
  if (isNode(target)) return options.onSelect(nameOf(target));
  // On a live page a link wins: selecting a message would pause the page, and a busy link always has one.
  const isLinkFirst = running.input?.isLive === true && target.closest('.hs-link') !== null;
  const message = !isLinkFirst && messageAt(running, event);
  if (message) return options.onMessage?.(message);
  const name = pressed(running, target) ?? (scene && options.view.backdrop?.nodeAt({ x, y }, scene)) ?? null;
  if (name === null && options.menus && event.detail < 2)
    options.menus.open({ kind: 'world' }, { x, y }, null);
  else options.onSelect(name);
}

function opensMenu({ options: { menus } }: Running, element: Element, at: Point): boolean {
  if (!menus) return false;
  const own = targetAt(element);
  const name = own || isNode(element) ? null : nameOf(element);
  // A terminal's card is drawn where the clients are, and opens their menu.
  const isCard = element.matches('.hs-client-button');
  const target = own ?? targetOfSelection(name ?? '') ?? (isCard ? { kind: 'client', name: 'w1' } : null);
  if (target) menus.open(target, at, name);
  return target !== null;
}

function onStageKey(running: Running, target: Element): void {
  const { x, y, width, height } = target.getBoundingClientRect();
  const corner = running.surface.root.getBoundingClientRect();
  const middle = { x: x + width / 2 - corner.x, y: y + height / 2 - corner.y };
  if (!pickTile(running, target) && !opensMenu(running, target, middle))
    running.options.onSelect(pressed(running, target));
}

/**
 * Returns the name that a press on this element selects, or null. Elements other than nodes can be selected
 * only where the page has details to show.
 */
const pressed = ({ options }: Running, target: Element): string | null =>
  isNode(target) || options.onMessage ? nameOf(target) : null;

function start(container: HTMLElement, options: DiagramOptions): Running {
  const surface = createSurface(container);
  return {
    surface,
    options,
    ...createStaging({ width: 0, height: 0 }, canvasMeasure(surface.root), options.view),
    dots: createDots(surface.dots),
    bands: createBands(surface.bands, options.view.backdrop),
    input: null,
    pickedTile: null,
    showsRawReply: false,
    palette: null,
    movedAt: 0,
    request: 0,
  };
}

/**
 * Reads the palette and measures the fonts in advance, which is slow the first time, while the first picture
 * is on its way.
 */
function prepare(running: Running): void {
  paletteOf(running);
  for (const face of faces) running.measure('0', face, 1);
}

export function createDiagram(container: HTMLElement, options: DiagramOptions): Diagram {
  const running = start(container, options);
  const { surface } = running;
  const early = setTimeout(prepare, 0, running);
  surface.root.toggleAttribute('data-looks', options.onMessage !== undefined);
  surface.root.dataset['view'] = options.view.name;
  rememberSeats(surface.root, () => [...(running.scene?.layout.seats.values() ?? [])]);
  const observer = new ResizeObserver(() => resize(running));
  observer.observe(surface.root);
  const scheme = matchMedia('(prefers-color-scheme: dark)');
  const recolor = () => {
    running.palette = null;
    if (running.scene) running.bands.paint(running.scene, paletteOf(running));
    wake(running);
  };
  scheme.addEventListener('change', recolor);
  listenToKeys(surface.root, (target) => onStageKey(running, target));
  select(surface.root)
    .on('click', (event: MouseEvent) => onStageClick(running, event))
    .on('pointermove', (event: MouseEvent) => {
      surface.picture.style.cursor = messageAt(running, event) ? 'pointer' : '';
    });
  return {
    update: (input) => update(running, input),
    destroy() {
      clearTimeout(early);
      observer.disconnect();
      scheme.removeEventListener('change', recolor);
      cancelAnimationFrame(running.request);
      surface.root.remove();
    },
  };
}
