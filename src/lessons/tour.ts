// The tour by itself, so that a beginner does not wait for the other lessons. builtIn.ts has them all.
import type { Language } from '../runs/share/languages';
import type { Lesson } from './lesson';
import { lessonReader } from './reader';

const read = lessonReader(import.meta.glob('./*/tour.md', { query: '?raw', import: 'default', eager: true }));

export const tourIn = (language: Language): Lesson => read(language, 'tour');
