// Adds the style sheet of a lazy panel to the page. The sheet is a part of the panel's script, so it needs no
// request, cannot fail by itself, and passes the Content-Security-Policy.
// Boundary: it follows all rules of app/styles.css, and so wins over those with the same specificity.
const added = new Set<string>();

/**
 * Takes a text that was imported with `?inline`. Does nothing outside a browser, or if it was added before.
 * Call it in a component's file: the bundler drops the statements of a file that only re-exports.
 */
export function addStyles(css: string): void {
  if (typeof CSSStyleSheet === 'undefined' || added.has(css)) return;
  added.add(css);
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(css);
  document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];
}
