// Opens the lesson that an address names, or that a text contains. Boundary: a refusal is a value, and changes nothing on the page.
import { nearestStep } from '../../../lessons/places';
import { wrongLine } from '../../../runs/share/refusal';
import { printLessonLink } from '../../../runs/share/codec';
import { isLessonLink } from '../../../runs/share/query';
import type { Query } from '../../../runs/share/query';
import { isRefusal, limits } from '../../../runs/share/refusal';
import type { ShareRefusal } from '../../../runs/share/refusal';
import { isMistake } from '../../../runs/transcript';
import { languageFor } from '../../../i18n';
import { useStore } from '../../store';
import type { LessonPlace, Opening } from '../../store';
import { findLesson, readLesson, remember, stepsOf, versionsFor, wrongLineOf } from './lessons';
import type { Lesson } from '../../../lessons/lesson';
import { beginningOf, firstOf, goTo, playbackError } from './moves';
import { rangeOf } from './playing';
import { updateStepState } from './stepState';

/** A step that the lesson never had counts as the first. */
async function placeOf(
  { lesson: name, step, seed, moves }: Query,
  link: string,
): Promise<LessonPlace | ShareRefusal | null> {
  const id = isLessonLink(link) ? link : (name ?? '');
  const lesson = await findLesson(id, languageFor(useStore.getState().settings.lang, navigator.languages));
  if (!lesson || isRefusal(lesson)) return lesson;
  const found = step === null ? null : nearestStep(versionsFor(id, lesson), step);
  const place = { ...firstOf(id, seed), step: found ?? 1 };
  if (moves) updateStepState(place, { dare: moves });
  return place;
}

export async function begin(query: Query, link: string): Promise<Opening | ShareRefusal | null> {
  const place = await placeOf(query, link);
  if (!place || isRefusal(place)) return place;
  const opening = await beginningOf(place);
  const wrong = playbackError.getState();
  return opening ?? (wrong && wrongLine('', wrong));
}

export async function follow(query: Query, link: string): Promise<boolean> {
  const place = await placeOf(query, link);
  if (!place || isRefusal(place)) return false;
  await goTo(place);
  return true;
}

/** Every part is carried out once, so a line that the engine refuses is found before the present run is left. */
async function refusalOf(lesson: Lesson, text: string): Promise<ShareRefusal | null> {
  for (const located of stepsOf(lesson).filter(({ index }) => index === 0)) {
    const range = await rangeOf(located, { seed: null });
    if (isMistake(range)) return wrongLineOf(text, range);
  }
  return null;
}

/** Opens a dropped or pasted text. Its address contains it. */
export async function open(text: string): Promise<ShareRefusal | null> {
  const lesson = readLesson(text);
  if (isRefusal(lesson)) return lesson;
  const refusal = await refusalOf(lesson, text);
  if (refusal) return refusal;
  const link = await printLessonLink(text);
  if (link === null) return { why: 'tooLarge', limit: limits.bytes };
  remember(link, lesson);
  await goTo(firstOf(link, null));
  return null;
}
