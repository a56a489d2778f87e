// All judges of the page's words, in the order in which a screen is read.
import { aheadJudge } from './ahead';
import { chapterJudge } from './chapters';
import type { ClaimJudge } from './claim';
import { clusterJudge } from './cluster';
import { outlookJudge } from './cluster/outlook';
import { labels } from './labels';
import { offers } from './offers';
import { slotlessJudge } from './slotless';

export const claimJudges: readonly ClaimJudge[] = [
  clusterJudge,
  outlookJudge,
  slotlessJudge,
  labels,
  chapterJudge,
  aheadJudge,
  offers,
];
