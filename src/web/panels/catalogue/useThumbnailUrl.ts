// The thumbnails of the catalogue's topics, as data URLs in the page's theme.
import { thumbnails } from 'virtual:thumbnails';
import type { PictureName } from '../../../figures/page/lazy.ts';
import { useStore } from '../../store/index.ts';

export const { size, signs } = thumbnails;

/** Returns a function that gives the data URL of a thumbnail, light or dark like the page. */
export function useThumbnailUrl(): (name: PictureName) => string {
  const theme = useStore(({ settings }) => settings.theme);
  const isDark = theme === 'dark' || (theme === 'auto' && matchMedia('(prefers-color-scheme: dark)').matches);
  return (name) =>
    `data:image/svg+xml,${encodeURIComponent(thumbnails.pictures[name])}${isDark ? '#dark' : ''}`;
}
