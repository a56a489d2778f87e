// The live diagram on a page. It takes each StageInput, redraws what has changed, animates messages, and
// handles clicks and keys. It is idle when nothing changes.
// Boundary: owns its container's content; it draws what happens in the run, and never guesses.
import type { Point } from '../../scene/diagram/geometry.ts';
import type { HitTarget } from '../../scene/diagram/targets.ts';
import { targetOfSelection } from '../../story/state/targets.ts';
import type { MenuTarget } from '../../story/state/targets.ts';
import { drawTargets, targetAt } from './targets.ts';
import { pointer, select } from 'd3';
import { createBackdropCanvas, createDotsCanvas } from './canvases.ts';
import type { BackdropCanvas, DotsCanvas } from './canvases.ts';
import { setAttribute } from '../../scene/draw/drawHelpers.ts';
import type { DrawOptions } from '../../scene/draw/drawHelpers.ts';
import { drawSigns, focusOf } from '../../scene/stage/drawSigns.ts';
import { messageDotAt } from '../../scene/draw/paintDots.ts';
import { withoutCoveringDots } from '../../scene/draw/paintRequests.ts';
import type { RequestDots } from '../../scene/draw/paintRequests.ts';
import type { StageView } from '../../scene/stage/view.ts';
import { hasManyNodes, isRoutineMessage } from '../../scene/diagram/flights.ts';
import type { Layout } from '../../scene/diagram/layout.ts';
import { canvasMeasure } from './measure.ts';
import { advanceMessageAnimation } from '../../scene/diagram/messageAnimation.ts';
import { registerNodePositions } from './nodePositions.ts';
import { readPalette } from './palette.ts';
import type { PickedMessage } from '../../story/state/selectionNames.ts';
import type { Palette } from '../../scene/draw/palette.ts';
import { isNodeElement, ensureTabStop, listenToStageKeys, elementNameOf } from './keyboardNavigation.ts';
import type { Scene } from '../../scene/diagram/shapes.ts';
import { sceneObstacles } from '../../scene/diagram/boxPlacement.ts';
import type { PlacementLayout } from '../../scene/diagram/boxPlacement.ts';
import type { PickedTile, StageInput } from '../../scene/diagram/input.ts';
import { createStageState, sameSettings, updateStageState } from '../../scene/stage/stageState.ts';
import type { StageState } from '../../scene/stage/stageState.ts';
import { createStageElements } from './stageElements.ts';
import type { StageElements } from './stageElements.ts';
import { tileAt } from './tiles.ts';
import { lightPointedServer } from './pointing.ts';
import { createViewChange } from './viewChange.ts';
import { textFaces, fontSizesFor } from '../../scene/diagram/fontSizes.ts';
import type { DataSubscription } from '../../story/state/run.ts';

interface DiagramOptions {
  readonly view: StageView;
  /**
   * Called when something is selected by mouse, touch, Enter or Space. The name is null for the empty stage.
   */
  readonly onSelect: (name: string | null) => void;
  /** The context menus of things other than nodes. For those, `open` is called instead of `onSelect`. */
  readonly menus?: {
    open(target: MenuTarget, at: Point, selection: string | null): void;
    titleOf(this: void, target: HitTarget): string;
  };
  /** Called when a message is clicked, as a moving dot or as an arrow. */
  readonly onMessage?: (message: PickedMessage) => void;
  /**
   * Called when nodes or labels have moved, so that popovers and buttons beside them can follow (see
   * boxPlacement.ts).
   */
  readonly onLayout?: (layout: Layout & Pick<PlacementLayout, 'shown'>, input: StageInput) => void;
  /** Called when the scene's `ownScale` has changed. */
  readonly onScale?: (scale: number) => void;
  /** How long the ring takes to unroll, or the bar to roll up, when this view follows another one. */
  readonly bendMs?: number;
  readonly onWanted: (wanted: DataSubscription | null) => void;
}

interface Diagram {
  update(input: StageInput): void;
  destroy(): void;
}

interface DiagramState extends StageState {
  readonly surface: StageElements;
  readonly options: DiagramOptions;
  readonly dots: DotsCanvas;
  readonly bands: BackdropCanvas;
  /** Applies a change of view and the pointer's light to what has just been drawn. */
  readonly onDrawn: (layout: Layout, input: StageInput) => void;
  input: StageInput | null;
  pickedTile: PickedTile | null;
  showsRawReply: boolean;
  palette: Palette | null;
  /** The dots of requests that are on the canvas. It is null while there are none, or they are in the SVG. */
  requests: RequestDots | null;
  /** The values that the signs in the SVG were drawn from. It is empty if the SVG has the dots, too. */
  signsFrom: readonly unknown[];
  isPrinting: boolean;
  /** Whether the canvas of dots is older than the input or the palette. */
  areDotsStale: boolean;
  /** The time at which the dots last moved, wall ms. It is 0 while nothing moves. */
  movedAt: number;
  animationRequest: number;
}

