// The picture in the board's Share dialog. There is none until every box has its result.
import { useState } from 'react';
import { figureFileName } from '../../../figures/page/maker/pictures.ts';
import { renderPng, svgDataUrl } from '../../../figures/page/maker/raster.ts';
import { takeAlongTextsOf } from '../../../i18n/lazy/takeAlong.ts';
import { copyPicture } from '../../../web/panels/share/copyExports.ts';
import { ShareRadioGroup } from '../../../web/panels/share/dialogControls.tsx';
import { shownTheme } from '../../../web/panels/share/shownTheme.ts';
import { saveBlob } from '../../../web/ui/browser/saveFile.ts';
import type { CopyState } from '../../../web/ui/controls/copyFeedback.tsx';
import { useWords } from '../../../web/ui/words.tsx';
import type { Design } from '../../design.ts';
import { MAX_SCORED_SERVERS, MAX_SCORED_ZONES } from '../../faults.ts';
import { designPicture } from '../../picture/index.ts';
import type { Scorecard } from '../useScorecard.ts';
import { useDesignTexts } from '../useTexts.ts';

interface Props {
  readonly designs: readonly Design[];
  readonly scorecards: readonly Scorecard[];
  readonly copying: CopyState;
}

function Unfinished({ scorecard: { status, start } }: { readonly scorecard: Scorecard }) {
  const { headlines, scorecard } = useDesignTexts();
  if (status !== 'waiting' && status !== 'failed')
    return (
      <p className="share-part muted">
        {status === 'tooLarge' ? headlines.tooLarge(MAX_SCORED_SERVERS, MAX_SCORED_ZONES) : headlines.running}
      </p>
    );
  return (
    <p className="share-part control-row">
      {status === 'waiting' ? headlines.waitsForPress : headlines.broken}
      <button type="button" onClick={start}>
        {status === 'waiting' ? scorecard.run : scorecard.retry}
      </button>
    </p>
  );
}

export function PictureSection({ designs, scorecards, copying }: Props) {
  const words = useWords();
  const { share } = useDesignTexts();
  const [theme, setTheme] = useState(shownTheme);
  const unfinished = scorecards.slice(0, designs.length).find(({ status }) => status !== 'done');
  if (unfinished) return <Unfinished scorecard={unfinished} />;
  const sides = designs.map((design, index) => ({ design, boxes: scorecards[index]?.scored ?? [] }));
  const figure = designPicture(sides, { words, theme });
  const draw = async (): Promise<File> =>
    new File([await renderPng(figure, 'white')], figureFileName(figure, '.png'), { type: 'image/png' });
  const save = (): Promise<void> => draw().then((file) => saveBlob(file.name, file));
  return (
    <section className="share-part" aria-label={share.picture}>
      <img className="design-preview" src={svgDataUrl(figure.svg)} alt={figure.alt} />
      <div className="control-row">
        <button type="button" onClick={() => copying.attempt(() => copyPicture(draw, copying, words))}>
          {takeAlongTextsOf(words).copyPicture}
        </button>
        <button type="button" onClick={() => copying.attempt(save)}>
          {share.savePicture}
        </button>
        <ShareRadioGroup
          legend={words.labels.settings.theme}
          options={(['light', 'dark'] as const).map((each) => [each, words.labels.settings.themes[each]])}
          value={theme}
          onChange={setTheme}
        />
      </div>
    </section>
  );
}
