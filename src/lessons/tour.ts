// The tour and its runs, for the build of the page.
import type { Language } from '../runs/languages.ts';
import { describeMistake, isMistake, runTranscript } from '../runs/transcript/index.ts';
import { builtInLesson } from './builtIn.ts';
import type { Lesson, Part } from './lesson.ts';
import { restsOf } from './play/rest.ts';
import { scriptOf } from './play/script.ts';
import type { PartRun, PreparedTour } from './preparedTour.ts';

export const tourIn = (language: Language): Lesson => builtInLesson(language, 'tour');

function runOf(part: Part): PartRun {
  const script = scriptOf(part, { steps: part.steps.length });
  if (isMistake(script)) throw new Error(`the tour cannot be read: ${describeMistake(script)}`);
  const finished = runTranscript(script);
  if (isMistake(finished)) throw new Error(`the tour does not run: ${describeMistake(finished)}`);
  const { triple, instants, acted, processes, missed } = finished;
  return { triple, instants, acted, processes, missed, rests: restsOf(part, script, finished) };
}

export const prepareTour = (): PreparedTour => ({
  lessons: { en: tourIn('en'), ko: tourIn('ko') },
  runs: tourIn('en').parts.map(runOf),
});