/** The longest time for which routine messages wait for the next input before they move on. */
const MAX_ROUTINE_WAIT_MS = 45;

/** Returns the values that the signs depend on, apart from the dots of requests. */
const signDependencies = ({ scene, streams, arrows }: DiagramState): readonly unknown[] => [
  scene,
  arrows.length > 0 && arrows,
  ...streams.flatMap(({ course, isStopped, crosses, label }) => [
    course,
    isStopped,
    crosses.length,
    label && JSON.stringify(label),
  ]),
];

/** Draws the signs. The dots of requests are left for the canvas while they move, and are SVG otherwise. */
function drawLiveSigns(state: DiagramState, input: StageInput, scene: Scene, brush: DrawOptions): void {
  const { surface, streams, arrows, signsFrom: before } = state;
  const em = brush.type.facts;
  const isMoving = input.playing && !input.settings.reducedMotion && !state.isPrinting;
  state.requests =
    isMoving && streams.length > 0
      ? { streams: withoutCoveringDots(streams, scene.nodes, em), em, isFaint: focusOf(state) !== null }
      : null;
  const from = (state.signsFrom = isMoving ? signDependencies(state) : []);
  if (isMoving && from.length === before.length && from.every((value, at) => value === before[at])) return;
  const inSvg = isMoving ? streams.map((stream) => ({ ...stream, dots: [] })) : streams;
  drawSigns(surface.root, surface.layers, { streams: inSvg, arrows, scene }, brush);
}

/** Redraws the part of the picture that is out of date. */
function draw(state: DiagramState, input: StageInput): void {
  const { size, surface, drawn, view, scene: before } = state;
  if (size.width < 40 || size.height < 40 || input.nodes.length === 0) return;
  const { scene, changed } = updateStageState(state, input, performance.now());
  const { layout } = scene;
  const resized = before?.layout.width !== size.width || before.layout.height !== size.height;
  const brush: DrawOptions = {
    type: layout.type ?? fontSizesFor(size.width, input.settings.theme),
    head: layout.head,
    still: resized || input.generation !== drawn?.generation || input.settings.reducedMotion,
  };
  drawLiveSigns(state, input, scene, brush);
  if (changed === 'nothing') return;
  if (changed === 'client') return view.request?.draw(surface.layers, scene, brush);
  if (changed === 'moving') return view.moving?.draw(surface.layers, scene, brush);
  const hasLayoutChanged = layout !== before?.layout;
  if (!drawn || !sameSettings(input, drawn)) state.palette = null;
  if (hasLayoutChanged) state.options.onWanted(view.wants?.(layout) ?? null);
  setAttribute(surface.picture, 'aria-label', input.texts.stage);
  setAttribute(surface.root, 'data-deployment', input.deployment);
  drawPicture(state, scene, brush);
  const letters = { type: brush.type, measure: state.measure };
  const { menus } = state.options;
  if (menus)
    drawTargets(
      surface.picture,
      view.targets?.(scene, letters, input) ?? [],
      { ...scene, key: input.key },
      menus.titleOf,
    );
  const shown = sceneObstacles(scene, letters);
  if (hasLayoutChanged || JSON.stringify(shown) !== JSON.stringify(before && sceneObstacles(before, letters)))
    state.options.onLayout?.({ ...layout, shown }, input);
  if (scene.ownScale !== before?.ownScale) state.options.onScale?.(scene.ownScale ?? 0);
}

function drawPicture(state: DiagramState, scene: Scene, brush: DrawOptions): void {
  state.view.draw(state.surface.layers, scene, brush);
  ensureTabStop(state.surface.picture);
  state.bands.paint(scene, paletteOf(state));
}

const paletteOf = (state: DiagramState): Palette => (state.palette ??= readPalette(state.surface.root));

function paintCanvasDots(state: DiagramState): void {
  const { input, scene, requests, motion } = state;
  if (!input || !scene) return;
  const options = { layout: scene.layout, crowded: hasManyNodes(input), picked: input.selection };
  state.dots.paint(requests, motion, paletteOf(state), options);
  state.areDotsStale = false;
}

