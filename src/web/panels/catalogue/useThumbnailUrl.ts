// The thumbnails of the catalogue's topics, as data URLs in the page's theme.
import { thumbnails } from 'virtual:thumbnails';
import type { TopicName } from '../../../runs/share/topics';
import { useStore } from '../../store';

export const { size, signs } = thumbnails;

/** Returns a function that gives the data URL of a topic's thumbnail, light or dark like the page. */
export function useThumbnailUrl(): (topic: TopicName) => string {
  const theme = useStore(({ settings }) => settings.theme);
  const isDark = theme === 'dark' || (theme === 'auto' && matchMedia('(prefers-color-scheme: dark)').matches);
  return (topic) =>
    `data:image/svg+xml,${encodeURIComponent(thumbnails.pictures[topic])}${isDark ? '#dark' : ''}`;
}
