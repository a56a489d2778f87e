// The figures of the gallery by their names, which are those of their files. Boundary: text only; nothing is run here.
import type { Language } from '../../runs/share/languages';

export const exampleNames = [
  'hash-slots',
  'hash-tags',
  'moved',
  'ask',
  'resharding',
  'hot-key',
  'failover',
  'replication',
  'lost-write',
  'resync',
  'sentinel',
  'split-brain',
] as const;

export type ExampleName = (typeof exampleNames)[number];

export interface Example {
  readonly name: ExampleName;
  readonly title: string;
  /** One sentence. */
  readonly summary: string;
  /** What follows ```hashslot in its line. */
  readonly info: string;
  readonly transcript: string;
}

const files = import.meta.glob<string>(['./*/*.md', '!./*/README.md'], {
  query: '?raw',
  import: 'default',
  eager: true,
});
const FILE = /^# (.+)\n\n(.+)\n\n```hashslot (.+)\n([^`]+)```\n$/;

export function exampleOf(name: ExampleName, language: Language): Example {
  const text = files[`./${language}/${name}.md`]?.replaceAll('\r\n', '\n') ?? '';
  const [, title, summary, info, transcript] = FILE.exec(text) ?? [];
  if (!title || !summary || !info || !transcript)
    throw new Error(`src/web/gallery/${language}/${name}.md needs a title, a sentence and a code block`);
  return { name, title, summary, info, transcript };
}
