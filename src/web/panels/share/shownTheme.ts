// The theme in which a picture of the page is drawn.
import { useStore } from '../../store/index.ts';

export function shownTheme(): 'light' | 'dark' {
  const { theme } = useStore.getState().settings;
  const isDark = theme === 'dark' || (theme === 'auto' && matchMedia('(prefers-color-scheme: dark)').matches);
  return isDark ? 'dark' : 'light';
}
