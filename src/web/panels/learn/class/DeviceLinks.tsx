// For the teacher: the links that were handed in on this device.
import { useState } from 'react';
import { saveBlob } from '../../../ui/saveFile';
import { useWords } from '../../../ui/words';
import { Part } from '../../share/controls';
import { deleteKeptLinks, keptLinks } from './keptLinks';

/** `add` puts them into the list that is checked. */
export function DeviceLinks({ add }: { readonly add: (links: readonly string[]) => void }) {
  const { device: texts, student } = useWords().classTexts;
  const [links, setLinks] = useState(keptLinks);
  const [isAsked, setAsked] = useState(false);
  if (links.length === 0) return null;
  const save = () => saveBlob('handed-in.txt', new Blob([`${links.join('\n')}\n`], { type: 'text/plain' }));
  const remove = () => {
    deleteKeptLinks();
    setLinks(keptLinks());
  };
  return (
    <Part heading={texts.heading(links.length)}>
      <div className="handed-bar">
        <button type="button" onClick={() => add(links)}>
          {texts.add}
        </button>
        <button type="button" className="soft" onClick={save}>
          {texts.save}
        </button>
        <button type="button" className="soft" onClick={() => setAsked(!isAsked)}>
          {isAsked ? student.cancel : texts.delete}
        </button>
        {isAsked && (
          <button type="button" onClick={remove}>
            {texts.deleteAll}
          </button>
        )}
      </div>
    </Part>
  );
}
