// The "Make a figure" section of the Share dialog: a link that opens the run in the editor. If there is no
// editor, or the run exceeds its limits, the figure's options and exports are shown in the dialog instead.
import { useEffect, useState } from 'react';
import { printTranscriptLink } from '../../../runs/share/transcriptLink';
import { MAX_START_US, printKey } from '../../../runs/share/query';
import { limits } from '../../../runs/share/refusal';
import { mayFit } from '../../../runs/share/run';
import type { SharedRun } from '../../../runs/share/run';
import { EDITOR_META } from '../../../runs/share/siteFiles';
import { toBytes } from '../../../runs/transcript/bytes';
import { editableTranscriptOf } from '../../../worker/page/background';
import { metaContent } from '../../offline/register';
import { useStore } from '../../store';
import { shownView } from '../../store/views';
import type { Attempts } from '../../ui/Failed';
import { part } from '../../ui/part';
import { useWords } from '../../ui/words';
import type { Options, Source } from '../figure/options';
import { Part } from './controls';

const FigureInShare = part(() => import('../figure/FigureInShare').then((parts) => parts.FigureInShare));

/**
 * The minimum length of a figure without actions. The page starts so slowly that an untouched run has hardly
 * any time.
 */
const SHORTEST_US = 1_000_000;

/**
 * Returns the configuration without the page's `enable-debug-command`, which would only clutter the
 * transcript's first line. It is kept if the run uses DEBUG.
 */
function plainConfig({ config, timeline }: SharedRun): SharedRun['config'] {
  const { 'enable-debug-command': _, ...parameters } = config.parameters;
  return /debug/i.test(JSON.stringify(timeline)) ? config : { ...config, parameters };
}

/**
 * Turns the shared run into the source of a figure. The figure has only the main world, and lasts until the
 * current instant or the end of the run's transcript. `transcript` is null if it is too long for the editor.
 */
async function sourceOf(shared: SharedRun): Promise<Source> {
  const at = Math.max(shared.at, shared.end ?? (shared.timeline.length === 0 ? SHORTEST_US : 0));
  const timeline = shared.timeline.filter((action) => action.at <= at);
  const marks = shared.marks?.filter((mark) => mark.at <= at);
  const run = {
    ...shared,
    timeline,
    marks,
    at,
    hash: at === shared.at ? shared.hash : null,
    beside: undefined,
  };
  if (at > MAX_START_US || !mayFit(run, limits.bytes)) return { run, transcript: null };
  const transcript = await editableTranscriptOf({ ...run, config: plainConfig(run), end: at as never });
  return { run, transcript: toBytes(transcript).length <= limits.bytes ? transcript : null };
}

/** Returns the figure's initial options: the view and the followed key that the page shows. */
function firstOptions(): Options {
  const state = useStore.getState();
  return { view: shownView(state), ...(state.followed !== null && { follow: printKey(state.followed) }) };
}

interface Props {
  readonly run: SharedRun;
  /**
   * Whether the run has real programs. The editor is then not linked, because the run's servers also serve
   * the page and may have exited.
   */
  readonly isRecorded: boolean;
  readonly attempt: Attempts['attempt'];
}

export function FigurePart({ run, isRecorded, attempt }: Props) {
  const { share, language } = useWords();
  const [options] = useState(firstOptions);
  /** The figure's source, and its link for the editor. `link` is null if the editor cannot take the run. */
  const [prepared, setPrepared] = useState<{ readonly source: Source; readonly link: string | null } | null>(
    null,
  );
  const [isOpen, setOpen] = useState(false);
  const editorUrl = isRecorded ? undefined : metaContent(EDITOR_META);
  const needsSource = editorUrl !== undefined || isOpen;
  useEffect(() => {
    if (!needsSource) return;
    attempt(async () => {
      const source = await sourceOf(run);
      setPrepared({ source, link: source.transcript && (await printTranscriptLink(source.transcript)) });
    });
  }, [run, needsSource, attempt]);
  if (!editorUrl || prepared?.link === null)
    return (
      <Part heading={share.figure.make} onOpen={setOpen}>
        {isOpen && prepared && <FigureInShare source={prepared.source} first={options} />}
      </Part>
    );
  const query = new URLSearchParams({ ...options, lang: language });
  return (
    <section className="share-part share-editor">
      <a href={prepared ? `${editorUrl}?${query}#${prepared.link}` : undefined} target="_blank">
        {share.figure.make} <span aria-hidden="true">↗</span>
      </a>
      <p className="muted">{share.figure.hint}</p>
    </section>
  );
}
