// The built-in lessons in English, which a page loads through ../lazyLessons.ts.
import { lessonReader } from '../reader.ts';
import alone from './alone.md?raw';
import build from './build.md?raw';
import cache from './cache.md?raw';
import caseChange from './case-change.md?raw';
import caseNight from './case-night.md?raw';
import caseOutage from './case-outage.md?raw';
import catchingUp from './catching-up.md?raw';
import failover from './failover.md?raw';
import gossip from './gossip.md?raw';
import growing from './growing.md?raw';
import lock from './lock.md?raw';
import lost from './lost.md?raw';
import majority from './majority.md?raw';
import moved from './moved.md?raw';
import night from './night.md?raw';
import orders from './orders.md?raw';
import partition from './partition.md?raw';
import puzzleCopies from './puzzle-copies.md?raw';
import puzzleDepose from './puzzle-depose.md?raw';
import puzzleHot from './puzzle-hot.md?raw';
import puzzleHurry from './puzzle-hurry.md?raw';
import puzzleLose from './puzzle-lose.md?raw';
import puzzleQuorum from './puzzle-quorum.md?raw';
import puzzleRush from './puzzle-rush.md?raw';
import puzzleSplit from './puzzle-split.md?raw';
import puzzleStop from './puzzle-stop.md?raw';
import puzzleWipe from './puzzle-wipe.md?raw';
import replica from './replica.md?raw';
import scaling from './scaling.md?raw';
import sentinels from './sentinels.md?raw';
import shop from './shop.md?raw';
import slots from './slots.md?raw';
import spare from './spare.md?raw';
import tour from './tour.md?raw';
import upgrade from './upgrade.md?raw';

export const readLesson = lessonReader('en', {
  alone,
  build,
  cache,
  'case-change': caseChange,
  'case-night': caseNight,
  'case-outage': caseOutage,
  'catching-up': catchingUp,
  failover,
  gossip,
  growing,
  lock,
  lost,
  majority,
  moved,
  night,
  orders,
  partition,
  'puzzle-copies': puzzleCopies,
  'puzzle-depose': puzzleDepose,
  'puzzle-hot': puzzleHot,
  'puzzle-hurry': puzzleHurry,
  'puzzle-lose': puzzleLose,
  'puzzle-quorum': puzzleQuorum,
  'puzzle-rush': puzzleRush,
  'puzzle-split': puzzleSplit,
  'puzzle-stop': puzzleStop,
  'puzzle-wipe': puzzleWipe,
  replica,
  scaling,
  sentinels,
  shop,
  slots,
  spare,
  tour,
  upgrade,
});
