// The entry point of the lazy-loaded classroom chunk: the student's hand-in dialog, and the teacher's grading
// dialog.
export { HandedDialog } from './Handed';
export { HandInDialog } from './HandIn';
