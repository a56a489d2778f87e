// A connection on which the engine's optional parts, and the terminal, arrive late or not at all.
import type { Page, Route } from '@playwright/test';

/** `slow` holds each download until the next change. `gone` is a 404, as after a new deployment. */
export type Connection = 'good' | 'slow' | 'reset' | 'gone';

const PARTS = /assets\/engine-(?!core-)(\w+)-/;
const TERMINAL = /assets\/TerminalTool-/;

export async function unreliableParts(page: Page) {
  let connection: Connection = 'good';
  const held: Route[] = [];
  /** The parts that the page's first worker has got. A later one gets all of them, or is not used. */
  const delivered = new Set<string>();

  async function answer(route: Route): Promise<void> {
    const [, part] = PARTS.exec(route.request().url()) ?? [];
    if (connection === 'slow') return void held.push(route);
    if (part && connection === 'reset') return route.abort();
    if (part && connection === 'gone') return route.fulfill({ status: 404 });
    if (part) delivered.add(part);
    return route.continue();
  }

  // Under Save-Data, the page fetches a part only when it needs it.
  await page.addInitScript(`Object.defineProperty(navigator, 'connection', { value: { saveData: true } })`);
  for (const files of [PARTS, TERMINAL]) await page.route(files, answer);
  page.on('load', () => delivered.clear());
  return {
    has: (part: string): boolean => delivered.has(part),
    async become(next: Connection): Promise<void> {
      connection = next;
      await Promise.all(held.splice(0).map(answer));
    },
  };
}
