// Lessons, as one file that is loaded with the first of them: their page, and what opens a lesson from an address or a text.
export { Course } from './Course';
export { begin, follow, open } from './opening';
export { BackToLesson, Task } from './Task';
