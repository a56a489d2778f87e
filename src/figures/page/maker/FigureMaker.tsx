// A figure's preview, with its options and all its exports. The editor shows it beside the text, and Share
// shows it where there is no editor.
// Boundary: a controlled component. Its parent holds the options and the instant.
import { useEffect, useMemo, useState } from 'react';
import { flushSync } from 'react-dom';
import { isOn } from '../../codeBlock/info.ts';
import { movingLimits } from '../../picture/index.ts';
import { namelessFigure } from '../../../runs/privacy/namelessFigure.ts';
import { isMistake } from '../../../runs/transcript/index.ts';
import type { Mark } from '../../../runs/transcript/index.ts';
import { useStore } from '../../../web/store/index.ts';
import { CopyFeedback, useCopyState } from '../../../web/ui/controls/copyFeedback.tsx';
import { useWords } from '../../../web/ui/words.tsx';
import { ChoiceBar } from './ChoiceBar.tsx';
import type { ChoiceProps } from './ChoiceBar.tsx';
import { CodeButtons, CodePanel } from './CodePanel.tsx';
import { embedCodeOf } from './embedCode.ts';
import type { CodeForm } from './embedCode.ts';
import { OptionCheckbox } from './fields.tsx';
import { createDesign } from './options.ts';
import type { OptionsChange, FigureDesign, Options, FigureInput } from './options.ts';
import { PictureButtons } from './PictureButtons.tsx';
import { backgroundColourOf } from './pictures.ts';
import { svgDataUrl } from './raster.ts';
import { useFigureTexts } from './texts.ts';
import { TimeBar } from './TimeBar.tsx';
import { useAnimation } from './useAnimation.ts';
import type { FigureAnimation } from './useAnimation.ts';
import { useStill } from './useStill.ts';
import type { DrawnStill } from './useStill.ts';

interface Props {
  readonly source: FigureInput;
  readonly options: Options;
  /** The instant that the still picture shows, in µs, or null for the end of the figure. */
  readonly at: number | null;
  /** Whether a newer run is being computed, which will replace `source`. */
  readonly isPending?: boolean;
  /** A message that says why the preview is out of date, such as a mistake in the text. */
  readonly outdated?: string | null;
  /** The URL of the playground. */
  readonly site: string;
  readonly onChange: (change: OptionsChange) => void;
  readonly onSeek: (at: number, mark?: Mark) => void;
}

function useDesign(source: FigureInput, options: Options): FigureDesign {
  const { language } = useWords();
  const pageTheme = useStore(({ settings }) => settings.theme);
  const isDark =
    pageTheme === 'dark' || (pageTheme === 'auto' && matchMedia('(prefers-color-scheme: dark)').matches);
  const theme = isDark ? 'dark' : 'light';
  return useMemo(
    () => createDesign(source, options, { language, theme }),
    [source, options, language, theme],
  );
}

interface PreviewProps {
  readonly drawn: DrawnStill | null;
  readonly animation: FigureAnimation;
  readonly isBusy: boolean;
  readonly outdated: Props['outdated'];
}

function Preview({ drawn, animation: { frame, refusal }, isBusy, outdated }: PreviewProps) {
  const texts = useFigureTexts();
  const source = useMemo(() => drawn && svgDataUrl(frame?.svg() ?? drawn.figure.svg), [drawn, frame]);
  const refusalTexts = {
    empty: texts.time.emptyRange,
    nodes: texts.tooManyNodes(movingLimits.nodes),
    seconds: texts.tooLong,
    kilobytes: texts.tooLong,
  };
  return (
    <div className="figure-preview" role="group" aria-label={texts.preview} aria-busy={isBusy}>
      {drawn && source && (
        <img
          src={source}
          alt={drawn.figure.alt}
          style={{ backgroundColor: backgroundColourOf(drawn.design.choices) }}
        />
      )}
      {outdated && <p className="figure-outdated">{outdated}</p>}
      {drawn?.figure.isEmpty && !outdated && !isBusy && (
        <p className="figure-refusal" role="alert">
          {texts.emptySequence}
        </p>
      )}
      {isBusy && <p className="figure-busy">{texts.drawing}</p>}
      {refusal && (
        <p className="figure-refusal" role="alert">
          {refusalTexts[refusal]}
        </p>
      )}
    </div>
  );
}

