// Follows each world's own suggestions as a visitor would: waits until the story rests, presses the first button, and so
// on to its lesson.
import { describe, expect, test } from 'vitest';
import { presetNamed, presetNames } from '../../runs/share/presets';
import { hasPool } from './run';
import { begin } from '../testdata/played';
import { storyOf } from '../chapters';
import { comingOf, hasBegun, isAtRest } from '../chapters/ahead';
import { guides, scriptEndOf } from './guide';
import { nextOffers } from '../offers/next';
import { promptIn } from '../offers/prompt';
import { offerContextOf } from '../offers/context';

const longest = 90; // virtual seconds for the whole

describe.each(presetNames)('%s', (name) => {
  const { steps, shows } = guides[name];

  test(`leads to its lesson: ${shows}`, () => {
    const played = begin(name);
    let taken = 0;
    const opened = (presetNamed(name)?.from ?? 0) / 1_000_000;
    for (let second = opened; second < longest; second++) {
      played.run(second);
      const now = played.look();
      const chapters = storyOf(now, 0);
      const coming = comingOf(chapters, now);
      const hasShown = chapters.some(({ summary }) => summary.type === shows) || coming.never?.why === shows;
      if (hasShown) return;
      const context = offerContextOf(now);
      const prompted = promptIn(context, { notes: now.notes, preset: name });
      const isResting =
        (hasBegun(chapters) || (hasPool(context.config) && scriptEndOf(name) === 0)) && isAtRest(coming);
      const offer =
        prompted ?? (isResting ? nextOffers(context, name, second * 1e6 < scriptEndOf(name))[0] : undefined);
      if (!offer || second < opened + 2) continue;
      expect(offer).toMatchObject(steps[taken] ?? {});
      for (const action of offer.actions) played.act(action);
      taken++;
    }
    throw new Error(`after ${longest} s and ${taken} acts nothing of it has been seen`);
  });
});
