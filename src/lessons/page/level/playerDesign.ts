// The player's design in each level, with its Undo. The tab's storage keeps it over a reload.
// Boundary: it is a part of the step's state, so Present works on a copy, and a new student begins without it.
import type { Design } from '../../../design/design.ts';
import { withinLevel } from '../../../design/goal.ts';
import { parseDesign, printDesign } from '../../../design/text.ts';
import { designOf, worldOf } from '../../../design/world.ts';
import { isRefusal } from '../../../runs/share/refusal.ts';
import type { ShareRefusal } from '../../../runs/share/refusal.ts';
import { isMistake } from '../../../runs/transcript/index.ts';
import { plainConfig, runOf } from '../../../runs/urls/address.ts';
import { readItem, writeItem } from '../../../web/store/browserStorage.ts';
import type { LessonPlace } from '../../../web/store/index.ts';
import { startOf } from '../../play/levelDesigns.ts';
import { versionsOf } from '../../versions.ts';
import { waitForLessonTools } from '../lazyLessonTools.tsx';
import { lessonTextOf } from '../navigation/lessons.ts';
import type { LocatedStep } from '../navigation/lessons.ts';
import { isInPresentation, stepStateAt, updateStepState } from '../navigation/stepState.ts';
import type { Rival } from '../navigation/stepState.ts';
import { ensureStoredWork, lessonKey } from '../student/studentWork.ts';

const MAX_UNDO = 200;

/** A level stores the design that it began with, and the one that the player has made of it or of a friend's link. */
type Slot = 'carried' | 'own' | `against ${string}`;

const keyOf = ({ id, step }: LessonPlace, slot: Slot): string =>
  ['hashslot.level', ensureStoredWork().by, lessonKey(id), versionsOf(id).length, step, slot].join(' ');

function load(place: LessonPlace, slot: Slot): Design | null {
  const text = readItem('sessionStorage', keyOf(place, slot));
  const parsed = text === null ? null : parseDesign(text);
  return parsed && !isMistake(parsed) ? parsed.design : null;
}

function saveLast(place: LessonPlace, designs: readonly Design[], slot: Slot): void {
  const last = designs.at(-1);
  const world = last && worldOf(last); // a design without a master has no world to keep
  if (world && !isInPresentation()) writeItem('sessionStorage', keyOf(place, slot), printDesign(world));
}

function setDesigns(place: LessonPlace, designs: readonly Design[], slot: Slot): void {
  saveLast(place, designs, slot);
  updateStepState(place, { designs, phase: 'asked' });
}

/** Returns the design of a level that has not been changed since the page was loaded. */
export function savedDesign(place: LessonPlace, start: Design): Design {
  const saved = load(place, 'own') ?? load(place, 'carried');
  return saved ? withinLevel(start, saved) : start;
}

/** Makes the last of these designs the player's. Undo goes back through the others. */
export function keepDesigns(place: LessonPlace, all: readonly Design[]): void {
  const { rival } = stepStateAt(place);
  const designs = all.slice(-MAX_UNDO);
  if (!rival) return setDesigns(place, designs, 'own');
  saveLast(place, designs, `against ${rival.link}`);
  updateStepState(place, { rival: { ...rival, attempts: designs }, phase: 'asked' });
}

const fitsZones = (start: Design, { pieces }: Design): boolean =>
  pieces.every(({ zone }) => start.zones.includes(zone));

/** Reads the design in a friend's link, with what the player has made of it in this tab. */
export async function readRival(
  place: LessonPlace,
  { part }: LocatedStep,
  link: string,
): Promise<Rival | ShareRefusal> {
  const known = stepStateAt(place).rival;
  if (known?.link === link) return known;
  const run = await (await waitForLessonTools()).readLink(link);
  if (isRefusal(run)) return run;
  const start = startOf(part.world.lines);
  const config = plainConfig(run.config);
  const sent = config && !config.lab && designOf({ config, seed: run.seed });
  if (!sent || !fitsZones(start, sent)) return { why: 'damaged' };
  const design = withinLevel(start, sent);
  const saved = load(place, `against ${link}`);
  return { link, design, attempts: saved ? [design, withinLevel(start, saved)] : [design] };
}

/** Lets a level begin with a design of the level before it, unless the player has worked on it already. */
export function carryDesign(place: LessonPlace, { part }: LocatedStep, design: Design): void {
  const hasWork = (stepStateAt(place).designs?.length ?? 0) > 1 || load(place, 'own') !== null;
  if (hasWork && !isInPresentation()) return;
  const start = startOf(part.world.lines);
  if (fitsZones(start, design)) setDesigns(place, [withinLevel(start, design)], 'carried');
}

/** Returns the player's design as a link without actions, and whether it meets the goal of its level. */
export async function captureDesign(place: LessonPlace, { part }: LocatedStep) {
  const start = startOf(part.world.lines);
  const { designs, isReached, phase } = stepStateAt(place);
  const world = worldOf(designs?.at(-1) ?? savedDesign(place, start)) ?? worldOf(start);
  const view = { playing: false, speed: 1, director: true, selection: null, panels: [] };
  const run = world && runOf({ ...world, timeline: [], from: 0, preset: null }, view);
  const { handedInLinkOf } = await waitForLessonTools();
  const link = run && (await handedInLinkOf(run, await lessonTextOf(place)));
  return { link, seed: start.seed, holds: isReached && phase === 'asked' };
}
