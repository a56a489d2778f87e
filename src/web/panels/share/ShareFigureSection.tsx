// The "Make a figure" section of the Share dialog: a link that opens the run in the editor. If there is no
// editor, or the run exceeds its limits, the figure's options and exports are shown in the dialog instead.
import { ArrowUpRight } from 'lucide-react';
import { useEffect, useState } from 'react';
import { takeAlongTextsOf } from '../../../i18n/lazy/takeAlong.ts';
import { shareDialogTextsOf } from '../../../i18n/lazy/shareDialog.ts';
import { printTranscriptLink } from '../../../runs/share/transcriptLink.ts';
import { MAX_START_US, printKey } from '../../../runs/urls/query.ts';
import { limits } from '../../../runs/share/refusal.ts';
import { mayFit } from '../../../runs/share/printRun.ts';
import type { SharedRun } from '../../../runs/share/run.ts';
import { EDITOR_META } from '../../../runs/urls/siteFiles.ts';
import { toBytes } from '../../../runs/transcript/bytes.ts';
import { editableTranscriptOf } from '../../../worker/page/backgroundJobs.ts';
import { metaContent } from '../../offline/register.ts';
import { useStore } from '../../store/index.ts';
import { shownView } from '../../store/stage/views.ts';
import type { RetryControls } from '../../ui/loading/ErrorFallback.tsx';
import { lazyComponent } from '../../ui/loading/lazyComponent.tsx';
import { useWords } from '../../ui/words.tsx';
import { importFigureMaker } from '../../../figures/page/lazy.ts';
import type { FigureInput, Options } from '../../../figures/page/lazy.ts';
import { ShareSection } from './dialogControls.tsx';
import { comparedView } from './sides.ts';

const FigureInShare = lazyComponent(() => importFigureMaker().then((module) => module.FigureInShare));

/**
 * The minimum length of a figure without actions. Playback starts so slowly that hardly any virtual time has
 * passed in an untouched run.
 */
const MIN_FIGURE_LENGTH_US = 1_000_000;

/**
 * Returns the configuration without the page's `enable-debug-command`, which would only clutter the
 * transcript's first line. It is kept if the run uses DEBUG.
 */
function withoutUnusedDebugSetting({ config, timeline }: SharedRun): SharedRun['config'] {
  const { 'enable-debug-command': _, ...parameters } = config.parameters;
  return /debug/i.test(JSON.stringify(timeline)) ? config : { ...config, parameters };
}

/**
 * Turns the shared run into the source of a figure. The figure has one world, and lasts until the
 * current instant or the end of the run's transcript. `transcript` is null if it is too long for the editor.
 */
async function figureSourceOf(shared: SharedRun): Promise<FigureInput> {
  const at = Math.max(shared.at, shared.end ?? (shared.timeline.length === 0 ? MIN_FIGURE_LENGTH_US : 0));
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
  const transcript = await editableTranscriptOf({
    ...run,
    config: withoutUnusedDebugSetting(run),
    end: at as never,
  });
  return { run, transcript: toBytes(transcript).length <= limits.bytes ? transcript : null };
}

/** Returns the figure's initial options: the view and the followed key that the page shows. */
function initialFigureOptions(isSideB: boolean): Options {
  const state = useStore.getState();
  return {
    view: isSideB ? comparedView() : shownView(state),
    ...(state.followed !== null && { follow: printKey(state.followed) }),
  };
}

interface Props {
  readonly run: SharedRun;
  /** The side of a comparison that `run` is, if any. */
  readonly letter?: string;
  /** Whether the user has asked to share the names of their servers. */
  readonly isNamed: boolean;
  /**
   * Whether real client programs have connected to the run. The editor is then not linked, because the run's
   * servers also serve the page and may have exited.
   */
  readonly isRecorded: boolean;
  readonly attempt: RetryControls['attempt'];
}

export function ShareFigureSection({ run, letter, isNamed, isRecorded, attempt }: Props) {
  const words = useWords();
  const { language } = words;
  const share = shareDialogTextsOf(words);
  const heading = letter ? takeAlongTextsOf(words).ofSide(share.figure.make, letter) : share.figure.make;
  const [options] = useState(() => ({
    ...initialFigureOptions(letter === 'B'),
    ...(isNamed && { names: 'yes' }),
  }));
  /** The figure's source, and its link for the editor. `link` is null if the editor cannot take the run. */
  const [prepared, setPrepared] = useState<{
    readonly source: FigureInput;
    readonly link: string | null;
  } | null>(null);
  const [wasOpened, setOpened] = useState(false); // folding the section keeps the figure's options
  const editorUrl = isRecorded ? undefined : metaContent(EDITOR_META);
  const needsSource = editorUrl !== undefined || wasOpened;
  useEffect(() => {
    if (!needsSource) return;
    attempt(async () => {
      const source = await figureSourceOf(run);
      setPrepared({ source, link: source.transcript && (await printTranscriptLink(source.transcript)) });
    });
  }, [run, needsSource, attempt]);
  if (!editorUrl || prepared?.link === null)
    return (
      <ShareSection heading={heading} onOpen={(isOpen) => isOpen && setOpened(true)}>
        {wasOpened && prepared && <FigureInShare source={prepared.source} first={options} />}
      </ShareSection>
    );
  const query = new URLSearchParams({ ...options, lang: language });
  return (
    <section className="share-part share-editor">
      <a href={prepared ? `${editorUrl}?${query}#${prepared.link}` : undefined} target="_blank">
        {heading} <ArrowUpRight />
      </a>
      <p className="muted">{share.figure.hint}</p>
    </section>
  );
}
