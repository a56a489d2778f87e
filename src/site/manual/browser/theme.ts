// The manual's light or dark theme, which shares its setting with the playground.
import { loadSettings, saveSettings } from '../../../web/store/page/settings.ts';
import { requireElement } from '../../browser/dom.ts';

const { dataset } = document.documentElement;
const systemDarkQuery = matchMedia('(prefers-color-scheme: dark)');

function applyTheme(theme = loadSettings().theme ?? 'auto'): void {
  const isDark = theme === 'auto' ? systemDarkQuery.matches : theme === 'dark';
  dataset['theme'] = isDark ? 'dark' : 'light';
  document.querySelector('header .dark')?.setAttribute('aria-pressed', String(isDark));
}

export function followTheme(): void {
  applyTheme();
  systemDarkQuery.onchange = () => applyTheme();
  for (const type of ['storage', 'pageshow']) addEventListener(type, () => applyTheme());
}

/**
 * Makes the header's button toggle the theme. Switching back to the system's theme saves `auto`, so the page
 * follows the system again.
 */
export function setUpThemeButton(): void {
  applyTheme();
  requireElement('header .dark').onclick = () => {
    const wantsDark = dataset['theme'] !== 'dark';
    const other = wantsDark ? 'dark' : 'light';
    const theme = wantsDark === systemDarkQuery.matches ? 'auto' : other;
    saveSettings({ ...loadSettings(), theme });
    applyTheme(theme);
  };
}
