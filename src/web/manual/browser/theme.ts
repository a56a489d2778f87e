// Light or dark, by the playground's setting.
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

/** A switch back to the system's theme follows the system again. */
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
