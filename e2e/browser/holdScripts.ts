// A page whose scripts are still on their way.
import type { Page } from '@playwright/test';

/** Holds back the scripts until the result is called. */
export async function holdScripts(page: Page, scripts = /assets\/.*\.js$/): Promise<() => void> {
  let arrive = (): void => undefined;
  const arrival = new Promise<void>((resolve) => (arrive = resolve));
  await page.route(scripts, (route) => arrival.then(() => route.continue()));
  return arrive;
}
