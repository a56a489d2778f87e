// Derives one table of texts from another.

/**
 * Returns the texts with some of them replaced. Unlike a spread, it keeps getters, which choose between
 * "master" and "primary" when a text is read.
 */
export const withOverrides = <Texts extends object>(
  texts: Texts,
  overrides: NoInfer<Partial<Texts>>,
): Texts =>
  Object.defineProperties({} as Texts, {
    ...Object.getOwnPropertyDescriptors(texts),
    ...Object.getOwnPropertyDescriptors(overrides),
  });
