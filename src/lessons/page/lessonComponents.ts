// What lessons show and the prepared tour does not: tasks, puzzles, the interactive stage and the student's number.
// Boundary: lazyLessonComponents.ts loads this file.
export { PuzzleStep } from './puzzle/PuzzleStep.tsx';
export { LessonStage } from './step/LessonStage.tsx';
export { StudentNumberForm, StudentPrompt } from './student/StudentIdentity.tsx';
export { TaskStatus } from './task/TaskStatus.tsx';
export { TaskStep } from './task/TaskStep.tsx';
export { UnknownServerWarning } from './task/UnknownServerWarning.tsx';
