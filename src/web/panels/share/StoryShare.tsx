// The Share dialog for the story of pasted logs. It offers the story as an SVG picture, without server names
// unless the user asks for them.
// Boundary: logs are never put into a link.
import { useMemo, useState } from 'react';
import { logTexts, titleOf } from '../../../audit/logs';
import { pictureOf, withoutNames } from '../../../audit/logs/picture';
import { DialogFrame } from '../../ui/DialogFrame';
import { saveBlob } from '../../ui/saveFile';
import { useWords } from '../../ui/words';
import { useStory } from '../yourCluster/useStory';
import { sourceOf } from '../figure/raster';

export function StoryShare() {
  const { share, language } = useWords();
  const texts = logTexts[language];
  const story = useStory();
  const [isNamed, setNamed] = useState(false);
  const picture = useMemo(() => {
    const shown = story && (isNamed ? story : withoutNames(story));
    return shown && { svg: pictureOf(shown, { language }), alt: titleOf(shown.outcomes[0], texts) };
  }, [story, isNamed, language, texts]);
  return (
    <DialogFrame title={texts.page.share}>
      <label className="check">
        <input type="checkbox" checked={isNamed} onChange={(event) => setNamed(event.target.checked)} />
        {share.names}
      </label>
      {picture ? (
        <section className="share-part">
          <div className="actions">
            <button
              type="button"
              className="primary"
              onClick={() => saveBlob('logs.svg', new Blob([picture.svg], { type: 'image/svg+xml' }))}
            >
              {texts.page.save}
            </button>
          </div>
          <img className="share-story" src={sourceOf(picture.svg)} alt={picture.alt} />
        </section>
      ) : (
        <p>{texts.page.reading}</p>
      )}
    </DialogFrame>
  );
}
