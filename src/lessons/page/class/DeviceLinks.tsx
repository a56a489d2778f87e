// The section of the teacher's dialog with the links that were handed in on this device.
import { useState } from 'react';
import { isLessonLink } from '../../../runs/urls/query.ts';
import { saveBlob } from '../../../web/ui/browser/saveFile.ts';
import { useWords } from '../../../web/ui/words.tsx';
import { ShareSection } from '../../../web/panels/share/dialogControls.tsx';
import { deleteHandedInLinks, loadHandedInLinks } from './handedInLinks.ts';
import { classTextsOf } from '../../../i18n/lazy/class.ts';

/**
 * Lets the teacher check, download or delete the links stored on this device. `add` appends them to the list
 * that is graded.
 */
export function DeviceLinks({
  add,
}: {
  readonly add: (links: readonly string[], ownLessons: readonly string[]) => void;
}) {
  const { device: texts, student } = classTextsOf(useWords());
  const [stored, setStored] = useState(loadHandedInLinks);
  const [isConfirming, setConfirming] = useState(false);
  if (stored.length === 0) return null;
  const links = stored.map(({ address }) => address);
  const ownLessons = [...new Set(stored.map(({ lesson }) => lesson).filter(isLessonLink))];
  const save = () => saveBlob('handed-in.txt', new Blob([`${links.join('\n')}\n`], { type: 'text/plain' }));
  const remove = () => {
    deleteHandedInLinks();
    setStored(loadHandedInLinks());
  };
  return (
    <ShareSection heading={texts.heading(links.length)}>
      <div className="control-row handed-bar">
        <button type="button" onClick={() => add(links, ownLessons)}>
          {texts.add}
        </button>
        <button type="button" onClick={save}>
          {texts.save}
        </button>
        <button type="button" onClick={() => setConfirming(!isConfirming)}>
          {isConfirming ? student.cancel : texts.delete}
        </button>
        {isConfirming && (
          <button type="button" onClick={remove}>
            {texts.deleteAll}
          </button>
        )}
      </div>
    </ShareSection>
  );
}
