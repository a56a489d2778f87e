// Helpers for exporting a drawn figure: its background colour and its file name.
import type { Figure } from '../../picture/index.ts';
import type { ResolvedOptions } from './options.ts';

/**
 * Returns the background colour of a figure's theme. A bare SVG may be transparent, so its preview, PNG and GIF
 * get this colour.
 */
export const backgroundColourOf = ({ theme }: ResolvedOptions): string =>
  isDark(theme) ? '#0f1318' : '#ffffff';

const isDark = (theme: ResolvedOptions['theme']): boolean =>
  theme === 'dark' || (theme === 'auto' && matchMedia('(prefers-color-scheme: dark)').matches);

/** Returns a file name made of the first words of a figure's title. */
export function figureFileName({ title }: Pick<Figure, 'title'>, ending: string): string {
  const words = title.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];
  return `${words.slice(0, 6).join('-').slice(0, 60) || 'figure'}${ending}`;
}

export const svgFile = ({ svg }: Figure): Blob => new Blob([svg], { type: 'image/svg+xml' });
