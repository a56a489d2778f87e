// The entry point of the lazy-loaded lessons chunk: the lesson page, and the functions that open a lesson
// from a URL or a text.
export { Course } from './Course.tsx';
export { lessonTextOf as textOf } from './navigation/lessons.ts';
export { begin, follow, open } from './navigation/openLesson.ts';
export { BackToLesson, PlaygroundTask } from './task/PlaygroundTask.tsx';