/**
 * Whether the dots can skip this animation frame. Routine messages move in step with the inputs, so that an
 * idle run, which sends fewer of them, is also painted less often.
 */
const canDotsWait = ({ areDotsStale, movedAt, motion }: DiagramState, wallMs: number): boolean =>
  !areDotsStale &&
  wallMs - movedAt < MAX_ROUTINE_WAIT_MS &&
  motion.movers.every(({ kind }) => isRoutineMessage(kind));

/**
 * Advances and paints the dots for one animation frame. It requests the next one only while something
 * moves.
 */
function animateDots(state: DiagramState, wallMs: number): void {
  const { input, motion, scene } = state;
  state.animationRequest = 0;
  if (!input || !scene) return;
  if (canDotsWait(state, wallMs)) return requestAnimation(state);
  const elapsed = state.movedAt === 0 ? 16 : Math.min(100, wallMs - state.movedAt);
  const reducedMotion = input.settings.reducedMotion;
  const isMoving = advanceMessageAnimation(motion, elapsed, reducedMotion);
  paintCanvasDots(state);
  state.movedAt = isMoving ? wallMs : 0;
  if (isMoving) requestAnimation(state);
}

function requestAnimation(state: DiagramState): void {
  if (state.animationRequest === 0)
    state.animationRequest = requestAnimationFrame((wallMs) => animateDots(state, wallMs));
}

const hasCanvasDots = ({ motion, requests }: DiagramState): boolean =>
  motion.movers.length > 0 || requests !== null;

function update(state: DiagramState, next: StageInput): void {
  const hadDots = hasCanvasDots(state);
  if (next.generation !== state.input?.generation) state.pickedTile = null;
  state.showsRawReply &&= state.scene?.pills.some(({ tone }) => tone === 'redirected') ?? false;
  state.input = { ...next, pickedTile: state.pickedTile, showsRawReply: state.showsRawReply };
  draw(state, state.input);
  if (state.scene) state.onDrawn(state.scene.layout, state.input);
  state.areDotsStale = true;
  if (hadDots || hasCanvasDots(state)) requestAnimation(state);
}

/** Moves the dots of requests into the SVG for printing, and back. No animation frame comes before a print. */
function setPrinting(state: DiagramState, isPrinting: boolean): void {
  state.isPrinting = isPrinting;
  if (state.input) update(state, state.input);
  paintCanvasDots(state);
}

function resize(state: DiagramState): void {
  const { surface, size, input } = state;
  const { clientWidth: width, clientHeight: height } = surface.root;
  if (width === size.width && height === size.height) return;
  state.size = { width, height };
  state.pickedTile = null;
  for (const svg of [surface.picture, surface.words]) svg.setAttribute('viewBox', `0 0 ${width} ${height}`);
  state.dots.resize(width, height);
  state.bands.resize(width, height);
  if (input) update(state, input);
}

/** Returns how near to a message a click has to be, px. A finger is less exact, and messages move. */
const messageHitRadius = () => (matchMedia('(pointer: coarse)').matches ? 24 : 14);

function messageAt({ motion, surface, options }: DiagramState, event: MouseEvent): PickedMessage | null {
  if (!options.onMessage) return null;
  const [x, y] = pointer(event, surface.picture);
  return messageDotAt(motion, { x, y }, messageHitRadius());
}

/**
 * Selects or deselects a tile of Flow, whose writes are then listed. Returns whether the target belongs to a
 * strip of tiles.
 */
function pickTile(state: DiagramState, target: Element): boolean {
  const { pickedTile, input } = state;
  state.pickedTile = tileAt(target, pickedTile);
  if (input && state.pickedTile !== pickedTile) update(state, input);
  return target.closest('.hs-strip') !== null;
}

/**
 * Handles a click on the stage. Tiles, pills and things with a menu come first; then a node, a message, and
 * any other element with a name. On the backdrop canvas, the nearest node is selected.
 */
function onStageClick(state: DiagramState, event: MouseEvent): void {
  const { scene, surface, options } = state;
  const target = event.target as Element;
  if (pickTile(state, target)) return;
  if (target.closest('.hs-pill') && state.input) {
    state.showsRawReply = !state.showsRawReply;
    return update(state, state.input);
  }
  const [x, y] = pointer(event, surface.picture);
  if (tryOpenMenu(state, target, { x, y })) return;
  if (isNodeElement(target)) return options.onSelect(elementNameOf(target));
  // On a live page a link wins: selecting a message would pause the page, and a busy link always has one.
  const isLinkFirst = state.input?.isLive === true && target.closest('.hs-link') !== null;
  const message = !isLinkFirst && messageAt(state, event);
  if (message) return options.onMessage?.(message);
  const name =
    selectableNameOf(state, target) ?? (scene && options.view.backdrop?.nodeAt({ x, y }, scene)) ?? null;
  if (name === null && options.menus && event.detail < 2)
    options.menus.open({ kind: 'world' }, { x, y }, null);
  else options.onSelect(name);
}

