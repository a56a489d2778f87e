// The oldest browsers that Hashslot supports, and their feature detection. The build, both pages and the
// element all use this file.

export const minimumVersions = { safari: 16.4, firefox: 115, chrome: 111 } as const;

/**
 * Whether the browser is new enough. It tests one needed feature for each of `minimumVersions`, in their
 * order. The build inlines this function's source into the pages, so it is ES5 and uses only globals.
 */
export function isBrowserSupported(): boolean {
  return (
    'adoptedStyleSheets' in document &&
    typeof [].toSorted === 'function' &&
    CSS.supports('color', 'color-mix(in srgb, red, blue)')
  );
}

/**
 * Returns the texts in the chosen language, else in the browser's, else in English. The build inlines this
 * function, so it is ES5.
 */
export function pickTextsByLanguage<Texts extends { readonly language: string }>(
  all: readonly Texts[],
  chosen: string,
): Texts {
  return [chosen].concat(navigator.languages || navigator.language, 'en').reduce<Texts[]>(function (
    found,
    tag,
  ) {
    return found.concat(
      all.filter(function (texts) {
        return texts.language === tag.toLowerCase().split('-')[0];
      }),
    );
  }, [])[0] as Texts;
}
