// The Share dialog's link to a lesson, for a teacher to give to a class. It opens the first step. The link to
// a custom lesson contains the whole lesson.
import { useState } from 'react';
import { lessonAddress } from '../../../runs/urls/lessonAddress.ts';
import { limits } from '../../../runs/share/refusal.ts';
import { isLocal } from '../../../runs/urls/snippet.ts';
import { useWords } from '../../ui/words.tsx';
import type { CopyState } from '../../ui/controls/copyFeedback.tsx';
import { Checkbox } from '../../ui/controls/inputs.tsx';
import { shareDialogTextsOf } from '../../../i18n/lazy/shareDialog.ts';

export function LessonLink({ id, copying }: { readonly id: string; readonly copying: CopyState }) {
  const { link, lesson, local } = shareDialogTextsOf(useWords());
  const [isNumbered, setNumbered] = useState(false);
  const address = lessonAddress(location.href, id, isNumbered);
  return (
    <section className="share-part" aria-label={link.heading}>
      <div className="share-link">
        <input
          type="text"
          readOnly
          aria-label={lesson.field}
          value={address}
          onFocus={(event) => event.target.select()}
        />
        <button type="button" className="primary" onClick={() => void copying.copyText(address, link.copied)}>
          {link.copy}
        </button>
      </div>
      <div className="control-row share-about">
        <Checkbox label={lesson.numbered} checked={isNumbered} onChange={setNumbered} />
        <span className="muted">{link.length(address.length)}</span>
      </div>
      <p className="muted">{lesson.withoutRun}</p>
      {isLocal(location.href) && <p className="share-warning">{local}</p>}
      {address.length > limits.comfortable && <p className="notice">{lesson.long}</p>}
    </section>
  );
}
