// Lessons, as one file that is loaded with the first of them: the panels, and what opens a lesson from an address or a text.
export { Contents } from './Contents';
export { Lesson } from './Lesson';
export { begin, follow, open } from './opening';
export { Task } from './Task';
