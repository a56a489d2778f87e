// The playground's only way into the lessons. Each function loads a part of them.
import { importWithTexts } from '../../web/ui/loading/languageLoading.ts';
import { loadLessons } from '../lazyLessons.ts';

export const importLessonPage = () => import('./index.ts');
export const importLessonLists = () => importWithTexts(() => import('./LessonLists.tsx'), loadLessons);
export const importLessonFinds = () =>
  importWithTexts(() => import('./navigation/lessonFinds.ts'), loadLessons);
export const importClassroom = () => import('./class/index.ts');
export const importTeacherDialog = () => importWithTexts(importClassroom, loadLessons);

/** The components with which the catalogue shows the lessons. */
export type LessonLists = Awaited<ReturnType<typeof importLessonLists>>;
