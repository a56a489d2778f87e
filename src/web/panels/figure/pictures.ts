// A drawn figure as a file, or on the clipboard.
import type { Figure } from '../../../export/figure';
import type { Choices } from './options';

/** A bare SVG is transparent. It is shown on this paper, and its PNG and GIF have it. */
export const paperOf = ({ theme }: Choices): string => (isDark(theme) ? '#0f1318' : '#ffffff');

const isDark = (theme: Choices['theme']): boolean =>
  theme === 'dark' || (theme === 'auto' && matchMedia('(prefers-color-scheme: dark)').matches);

/** A file is named after its headline. */
export function fileNameOf({ title }: Pick<Figure, 'title'>, ending: string): string {
  const words = title.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];
  return `${words.slice(0, 6).join('-').slice(0, 60) || 'figure'}${ending}`;
}

export const svgFile = ({ svg }: Figure): Blob => new Blob([svg], { type: 'image/svg+xml' });

/** False if the browser refuses. Safari allows it only during the click, so this takes a promise. */
export async function copyPng(png: Promise<Blob>): Promise<boolean> {
  try {
    await navigator.clipboard.write([new ClipboardItem({ 'image/png': png })]);
    return true;
  } catch {
    return false;
  }
}
