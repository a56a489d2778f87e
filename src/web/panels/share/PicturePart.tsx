// The figure as files, and as Markdown: for places where no frame runs.
import { useEffect, useState } from 'react';
import { figureThemes, isTooMuch } from '../../../export/figure';
import type { MovingFigure } from '../../../export/figure';
import type { SharedRun } from '../../../runs/share/run';
import { later } from '../../store';
import { Missing } from '../../ui/Missing';
import { saveBlob } from '../../ui/saveFile';
import { useWords } from '../../ui/words';
import { Choice, Part } from './controls';
import type { Copying } from './copying';
import { pngOf } from './raster';
import { markdownOf, pictureName } from './sharing';
import type { Choices, Figures } from './useFigures';

interface Props {
  readonly run: SharedRun;
  readonly figures: Figures;
  readonly choices: Choices;
  readonly choose: (change: Partial<Choices>) => void;
  readonly copying: Copying;
}

const saveSvg = (name: string, svg: string): void =>
  saveBlob(name, new Blob([svg], { type: 'image/svg+xml' }));

interface GifProps {
  readonly figure: MovingFigure;
  readonly name: string;
  readonly attempt: Copying['attempt'];
}

/** One button starts and cancels, so that it keeps the focus. Closing the dialog, or another choice, cancels too. */
function Gif({ figure, name, attempt }: GifProps) {
  const { picture } = useWords().share;
  const [control, setControl] = useState<AbortController | null>(null);
  const [share, onProgress] = useState(0);
  const [isMissing, setMissing] = useState(false);
  useEffect(() => () => control?.abort(), [control]);
  async function save(): Promise<void> {
    const own = new AbortController();
    onProgress(0);
    setControl(own);
    try {
      const { gifOf } = await later(
        () => import('./gif'),
        () => {
          setMissing(true);
          return !own.signal.aborted;
        },
      );
      setMissing(false);
      const gif = await gifOf(figure, { signal: own.signal, onProgress });
      if (gif) saveBlob(name, gif);
    } finally {
      setControl((present) => (present === own ? null : present));
    }
  }
  return (
    <>
      <button type="button" onClick={() => (control ? setControl(null) : attempt(save))}>
        {control ? picture.cancel : picture.gif}
      </button>
      {control &&
        (isMissing ? <Missing piece="gif" /> : <progress value={share} aria-label={picture.making} />)}
    </>
  );
}

function CopyMermaid({ text, copying }: { readonly text: string; readonly copying: Copying }) {
  const { picture } = useWords().share;
  return (
    <button
      type="button"
      onClick={() => copying.attempt(() => copying.copyText(text, picture.mermaidCopied))}
    >
      {picture.mermaid}
    </button>
  );
}

export function PicturePart({ run, figures, choices, choose, copying }: Props) {
  const words = useWords();
  const { picture } = words.share;
  const { attempt } = copying;
  const moving = figures.moving && !isTooMuch(figures.moving) ? figures.moving : null;
  const mermaid = figures.still?.mermaid;
  const name = (ending: string, moves = false): string => pictureName(run, { ...choices, moves }, ending);
  const saveStill = (format: 'svg' | 'png') => async () => {
    const still = await figures.making?.still;
    if (still && format === 'svg') saveSvg(name('.svg'), still.svg);
    else if (still) saveBlob(name('.png'), await pngOf(still));
  };
  async function copyMarkdown(): Promise<void> {
    const made = await figures.making?.moving;
    const figure = made && !isTooMuch(made) ? made : await figures.making?.still;
    if (!figure) return;
    const markdown = await markdownOf(
      run,
      { ...choices, moves: figure === made },
      { alt: figure.alt, words },
    );
    await copying.copyText(markdown, picture.markdownCopied);
  }
  const themes = figureThemes.map((theme) => [theme, picture[theme]] as const);
  return (
    <Part heading={picture.heading}>
      <Choice
        legend={picture.background}
        options={themes}
        value={choices.theme}
        onChange={(theme) => choose({ theme })}
      />
      <div className="actions">
        <button type="button" onClick={() => attempt(saveStill('svg'))}>
          {picture.svg}
        </button>
        <button type="button" onClick={() => attempt(saveStill('png'))}>
          {picture.png}
        </button>
        {moving && (
          <>
            <button type="button" onClick={() => attempt(() => saveSvg(name('.svg', true), moving.svg))}>
              {picture.movingSvg}
            </button>
            <Gif figure={moving} name={name('.gif', true)} attempt={attempt} />
          </>
        )}
        {choices.moves && !figures.moving && <progress aria-label={words.share.figure.drawing} />}
        {mermaid && <CopyMermaid text={mermaid} copying={copying} />}
        <button type="button" onClick={() => attempt(copyMarkdown)}>
          {picture.markdown}
        </button>
      </div>
      <p className="muted">{picture.hint}</p>
    </Part>
  );
}