function tryOpenMenu({ options: { menus } }: DiagramState, element: Element, at: Point): boolean {
  if (!menus) return false;
  const hitTarget = targetAt(element);
  const name = hitTarget || isNodeElement(element) ? null : elementNameOf(element);
  const isCard = name !== null && element.matches('.hs-client-button');
  const target = hitTarget ?? (isCard ? { kind: 'client', name } : targetOfSelection(name ?? ''));
  if (target) menus.open(target, at, name);
  return target !== null;
}

function onStageKey(state: DiagramState, target: Element): void {
  const { x, y, width, height } = target.getBoundingClientRect();
  const corner = state.surface.root.getBoundingClientRect();
  const middle = { x: x + width / 2 - corner.x, y: y + height / 2 - corner.y };
  if (!pickTile(state, target) && !tryOpenMenu(state, target, middle))
    state.options.onSelect(selectableNameOf(state, target));
}

/**
 * Returns the name that a press on this element selects, or null. Elements other than nodes can be selected
 * only where the page has details to show.
 */
const selectableNameOf = ({ options }: DiagramState, target: Element): string | null =>
  isNodeElement(target) || options.onMessage ? elementNameOf(target) : null;

function createDiagramState(
  container: HTMLElement,
  options: DiagramOptions,
  signal: AbortSignal,
): DiagramState {
  const surface = createStageElements(container);
  const followViewChange = createViewChange(container, surface, { ...options, signal });
  const light = lightPointedServer(surface.root, signal);
  return {
    surface,
    options,
    ...createStageState({ width: 0, height: 0 }, canvasMeasure(surface.root), options.view),
    dots: createDotsCanvas(surface.dots),
    bands: createBackdropCanvas(surface.bands, options.view.backdrop),
    onDrawn(layout, input) {
      followViewChange(layout, input);
      light();
    },
    input: null,
    pickedTile: null,
    showsRawReply: false,
    palette: null,
    requests: null,
    signsFrom: [],
    isPrinting: false,
    areDotsStale: false,
    movedAt: 0,
    animationRequest: 0,
  };
}

/**
 * Reads the palette and measures the fonts in advance, which is slow the first time, while the first picture
 * is on its way.
 */
function warmUp(state: DiagramState): void {
  paletteOf(state);
  for (const face of textFaces) state.measure('0', face, 1);
}

/** Mounts a live diagram in `container`. Call `update` with each new input, and `destroy` to remove it. */
export function createDiagram(container: HTMLElement, options: DiagramOptions): Diagram {
  const listening = new AbortController();
  const { signal } = listening;
  const state = createDiagramState(container, options, signal);
  const { surface } = state;
  const warmUpTimer = setTimeout(warmUp, 0, state);
  surface.root.toggleAttribute('data-looks', options.onMessage !== undefined);
  surface.root.dataset['view'] = options.view.name;
  registerNodePositions(surface.root, () => [...(state.scene?.layout.positions.values() ?? [])]);
  const observer = new ResizeObserver(() => resize(state));
  observer.observe(surface.root);
  const scheme = matchMedia('(prefers-color-scheme: dark)');
  const recolor = () => {
    state.palette = null;
    if (state.scene) state.bands.paint(state.scene, paletteOf(state));
    paintCanvasDots(state);
  };
  scheme.addEventListener('change', recolor, { signal });
  window.addEventListener('beforeprint', () => setPrinting(state, true), { signal });
  window.addEventListener('afterprint', () => setPrinting(state, false), { signal });
  listenToStageKeys(surface.root, (target) => onStageKey(state, target));
  select(surface.root)
    .on('click', (event: MouseEvent) => onStageClick(state, event))
    .on('pointermove', (event: MouseEvent) => {
      surface.picture.style.cursor = messageAt(state, event) ? 'pointer' : '';
    });
  return {
    update: (input) => update(state, input),
    destroy() {
      clearTimeout(warmUpTimer);
      observer.disconnect();
      listening.abort();
      cancelAnimationFrame(state.animationRequest);
      surface.root.remove();
    },
  };
}
