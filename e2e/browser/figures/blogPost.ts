// A page of a blog with one figure, as the Markdown plugin writes it. The site is on the same origin.
import MarkdownIt from 'markdown-it';
import { markdownItHashslot } from '../../../src/figures/codeBlock/markdownIt.ts';

/** The first recipe of docs/embedding.md. */
export const FAILOVER = 'cluster masters=3 replicas=1 rate=100 seed=7\nrun until=2s\nkill n1\nrun until=12s';

/** `src` is the site's path. */
export function blogPost(src: string, info: string, transcript = FAILOVER): string {
  const body = new MarkdownIt()
    .use(markdownItHashslot, { src })
    .render(`# A post\n\n\`\`\`hashslot ${info}\n${transcript}\n\`\`\`\n`);
  const head =
    '<meta charset="utf-8"><meta name="viewport" content="width=device-width"><title>A post</title>';
  return `<!doctype html><html lang="en">${head}<link rel="icon" href="data:,"><main>${body}</main></html>`;
}
