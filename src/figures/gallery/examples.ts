// Lists the gallery's example figures, and parses their Markdown files, which have the same names.
// Boundary: handles only text. Nothing is run here.
import type { Language } from '../../runs/languages.ts';
import { exampleFiles as en } from './en/index.ts';
import { exampleFiles as ko } from './ko/index.ts';

export const exampleNames = [
  'hash-slots',
  'hash-tags',
  'moved',
  'ask',
  'resharding',
  'hot-key',
  'cold-cache',
  'failover',
  'replication',
  'lost-write',
  'resync',
  'sentinel',
  'split-brain',
] as const;

export type ExampleName = (typeof exampleNames)[number];

export interface GalleryExample {
  readonly name: ExampleName;
  readonly title: string;
  /** A description in one sentence. */
  readonly summary: string;
  /** The code block's info string after ```hashslot, which holds the figure's options. */
  readonly info: string;
  readonly transcript: string;
}

const files: Readonly<Record<Language, Readonly<Record<ExampleName, string>>>> = { en, ko };
const EXAMPLE_FILE_PATTERN = /^# (.+)\n\n(.+)\n\n```hashslot (.+)\n([^`]+)```\n$/;

export function readExample(name: ExampleName, language: Language): GalleryExample {
  const text = files[language][name].replaceAll('\r\n', '\n');
  const [, title, summary, info, transcript] = EXAMPLE_FILE_PATTERN.exec(text) ?? [];
  if (!title || !summary || !info || !transcript)
    throw new Error(`src/figures/gallery/${language}/${name}.md needs a title, a sentence and a code block`);
  return { name, title, summary, info, transcript };
}
