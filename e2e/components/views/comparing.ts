// Opens comparisons, and goes to their results.
import { vi } from 'vitest';
import { all, click, find, get, press } from '../controls.ts';
import { openPage } from '../page.ts';

export const CARD = 'section.result-card[aria-label="Result"]';

export const card = (): HTMLElement => get(CARD);

/**
 * Until the page is loaded again, a result's other seeds never finish, as on a slow device. They would take most
 * of a test's time. The journey of the result runs them, in real workers.
 */
export async function holdOtherSeeds(): Promise<void> {
  const comparison = await import('../../../src/worker/page/comparison.ts');
  vi.spyOn(comparison, 'startOtherSeeds').mockReturnValue({ done: new Promise(() => {}), stop() {} });
}

/** Opens a page that will come to a result. */
export async function openForResult(address: string): Promise<void> {
  await openPage(address);
  await holdOtherSeeds();
}

export async function skipToResult(): Promise<void> {
  await press('Skip to the result');
  await find(CARD);
}

/** Shows world A or B in the side panel. */
export async function showWorld(letter: 'A' | 'B'): Promise<void> {
  await find('.whose');
  await click(all('.whose input')[letter === 'A' ? 0 : 1] as HTMLElement);
}
