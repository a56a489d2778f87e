// Puts a small script at the top of each page. It says so when the browser is too old, or when the page's own script fails.
// Boundary: it waits for an error, never for a time: a slow download is no failure.
/* oxlint-disable no-var -- the script is ES5 */
import { basename, join } from 'node:path';
import { runnerImport } from 'vite';
import type { Plugin } from 'vite';
import type { startTexts } from '../../src/figures/page/player/startTexts.ts';
import { pickTextsByLanguage, isBrowserSupported } from '../../src/figures/page/player/browserSupport.ts';
import { root } from '../install.mjs';

type Texts = typeof startTexts;

/** Runs in any browser, so it is ES5 and uses only globals. */
function watchStart(supported: boolean, texts: Texts[number], page: 'index' | 'embed'): void {
  var line = document.createElement('p');
  line.lang = texts.language;
  line.setAttribute('role', 'alert');
  line.style.cssText =
    'max-width: 36em; margin: 0 auto; padding: 24px; font: 15px/1.5 -apple-system, BlinkMacSystemFont, Segoe UI, Roboto, Noto Sans, system-ui, sans-serif';
  function show() {
    var place = document.getElementById('root'); // if the page starts after all, React empties it
    if (!place) document.addEventListener('DOMContentLoaded', show);
    else if (!place.firstChild || place.querySelector('.first')) {
      place.textContent = '';
      place.appendChild(line);
    }
  }
  function onError(event: Event) {
    var isDownload = event.target instanceof HTMLScriptElement && event.target.type === 'module';
    // Scripts that an extension or a host has added may fail, too.
    var isThrown = event instanceof ErrorEvent && event.filename.indexOf(location.origin) === 0;
    if (!isDownload && !isThrown) return;
    var isBlocked = isDownload && (origin === 'null' || location.protocol === 'file:');
    line.textContent = isBlocked ? texts.blocked[page] + ' ' : texts.failed;
    if (isBlocked) {
      var link = line.appendChild(document.createElement('a'));
      link.href = link.textContent = 'single/' + page + '.html';
    }
    show();
  }
  if (supported) return addEventListener('error', onError, true);
  // A second policy keeps the page's own script from running.
  var policy = document.createElement('meta');
  policy.httpEquiv = 'Content-Security-Policy';
  policy.content = "script-src 'none'";
  document.head.appendChild(policy);
  line.textContent = texts.tooOld;
  show();
}

export function notStarted(): Plugin {
  return {
    name: 'hashslot:not-started',
    apply: 'build',
    transformIndexHtml: {
      order: 'post',
      async handler(html, { filename }) {
        const { module } = await runnerImport<{ startTexts: Texts }>(
          join(root, 'src/figures/page/player/startTexts.ts'),
        );
        const chosen = "(/[?&]lang=([a-z]+)/i.exec(location.search) || [])[1] || ''";
        const texts = call(pickTextsByLanguage, JSON.stringify(module.startTexts), chosen);
        const script = call(watchStart, call(isBrowserSupported), texts, `'${basename(filename, '.html')}'`);
        return html.replace('</title>', () => `</title>\n    <script>${script}</script>`);
      },
    },
  };
}

/** The source of a call. */
const call = (code: (...values: never[]) => unknown, ...values: string[]): string =>
  `(${code.toString()})(${values.join(', ')})`;
