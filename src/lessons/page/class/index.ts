// The entry point of the lazy-loaded classroom chunk: the student's hand-in dialog, and the teacher's grading
// dialog.
export { TeacherDialog } from './TeacherDialog.tsx';
export { HandInDialog } from './HandIn.tsx';
