// The sentence above the scene, on the page and in a figure: the answer to a command, news of the followed key, or the headline.
import type { Catalogue, Said } from '../../i18n';
import type { KeyView } from '../../worker/key/keyView';
import { answerOf, answerText } from '../key/answer';
import { keyHeadlineOf, withKey } from '../key/news';
import { showIn } from '../key/text';
import type { Known } from './facts';
import { headlineKindOf, headlineOf } from './headline';
import { withLossFirst } from './lossFirst';

interface Besides {
  readonly keyView: KeyView | null;
  /** The headline of a lesson's step. It is shown while there is no news. */
  readonly ofStep: string | null;
  /** A lesson has written the key, and the reader has done nothing yet. */
  readonly isScripted?: boolean;
  /** Beside another world. There may be no room for the quiet line, nor for the labels of the picture. */
  readonly isCompared?: boolean;
}

export function sentenceOf(known: Known, words: Catalogue, besides: Besides): Said {
  const { keyView, ofStep, isScripted, isCompared } = besides;
  const answer = keyView || ofStep === null ? answerOf(keyView, known) : null;
  if (answer) return answerText(answer, words);
  const say = (of: Known): Said =>
    ofStep !== null && headlineKindOf(of).isNoNews ? { headline: ofStep, line: '' } : headlineOf(of, words);
  const usual = isCompared ? withLossFirst(known, say, words) : say(known);
  const found = keyView && keyHeadlineOf(keyView, known, showIn(words));
  if (!isScripted || found?.news.type !== 'set') return withKey(usual, found, words);
  return withKey(usual, { ...found, news: { ...found.news, type: 'holds' } }, words);
}
