// A draft is what the editor edits: a transcript and the options of its figure. This file imports one from a
// paste, a file, a link or an example.
// Boundary: figures/reader parses the forms of a figure.
import { formsIn, readBlock, readFigure } from '../../reader/index.ts';
import type { Form, Options } from '../../reader/index.ts';
import type { Language } from '../../../i18n/index.ts';
import { readFile } from '../../../runs/share/file.ts';
import { isRefusal, limits } from '../../../runs/share/refusal.ts';
import type { ShareRefusal } from '../../../runs/share/refusal.ts';
import type { SharedRun } from '../../../runs/share/run.ts';
import { isNotText, linesOf, readText, unfenced } from '../../../runs/transcript/index.ts';
import { toBytes } from '../../../runs/transcript/bytes.ts';
import { tidyIfWrong } from '../../../runs/transcript/tidyText.ts';
import { editableTranscriptOf } from '../../../worker/page/backgroundJobs.ts';
import { readExample } from '../../gallery/examples.ts';
import type { ExampleName } from '../../gallery/examples.ts';

export interface Draft {
  readonly text: string;
  readonly options: Options;
}

/** A draft from a paste or a file, with what the user should know about how it was read. */
export interface ImportedDraft extends Draft {
  readonly isTidied?: true;
  /** The number of figures in the input, if it had several. The draft is the first of them. */
  readonly firstOf?: number;
}

/**
 * Returns a name for a draft: its `title` or `headline` option, else the last headline of a mark, else its
 * first line.
 */
export const draftName = ({ text, options }: Draft): string =>
  options['title'] ??
  (options['headline'] === 'none' ? undefined : options['headline']) ??
  [...text.matchAll(/^[ \t]*mark \S+ ["“](.+)["”]/gm)].at(-1)?.[1] ??
  text.trim().split('\n', 1).join();

export function exampleDraft(name: ExampleName, language: Language): Draft {
  const { transcript, info } = readExample(name, language);
  const { text, options, wrongOption } = readBlock(transcript.trimEnd(), info);
  if (wrongOption) throw new Error(`the example ${name} has a wrong option`);
  return { text, options };
}

async function draftFromRun(
  run: SharedRun | ShareRefusal,
  options: Options = {},
): Promise<Draft | ShareRefusal> {
  if (isRefusal(run)) return run;
  const end = Math.max(run.at, run.end ?? 0, run.timeline.at(-1)?.at ?? 0);
  const text = await editableTranscriptOf({ ...run, end: end as never });
  return { text: text.trimEnd(), options };
}

export async function draftFromForm(form: Form): Promise<Draft | ShareRefusal> {
  const read = await readFigure(form);
  if (isRefusal(read)) return read;
  if ('run' in read) return draftFromRun(read.run, read.options);
  return read.wrongOption ?? { text: read.text, options: read.options };
}

/** Whether a pasted text is a whole figure, rather than lines to insert into the open draft. */
export const isWholeFigure = (text: string): boolean =>
  /^\s*\{\s*"format"/.test(text) || formsIn(text).length > 0 || unfenced(text) !== text;

const TOO_LARGE = { why: 'tooLarge', limit: limits.bytes } as const;

const plainDraft = async (text: string): Promise<Draft | ShareRefusal> =>
  /^\s*\{/.test(text)
    ? draftFromRun(readFile(text))
    : { text: linesOf(unfenced(text)).join('\n').trimStart(), options: {} };

/**
 * Imports a transcript, a run file or any form of a figure as a draft. A link's text is not tidied, since its
 * checksum shows that it is intact.
 */
export async function importDraft(input: string, tidy = tidyIfWrong): Promise<ImportedDraft | ShareRefusal> {
  const forms = formsIn(input);
  const [form] = forms;
  const draft = await (form ? draftFromForm(form) : plainDraft(input));
  if (isRefusal(draft)) return draft;
  if (toBytes(draft.text).length > limits.bytes) return TOO_LARGE;
  const text = form && 'hash' in form ? draft.text : tidy(draft.text);
  return {
    ...draft,
    ...(text !== draft.text && { text, isTidied: true }),
    ...(forms.length > 1 && { firstOf: forms.length }),
  };
}

export async function importDraftFile(file: Blob): Promise<ImportedDraft | ShareRefusal> {
  const bytes = await file
    .slice(0, limits.fileBytes)
    .arrayBuffer()
    .catch(() => null);
  const text = bytes && readText(new Uint8Array(bytes));
  if (text === null) return { why: 'unreadable' };
  const isOtherKind = isNotText(text) && text.why === 'notText';
  if (file.size > limits.fileBytes && !isOtherKind) return TOO_LARGE;
  return isNotText(text) ? { why: 'notText', reason: text } : importDraft(text);
}
