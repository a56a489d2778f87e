// The texts about loading and failing to start, in all languages, without the rest of their catalogues.
import { start as en } from '../../../i18n/en/start.ts';
import { start as ko } from '../../../i18n/ko/start.ts';
import { minimumVersions } from './browserSupport.ts';

export const startTexts = Object.entries({ en, ko }).map(([language, texts]) => ({
  ...texts,
  language,
  tooOld: texts.tooOld(minimumVersions),
}));
