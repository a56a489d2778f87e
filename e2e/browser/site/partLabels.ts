// Draws the labels of the guide's first screenshot. Each frame is the box of a real element, so it follows the layout.
import type { Page } from '@playwright/test';
import type { Language } from '../../../src/runs/languages.ts';

/**
 * The parts, in the order of the guide's list. `at` is where the middle of the label stands, as fractions of the
 * frame's width and height.
 */
export const parts = [
  { selector: '.stage-frame', at: [0.12, 0.75], en: 'Stage', ko: '화면' },
  { selector: '.sentence', at: [0.11, 0.3], en: 'Headline', ko: '제목' },
  { selector: '.panels', at: [0.5, 0.955], en: 'Story', ko: '이벤트' },
  { selector: '.action-bar', at: [0.87, -0.4], en: 'Action bar', ko: '조작 막대' },
  { selector: '.key-input', at: [0.82, 0.5], en: 'Field', ko: '입력란' },
  { selector: '.transport', at: [0.66, 0.5], en: 'Time bar', ko: '시간 막대' },
] as const;

interface Label {
  readonly selector: string;
  readonly at: readonly [number, number];
  readonly text: string;
}

/** Runs in the page. The labels are large, since the manual shows the picture at two thirds of its size or less. */
function draw(labels: readonly Label[]): void {
  document.querySelector('#Labels')?.remove();
  const layer = document.body.appendChild(document.createElement('div'));
  Object.assign(layer, { id: 'Labels', ariaHidden: 'true' });
  const add = (style: string): HTMLElement => {
    const element = layer.appendChild(document.createElement('div'));
    element.style.cssText = `position: fixed; pointer-events: none; border-radius: 10px; ${style}`;
    return element;
  };
  for (const { selector, at, text } of labels) {
    const box = document.querySelector(selector)?.getBoundingClientRect();
    if (!box?.width) throw new Error(`${selector} is not visible`);
    const { x, y, width, height } = box;
    add(`z-index: 98; left: ${x}px; top: ${y}px; width: ${width}px; height: ${height}px;
      outline: 3px solid #6d28d9; outline-offset: -4px`);
    add(`z-index: 99; left: ${x + width * at[0]}px; top: ${y + height * at[1]}px; translate: -50% -50%;
      padding: 0 12px; background: #6d28d9; color: #fff; font-size: 28px; font-weight: 700; line-height: 38px;
      white-space: nowrap`).textContent = text;
  }
}

export const labelParts = (page: Page, language: Language): Promise<void> =>
  page.evaluate(
    draw,
    parts.map((part, index) => ({ ...part, text: `${index + 1} ${part[language]}` })),
  );