/** Warns of what the picture lacks: zones and hosts, or its language. It is below the picture, so it covers nothing. */
function PictureWarnings({ drawn }: Pick<PreviewProps, 'drawn'>) {
  const texts = useFigureTexts();
  const titles = drawn?.figure.omittedPlaces ?? [];
  const warnings = [
    ...(titles.length > 0 ? [texts.omittedPlaces(titles)] : []),
    ...(drawn?.lacksLanguage ? [texts.languageMissing] : []),
  ];
  return warnings.map((warning) => (
    <p key={warning} className="figure-warning" role="alert">
      {warning}
    </p>
  ));
}

/** Says what links and code replace, and offers to keep it. It is absent if the figure has nothing to hide. */
function NamesChoice({ design: { transcript, options }, onChange }: ChoiceProps) {
  const texts = useFigureTexts().codes;
  const hides = useMemo(() => {
    const figure = transcript === null ? null : namelessFigure(transcript, options);
    return figure && !isMistake(figure) ? figure.hides : null;
  }, [transcript, options]);
  if (!hides) return null;
  const isKept = isOn(options['names'] ?? 'no');
  return (
    <>
      <OptionCheckbox
        label={texts.keeps[hides]}
        checked={isKept}
        onChange={(keeps) => onChange({ names: keeps ? 'yes' : null })}
      />
      {!isKept && <span className="muted">{texts.replaced}</span>}
    </>
  );
}

/** Holds the form of embed code whose panel is open. `copy` opens a form and copies its code, or closes it. */
function useEmbedCode(
  settled: () => Promise<DrawnStill>,
  site: Props['site'],
  copying: ReturnType<typeof useCopyState>,
) {
  const texts = useFigureTexts();
  const [form, setForm] = useState<CodeForm | null>(null);
  async function copy(chosen: CodeForm): Promise<void> {
    setForm(chosen === form ? null : chosen);
    copying.say(null);
    if (chosen === form) return;
    const code = settled().then((ready) => embedCodeOf(chosen, ready, site));
    await copying.copyText(code, texts.codes.copied[chosen]);
  }
  return { form, copy };
}

export function FigureMaker({ source, options, isPending = false, site, onChange, onSeek, ...props }: Props) {
  const texts = useFigureTexts();
  const copying = useCopyState();
  const design = useDesign(source, options);
  const at = props.at ?? design.choices.until;
  const { drawn, isCurrent, settled } = useStill(design, at, isPending, copying.attempt);
  const animation = useAnimation(design, at);
  const { form, copy } = useEmbedCode(settled, site, copying);

  const { say } = copying;
  useEffect(() => () => say(null), [source, options, say]); // clears the message about the previous figure

  function seek(instant: number, mark?: Mark): void {
    animation.stop();
    onSeek(instant, mark);
  }
  const pause = (): void => seek(animation.frame?.at ?? at);
  function still(): Promise<DrawnStill> {
    if (animation.isOn) flushSync(pause); // so that `settled` waits for the new still
    return settled();
  }

  const choice = { design, onChange };
  const hint = design.choices.view === 'sequence' ? texts.exports.whichWithoutGif : texts.exports.which;
  return (
    <section className="figure-maker" aria-label={texts.name}>
      <ChoiceBar {...choice} />
      <Preview
        outdated={props.outdated}
        drawn={drawn}
        animation={animation}
        isBusy={!isCurrent || (animation.isOn && !animation.frame)}
      />
      <PictureWarnings drawn={drawn} />
      <TimeBar
        {...choice}
        at={animation.frame?.at ?? at}
        isPlaying={animation.isOn}
        onPlay={() => (animation.isOn ? pause() : copying.attempt(() => animation.play(design)))}
        onSeek={seek}
      />
      <div className="figure-bar figure-exports">
        <PictureButtons
          design={design}
          still={still}
          settled={settled}
          animation={animation}
          copying={copying}
        />
        <CodeButtons open={form} onPress={(each) => copying.attempt(() => copy(each))} />
        <NamesChoice {...choice} />
      </div>
      {form && drawn && (
        <CodePanel key={form} form={form} drawn={drawn} site={site} copying={copying} {...choice} />
      )}
      <div className="figure-foot">
        <CopyFeedback copying={copying} />
        {!form && <p className="muted">{hint}</p>}
      </div>
    </section>
  );
}
