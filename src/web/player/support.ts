// The oldest browsers that Hashslot supports. The build, both pages and the element all go by this file.

export const minimumVersions = { safari: 16.4, firefox: 115, chrome: 111 } as const;

/**
 * Tests one needed feature that came with each of those versions, in their order. The pages contain the source of this function,
 * so it is ES5 and uses only globals.
 */
export function isSupported(): boolean {
  return (
    'adoptedStyleSheets' in document &&
    typeof [].toSorted === 'function' &&
    CSS.supports('color', 'color-mix(in srgb, red, blue)')
  );
}

/** The texts of the chosen language, else of the browser's, else in English. ES5, for the same reason. */
export function inLanguage<Texts extends { readonly language: string }>(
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
