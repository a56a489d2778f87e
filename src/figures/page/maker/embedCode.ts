// Generates a figure's embed code: a Markdown code block, a <hashslot-player>, an iframe or a link.
// Boundary: only makes the text. The panel copies it.
import { isOn } from '../../codeBlock/info.ts';
import { withRulesLine, withRulesLineIfNeeded } from '../../../runs/share/blockRules.ts';
import { printLink } from '../../../runs/share/codec.ts';
import { namelessFigure } from '../../../runs/privacy/namelessFigure.ts';
import { parseQuery } from '../../../runs/urls/query.ts';
import { iframeAddress, iframeCode, playerCode } from '../../../runs/urls/snippet.ts';
import { printTranscriptLink } from '../../../runs/share/transcriptLink.ts';
import { isMistake, markNamed, parseTranscript, printTime } from '../../../runs/transcript/index.ts';
import { exportedOptions, parseOptionInstant, withOptionsChange } from './options.ts';
import type { FigureDesign, Options } from './options.ts';
import type { DrawnStill } from './useStill.ts';

export const codeForms = ['block', 'element', 'frame', 'link'] as const;
export type CodeForm = (typeof codeForms)[number];

/**
 * Returns the options with which a live figure looks like the preview. Options that the preview does not use
 * are passed through.
 */
export function liveOptions({ design: { options, choices, run, transcript }, at }: DrawnStill): Options {
  const { view, only, headline, bare, width, theme, language, from, until } = choices;
  const hasActions = run.timeline.length > 0;
  const marks = run.marks ?? [];
  /**
   * Formats an instant, as the name of its mark if it has one, so that it stays right when the text is
   * edited.
   */
  const formatInstant = (instant: number, given?: string): string =>
    markNamed(marks, given ?? '')?.at === instant && given
      ? given
      : (marks.findLast((mark) => mark.at === instant)?.name ?? printTime(instant));
  const shown = formatInstant(at);
  const hasEnd = parseOptionInstant(options['until'], run) !== null || (transcript === null && hasActions);
  const span =
    view === 'sequence'
      ? { from: from > 0 ? formatInstant(Math.min(from, at), options['from']) : null, t: shown, until: shown }
      : {
          from: null,
          t: formatInstant(from, options['t']),
          until: hasEnd ? formatInstant(until, options['until']) : null,
        };
  return withOptionsChange(
    { view, ...exportedOptions(options) },
    {
      view,
      only: only?.join(' ') ?? null,
      follow: options['follow']?.trim() || null,
      headline,
      ...span,
      width: String(width),
      theme: theme === 'auto' || !('theme' in options) ? null : theme,
      // The preview has no Kill button, so the live figure gets none. A figure that plays needs a pause
      // button.
      actions: options['actions'] ?? (hasActions || bare || transcript === null ? null : ''),
      controls: options['controls'] ?? (hasActions && bare ? 'play' : null),
      lang: language,
      animate: null,
    },
  );
}

/**
 * Whether a code block's picture is animated, which it is unless the author has turned that off. Returns null
 * if it cannot be animated.
 */
export function isAnimated({ options, choices, run }: FigureDesign): boolean | null {
  const { autoplay } = parseQuery(new URLSearchParams(options).toString());
  const canMove = choices.view !== 'sequence' && run.timeline.length > 0 && autoplay !== false;
  return canMove ? isOn(options['animate'] ?? 'yes') : null;
}

/**
 * Quotes an option's value for a code block's info string, if needed. That has no escapes, so a value with
 * both kinds of quotes gets typographic apostrophes.
 */
function quoteOptionValue(value: string): string {
  if (/^[^\s"'“”„‘]+$/.test(value)) return value;
  if (!value.includes('"')) return `"${value}"`;
  return `'${value.replaceAll("'", '’')}'`;
}

export function codeBlock(transcript: string, options: Options): string {
  const info = Object.entries(options).map(([name, value]) => `${name}=${quoteOptionValue(value)}`);
  const sign = info.join('').includes('`') ? '~' : '`'; // Markdown allows no backtick after backticks
  const fences = transcript.match(new RegExp(`^ *${sign}+`, 'gm')) ?? [];
  const fence = sign.repeat(Math.max(3, ...fences.map(({ length }) => length + 1)));
  return `${fence}${['hashslot', ...info].join(' ')}\n${transcript.trimEnd()}\n${fence}\n`;
}

/**
 * Returns the content of the file that Save draft writes: a code block that names the version of the rules.
 */
export const draftFile = (transcript: string, options: Options): string =>
  codeBlock(withRulesLine(transcript), options);

/**
 * Returns a transcript's statements without comments, results and empty lines. An empty line would end the
 * HTML block in Markdown.
 */
function statementsOf(transcript: string): readonly string[] {
  const script = parseTranscript(transcript);
  return isMistake(script)
    ? []
    : script.lines.map(({ text }) => text.trim()).filter((text) => /^[^#]/.test(text));
}

/**
 * Returns a figure's transcript and options as they are passed on: without passwords and private names, unless
 * the option `names` asks for them. Nothing can be hidden in a transcript with a mistake, so that is returned.
 */
export function toPublish<T extends string | null>(transcript: T, options: Options) {
  const isAsked = transcript === null || isOn(options['names'] ?? 'no');
  const hider = isAsked ? null : namelessFigure(transcript, options);
  if (hider && isMistake(hider)) return hider;
  const published: string | T = hider ? hider.transcript : transcript;
  return { transcript: published, options: hider?.options(options) ?? options, hider };
}

/**
 * Returns a figure's embed code in one form, or null if the time range is wrong or the run is too large for that
 * form. `site` is the URL of the playground.
 */
export async function embedCodeOf(form: CodeForm, drawn: DrawnStill, site: string): Promise<string | null> {
  const { run, choices } = drawn.design;
  if (choices.isRangeWrong) return null;
  const published = toPublish(drawn.design.transcript, liveOptions(drawn));
  if (isMistake(published)) throw new Error(published.message); // the figure was drawn from it
  const { transcript, options, hider } = published;
  if (form === 'block') {
    const moves = isAnimated(drawn.design);
    const animate = moves === null ? null : moves ? 'yes' : 'no';
    return (
      transcript && codeBlock(withRulesLineIfNeeded(transcript), withOptionsChange(options, { animate }))
    );
  }
  const { title = hider?.text(drawn.figure.title) ?? drawn.figure.title, names: _, ...rest } = options;
  const snippet = { page: site, title, query: new URLSearchParams(rest) };
  if (form === 'element' && transcript)
    return playerCode({ ...snippet, transcript: statementsOf(transcript) });
  const link = await (transcript
    ? printTranscriptLink(transcript)
    : printLink({ ...run, beside: undefined }));
  if (link === null) return null;
  return { element: playerCode, frame: iframeCode, link: iframeAddress }[form]({ ...snippet, link });
}

/** Returns the link that opens a draft in the editor at `page`, or null if the draft is too large for one. */
export async function editorLinkOf(
  { transcript, options }: { readonly transcript: string; readonly options: Options },
  page: string,
): Promise<string | null> {
  const link = await printTranscriptLink(transcript);
  return link && new URL(`?${new URLSearchParams(options)}#${link}`, page).href;
}
