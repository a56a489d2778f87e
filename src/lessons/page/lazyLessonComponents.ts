// Loads lessonComponents.ts with every lesson but the prepared tour. The lesson waits for it before it is shown.
import type * as LessonComponents from './lessonComponents.ts';
import { loadWithLessons } from './navigation/lessons.ts';

let components: typeof LessonComponents | null = null;

loadWithLessons(() => import('./lessonComponents.ts').then((loaded) => (components = loaded)));

/** Returns the module lessonComponents.ts. Throws unless it has loaded. */
export function lessonComponents(): typeof LessonComponents {
  if (!components) throw new Error("the lessons' components are not loaded");
  return components;
}
