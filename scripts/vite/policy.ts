// The Content-Security-Policy of built pages.
import { createHash } from 'node:crypto';
import type { Plugin } from 'vite';

const sealed = ["default-src 'none'", "img-src 'self' data:", "base-uri 'none'", "form-action 'none'"];

const script = /<script\b[^>]*>([\s\S]*?)<\/script>/g;
const style = /<style\b[^>]*>([\s\S]*?)<\/style>/g;

const hashes = (html: string, element: RegExp): string =>
  [...html.matchAll(element)]
    .flatMap(([, content]) =>
      content ? `'sha256-${createHash('sha256').update(content).digest('base64')}'` : [],
    )
    .join(' ');

/** Only this site's own files, and the scripts of notStarted.ts and firstScreen.ts. */
export const sitePolicy = (html: string): string[] => [
  ...sealed,
  `script-src 'self' ${hashes(html, script)}`,
  "style-src 'self'",
  "worker-src 'self'",
  "manifest-src 'self'",
  "connect-src 'self'",
  "frame-src 'self'",
];

/** A self-contained page has no other files: its scripts and styles are named by their hashes. */
export function singlePolicy(html: string): string[] {
  const styles = hashes(html.replace(script, ''), style); // a script may contain the text of a style element
  return [...sealed, `script-src ${hashes(html, script)}`, `style-src ${styles}`, 'worker-src blob:'];
}

/** Writes the Content-Security-Policy into built pages. The dev server needs a looser one and gets none. */
export function contentSecurityPolicy(policyOf: (html: string) => string[]): Plugin {
  return {
    name: 'hashslot:content-security-policy',
    apply: 'build',
    enforce: 'post',
    generateBundle: {
      order: 'post',
      handler(_, bundle) {
        for (const file of Object.values(bundle)) {
          if (file.type !== 'asset' || !file.fileName.endsWith('.html')) continue;
          const html = file.source.toString();
          const meta = `<meta http-equiv="Content-Security-Policy" content="${policyOf(html).join('; ')}" />`;
          file.source = html.replace(/(<meta charset="utf-8" ?\/?>)/i, `$1\n    ${meta}`);
          if (file.source === html)
            this.error(`${file.fileName} has no <meta charset="utf-8" /> to put the policy after`);
        }
      },
    },
  };
}
