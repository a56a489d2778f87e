// Loads lessonTools.ts. A lesson waits for it before it opens, so that nothing appears late. A tour loads it
// only if a step needs it.
import type { ComponentProps } from 'react';
import { useLazyImport } from '../../ui/lazyComponent';
import { LoadError } from '../../ui/LoadError';
import type * as LessonTools from './lessonTools';

let tools: typeof LessonTools | null = null;

export const loadLessonTools = () => import('./lessonTools').then((loaded) => (tools = loaded));
const loadedTools = () => Promise.resolve(tools);

/** Returns the module lessonTools.ts, or null until it has loaded. Loading begins once `isWanted` is true. */
export const useLessonTools = (isWanted = true) =>
  useLazyImport(isWanted ? loadLessonTools : loadedTools, tools).value ?? tools;

export function LazyStepTerminal(props: ComponentProps<typeof LessonTools.StepTerminal>) {
  const { value, isMissing } = useLazyImport(loadLessonTools, tools);
  return value ? <value.StepTerminal {...props} /> : isMissing && <LoadError />;
}
