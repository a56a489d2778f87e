// Loads lessonTools.ts. A lesson waits for it before it opens, so that nothing appears late. The prepared tour
// does without it.
import type { ComponentProps } from 'react';
import { lazyImport, loadFailureReporter } from '../../web/store/index.ts';
import { useLazyImport } from '../../web/ui/loading/lazyComponent.tsx';
import { LoadError } from '../../web/ui/loading/LoadError.tsx';
import type * as LessonTools from './lessonTools.ts';

let tools: typeof LessonTools | null = null;

export const loadLessonTools = () => import('./lessonTools.ts').then((loaded) => (tools = loaded));
export const loadedLessonTools = () => tools;
const loadedTools = () => Promise.resolve(tools);

/** Loads the module lessonTools.ts, and shows a banner for as long as that fails. */
export const waitForLessonTools = () => lazyImport(loadLessonTools, loadFailureReporter('lessons'));

/** Returns the module lessonTools.ts. Throws unless it has loaded, as it has for any lesson but the prepared tour. */
export function lessonTools(): typeof LessonTools {
  if (!tools) throw new Error("the lessons' tools are not loaded");
  return tools;
}

/** Returns the module lessonTools.ts, or null until it has loaded. Loading begins once `isWanted` is true. */
export const useLessonTools = (isWanted = true) =>
  useLazyImport(isWanted ? loadLessonTools : loadedTools, tools).value ?? tools;

export function LazyStepTerminal(props: ComponentProps<typeof LessonTools.StepTerminal>) {
  const { value, isMissing } = useLazyImport(loadLessonTools, tools);
  return value ? <value.StepTerminal {...props} /> : isMissing && <LoadError />;
}
