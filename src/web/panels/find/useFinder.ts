// Loads the texts in which the field's list searches, and builds its index once for each set of them.
import { useEffect, useState } from 'react';
import { loadCatalogue } from '../../../i18n/index.ts';
import type { Catalogue, Language } from '../../../i18n/index.ts';
import { importLessonFinds } from '../../../lessons/page/lazy.ts';
import { createFinder } from '../../../search/finder.ts';
import type { Finder } from '../../../search/finder.ts';
import { useWords } from '../../ui/words.tsx';

export interface LoadedFinder {
  readonly find: Finder;
  readonly openLesson: ((name: string) => void) | undefined;
}

/** A language or the lessons that cannot be downloaded are left out. */
async function loadFinder(words: Catalogue, hasKorean: boolean): Promise<LoadedFinder> {
  const wanted: Language[] = hasKorean ? ['en', 'ko'] : ['en'];
  const others = wanted.filter((language) => language !== words.language);
  const [catalogues, lessons] = await Promise.all([
    Promise.all(others.map((language) => loadCatalogue(language, words.terms))).catch(() => []),
    importLessonFinds()
      .then(({ loadLessonFinds }) => loadLessonFinds([words.language, ...others]))
      .catch(() => undefined),
  ]);
  return { find: createFinder([words, ...catalogues], lessons?.finds), openLesson: lessons?.open };
}

/** Returns the finder, or null while it loads. An English page downloads Korean only once some has been typed. */
export function useFinder(line: string): LoadedFinder | null {
  const words = useWords();
  const [hasTypedKorean, setTypedKorean] = useState(false);
  if (!hasTypedKorean && /\p{Script=Hangul}/u.test(line)) setTypedKorean(true);
  const hasKorean = hasTypedKorean || words.language === 'ko';
  const [loaded, setLoaded] = useState<{ words: Catalogue; hasKorean: boolean; finder: LoadedFinder }>();
  useEffect(() => {
    let isLatest = true;
    void loadFinder(words, hasKorean).then((finder) => isLatest && setLoaded({ words, hasKorean, finder }));
    return () => void (isLatest = false);
  }, [words, hasKorean]);
  return loaded?.words === words && loaded.hasKorean === hasKorean ? loaded.finder : null;
}
