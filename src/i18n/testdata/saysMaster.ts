// Finds "master" in our own words, for tests of `terms=primary`.

/** Redis's words and the names of settings, which no terminology changes. */
const unchangedWords = [
  /masters=\d/g,
  /--cluster-[a-z-]+/g,
  /get-master-addr-by-name/gi,
  /\+switch-master/g,
  /requires at least 3 master nodes/g,
];

/** Whether a text has "master" or "마스터" as our word. `masterauth`, `mymaster` and MASTERDOWN are other words. */
export const saysMaster = (text: string): boolean =>
  /\bmasters?\b|마스터/i.test(unchangedWords.reduce((rest, word) => rest.replaceAll(word, ''), text));
