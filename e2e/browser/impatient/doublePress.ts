// Two quick presses in one place. Each event carries its own time, so a busy computer does not stretch the gap.
import type { Locator } from '@playwright/test';

interface Options {
  readonly gapMs?: number;
  readonly isTouch?: boolean;
  /** The button that takes the control's place. The second press waits for it, and keeps its time stamp. */
  readonly successor?: Locator;
}

/** Presses the middle of a control twice, whatever is there by the second time. */
export async function doublePress(control: Locator, options: Options = {}): Promise<void> {
  const { gapMs = 200, isTouch = false, successor } = options;
  await control.hover(); // waits until it holds still
  const box = await control.boundingBox();
  if (!box) throw new Error('the control is not on the screen');
  const page = control.page();
  const browser = await page.context().newCDPSession(page);
  const start = Date.now();
  for (const turn of [0, 1]) {
    const point = { x: box.x + box.width / 2 + 3 * turn, y: box.y + box.height / 2 };
    const timestamp = (start + turn * gapMs) / 1000;
    if (isTouch) {
      await browser.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [point], timestamp });
      await browser.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [], timestamp });
    } else
      for (const type of ['mousePressed', 'mouseReleased'] as const)
        await browser.send('Input.dispatchMouseEvent', {
          type,
          ...point,
          button: 'left',
          clickCount: 1,
          timestamp,
        });
    await page.waitForFunction((until) => Date.now() >= until, start + gapMs); // the page changes meanwhile
    if (turn === 0) await successor?.waitFor();
  }
  await browser.detach();
}
