// The buttons that export a figure as a picture: the still as PNG, SVG or Mermaid, and the animation as GIF
// or SVG.
import { useEffect, useState } from 'react';
import { copyPng } from '../../../web/ui/browser/clipboard.ts';
import { lazyImport } from '../../../web/store/index.ts';
import type { CopyState } from '../../../web/ui/controls/copyFeedback.tsx';
import { LoadError } from '../../../web/ui/loading/LoadError.tsx';
import { saveBlob } from '../../../web/ui/browser/saveFile.ts';
import { figureFileName, backgroundColourOf, svgFile } from './pictures.ts';
import { renderPng } from './raster.ts';
import { useFigureTexts } from './texts.ts';
import type { FigureAnimation } from './useAnimation.ts';
import type { DrawnStill } from './useStill.ts';
import type { FigureDesign } from './options.ts';

interface Props {
  readonly design: FigureDesign;
  /** Pauses the animation, and resolves with the still that the preview then shows. */
  readonly still: () => Promise<DrawnStill>;
  readonly settled: () => Promise<DrawnStill>;
  readonly animation: FigureAnimation;
  readonly copying: CopyState;
}

/**
 * The button that exports a GIF, with its progress. The same button cancels, so that it keeps the focus. A
 * change of the figure cancels too.
 */
function GifButton({ settled, animation, design, copying: { attempt, say } }: Props) {
  const texts = useFigureTexts().exports;
  const [control, setControl] = useState<AbortController | null>(null);
  const [share, onProgress] = useState<number>();
  const [isMissing, setMissing] = useState(false);
  const [exportedDesign, setExportedDesign] = useState<FigureDesign | null>(null);
  const isOutdated = exportedDesign !== null && exportedDesign !== design;
  useEffect(() => () => control?.abort(), [control]);
  useEffect(() => {
    if (isOutdated) control?.abort();
  }, [isOutdated, control]);

  async function save(signal: AbortSignal): Promise<void> {
    const drawn = await settled();
    setExportedDesign(drawn.design);
    const figure = await animation.play(drawn.design);
    if (!figure) return;
    const onLoadFailure = (): boolean => {
      setMissing(true);
      return !signal.aborted;
    };
    const { encodeGif } = await lazyImport(() => import('./gif.ts'), onLoadFailure);
    setMissing(false);
    const gif = await encodeGif(figure, {
      paper: backgroundColourOf(drawn.design.choices),
      signal,
      onProgress,
    });
    if (!gif) return;
    saveBlob(figureFileName(figure, '.gif'), gif);
    say(texts.saved(figureFileName(figure, '.gif')));
  }

  function start(): Promise<void> {
    const controller = new AbortController();
    say(null);
    setExportedDesign(null);
    onProgress(undefined);
    setControl(controller);
    return save(controller.signal).finally(() =>
      setControl((current) => (current === controller ? null : current)),
    );
  }

  return (
    <>
      <button type="button" onClick={() => (control ? setControl(null) : attempt(start))}>
        {control ? texts.cancel : 'GIF'}
      </button>
      {control &&
        (isMissing ? <LoadError piece="gif" /> : <progress value={share} aria-label={texts.making} />)}
    </>
  );
}

export function PictureButtons(props: Props) {
  const { design, still, settled, animation, copying } = props;
  const { attempt, say } = copying;
  const { exports: texts, time } = useFigureTexts();
  const png = ({ figure, design: { choices } }: DrawnStill): Promise<Blob> =>
    renderPng(figure, backgroundColourOf(choices));

  /** Exports the still, unless it is a sequence diagram with a wrong time range. Other stills show one instant. */
  function exportStill(work: () => Promise<void>): void {
    const { view, isRangeWrong } = design.choices;
    if (view === 'sequence' && isRangeWrong) say(time.emptyRange);
    else attempt(work);
  }
  function save(name: string, file: Blob): void {
    saveBlob(name, file);
    say(texts.saved(name));
  }
  const saveStill = (ending: '.png' | '.svg') => async () => {
    const drawn = await still();
    save(figureFileName(drawn.figure, ending), ending === '.png' ? await png(drawn) : svgFile(drawn.figure));
  };
  async function saveMoving(): Promise<void> {
    const figure = await animation.play((await settled()).design);
    if (figure) save(figureFileName(figure, '-animated.svg'), svgFile(figure));
  }
  const copyPicture = async (): Promise<void> =>
    say((await copyPng(still().then(png))) ? texts.pictureCopied : texts.pictureRefused);
  const copyMermaid = async (): Promise<void> =>
    copying.copyText(
      still().then(({ figure }) => figure.mermaid ?? null),
      texts.mermaidCopied,
    );

  return (
    <div className="figure-group" role="group" aria-label={texts.pictures}>
      <button type="button" className="primary" onClick={() => exportStill(copyPicture)}>
        {texts.copyPicture}
      </button>
      <button type="button" onClick={() => exportStill(saveStill('.png'))}>
        PNG
      </button>
      <button type="button" onClick={() => exportStill(saveStill('.svg'))}>
        SVG
      </button>
      {design.choices.view === 'sequence' ? (
        <button type="button" onClick={() => exportStill(copyMermaid)}>
          Mermaid
        </button>
      ) : (
        <>
          <GifButton {...props} />
          <button type="button" onClick={() => attempt(saveMoving)}>
            {texts.movingSvg}
          </button>
        </>
      )}
    </div>
  );
}
