// Copies the link to a draft. A draft with a mistake gets one only on request, since nothing in it can be replaced.
import { useState } from 'react';
import { limits } from '../../../runs/share/refusal.ts';
import { isMistake } from '../../../runs/transcript/index.ts';
import type { Mistake } from '../../../runs/transcript/index.ts';
import { editorLinkOf, toPublish } from '../maker/embedCode.ts';
import type { Options } from '../maker/options.ts';
import { useFigureTexts } from '../maker/texts.ts';
import type { CopyState } from '../../../web/ui/controls/copyFeedback.tsx';
import { useWords } from '../../../web/ui/words.tsx';
import { useEditorTexts } from './editorContext.ts';

export function useDraftLink(text: string, options: Options, copying: CopyState) {
  const texts = useEditorTexts();
  const { keeps } = useFigureTexts().codes;
  const { share } = useWords();
  const [refused, setRefused] = useState<{ readonly text: string; readonly mistake: Mistake } | null>(null);

  function copyLink(draft: Parameters<typeof editorLinkOf>[0], done: string): void {
    setRefused(null);
    copying.attempt(async () => {
      const address = editorLinkOf(draft, location.href);
      await copying.copyText(address, done);
      if ((await address) === null) copying.say(share.why({ why: 'tooLarge', limit: limits.bytes }));
    });
  }
  function copy(): void {
    const published = toPublish(text, options);
    if (isMistake(published)) {
      copying.say(null);
      return setRefused({ text, mistake: published });
    }
    const hides = published.hider?.hides;
    copyLink(
      published,
      hides ? `${texts.linkCopied} ${texts.replaced(hides, keeps[hides])}` : texts.linkCopied,
    );
  }
  return {
    /** The mistake for which the present text was refused a link, or null. */
    mistake: refused?.text === text ? refused.mistake : null,
    copy,
    copyAsItIs: () => copyLink({ transcript: text, options }, texts.linkCopied),
  };
}
