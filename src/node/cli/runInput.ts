// What `run`, `study`, `score` and `figure` are given: a transcript, a saved run, a link, or any form of a figure.
// Boundary: mistakes are thrown, warnings go to standard error.
import { figuresIn, readFigure, transcriptOf } from '../../figures/reader/index.ts';
import type { Form, Options } from '../../figures/reader/index.ts';
import { english } from '../../i18n/index.ts';
import { linksIn } from '../../lessons/class/pasted.ts';
import { readLink } from '../../runs/share/readLink.ts';
import { parseQuery } from '../../runs/urls/query.ts';
import type { View } from '../../runs/urls/query.ts';
import { isRefusal } from '../../runs/share/refusal.ts';
import type { SharedRun } from '../../runs/share/run.ts';
import { beginsWithWorld, unfenced } from '../../runs/transcript/index.ts';
import { textIn } from './input.ts';
import type { Input } from './input.ts';
import { UsageError } from './options.ts';
import { warn } from './output.ts';
import { savedRunIn } from './savedRun.ts';

export interface RunInput extends Input {
  /** The saved or linked run. Null if the text is a transcript. */
  readonly saved: SharedRun | null;
  /** The key that a link follows. */
  readonly follow?: string | null;
  /** The view that a link opens. */
  readonly view?: View | null;
  /** The options of a figure, if the input is one. */
  readonly options?: Options;
}

/** Matches a link with any address before it. Mail may have broken it into lines. */
const LINK = /^\s*(?:\S*#|)([dfjl]\d+(?::|%(?:25)*3a)[^]*)$/i;

export const isAddress = (file: string): boolean => /^https?:\/\//i.test(file);

export const isLink = (file: string): boolean => LINK.test(file);

/**
 * Reads a transcript, a saved run, a link or a figure. `file` may be the link itself. `read` is its text, if
 * that has been read already.
 */
export async function runInputOf(file: string, encoding?: string, read?: Input): Promise<RunInput> {
  if (isAddress(file) && !isLink(file))
    throw new UsageError('this address has no run in it; open it, and copy the link under Share');
  if (isLink(file) && encoding !== undefined) warn(['--encoding is ignored: no file is read']);
  const input = isLink(file) ? { name: 'the link', text: file } : (read ?? textIn(file, encoding));
  const { name } = input;
  const [form, ...others] = figuresIn(input.text);
  if (form) {
    if (others.length > 0) throw new UsageError(`${name}: expected one figure, not ${others.length + 1}`);
    return ofFigure(name, form);
  }
  const text = unfenced(input.text);
  const saved = savedRunIn(input);
  const link = saved || beginsWithWorld(text) ? undefined : linkIn(input);
  if (link === undefined) return { name, text, saved };
  const run = await readLink(link);
  if (isRefusal(run)) throw new UsageError(`${name}: ${english.share.why(run)}`);
  const { follow, view } = parseQuery(/\?[^#\s]*(?=#)/.exec(text)?.[0] ?? '');
  return { name, text, saved: run, follow, view };
}

async function ofFigure(name: string, form: Form): Promise<RunInput> {
  const figure = await readFigure(form);
  if (isRefusal(figure)) throw new UsageError(`${name}: ${english.share.why(figure)}`);
  const { options } = figure;
  if ('run' in figure) return { name, text: '', saved: figure.run, options };
  if (figure.wrongOption)
    warn([`${name}: the options of the code block are ignored. ${english.share.why(figure.wrongOption)}`]);
  return { name, text: transcriptOf(figure), saved: null, options };
}

function linkIn({ name, text }: Input): string | undefined {
  const links = [...new Set(linksIn(text).map(({ link }) => link))];
  if (links.length > 1) throw new UsageError(`${name}: expected one link, not ${links.length}`);
  return LINK.exec(text)?.[1] ?? links[0];
}
