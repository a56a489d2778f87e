// The Share dialog for the story of pasted logs. It offers the story as an SVG picture, without server names
// unless the user asks for them.
// Boundary: logs are never put into a link.
import { useMemo, useState } from 'react';
import { logTexts, formatOutcomeTitle } from '../../logs/index.ts';
import { renderLogPicture, anonymiseStory } from '../../logs/picture.ts';
import { ModalDialog } from '../../../web/ui/dialogs/ModalDialog.tsx';
import { saveBlob } from '../../../web/ui/browser/saveFile.ts';
import { useWords } from '../../../web/ui/words.tsx';
import { useLogStory } from './useLogStory.ts';
import { svgDataUrl } from '../../../figures/page/maker/raster.ts';
import { Checkbox } from '../../../web/ui/controls/inputs.tsx';
import { addStyles } from '../../../web/ui/loading/addStyles.ts';
import { shareDialogTextsOf } from '../../../i18n/lazy/shareDialog.ts';
import styles from '../../../web/panels/share/dialog.css?inline';

addStyles(styles);

export function LogStoryShareDialog() {
  const { language } = useWords();
  const share = shareDialogTextsOf({ language });
  const texts = logTexts[language];
  const story = useLogStory();
  const [isNamed, setNamed] = useState(false);
  const picture = useMemo(() => {
    const shown = story && (isNamed ? story : anonymiseStory(story));
    return (
      shown && {
        svg: renderLogPicture(shown, { language }),
        alt: formatOutcomeTitle(shown.outcomes[0], texts),
      }
    );
  }, [story, isNamed, language, texts]);
  return (
    <ModalDialog title={texts.page.share}>
      <Checkbox label={share.names} checked={isNamed} onChange={setNamed} />
      {picture ? (
        <section className="share-part">
          <div className="control-row">
            <button
              type="button"
              className="primary"
              onClick={() => saveBlob('logs.svg', new Blob([picture.svg], { type: 'image/svg+xml' }))}
            >
              {texts.page.save}
            </button>
          </div>
          <img className="share-story" src={svgDataUrl(picture.svg)} alt={picture.alt} />
        </section>
      ) : (
        <p>{texts.page.reading}</p>
      )}
    </ModalDialog>
  );
}
