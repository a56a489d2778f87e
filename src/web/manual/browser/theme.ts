// The manual's light or dark theme, which shares its setting with the playground.
import { loadSettings, saveSettings } from '../../store/settings';
import { one } from '../../site/browser/dom';

const { dataset } = document.documentElement;
const system = matchMedia('(prefers-color-scheme: dark)');

function show(theme = loadSettings().theme ?? 'auto'): void {
  const isDark = theme === 'auto' ? system.matches : theme === 'dark';
  dataset['theme'] = isDark ? 'dark' : 'light';
  document.querySelector('header .dark')?.setAttribute('aria-pressed', String(isDark));
}

export function followTheme(): void {
  show();
  system.onchange = () => show();
  for (const type of ['storage', 'pageshow']) addEventListener(type, () => show());
}

/**
 * Makes the header's button toggle the theme. Switching back to the system's theme saves `auto`, so the page
 * follows the system again.
 */
export function startThemeButton(): void {
  show();
  one('header .dark').onclick = () => {
    const wantsDark = dataset['theme'] !== 'dark';
    const other = wantsDark ? 'dark' : 'light';
    const theme = wantsDark === system.matches ? 'auto' : other;
    saveSettings({ ...loadSettings(), theme });
    show(theme);
  };
}
