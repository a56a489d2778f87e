// The panel beside the scene: the story, the settings, the details of what is selected, or one tool. Pure.
import type { Opening } from './session';
import type { Settings } from './state';

export const tools = ['terminal', 'writes', 'figures', 'compare'] as const;
export type Tool = (typeof tools)[number];
/** `learn` is the list of lessons, `lesson` a step of one, `yours` a person's own cluster. */
export type Panel = 'story' | 'settings' | 'details' | 'learn' | 'lesson' | 'yours' | Tool;

/** The names of panels in runs and settings of earlier releases. */
const formerNames: Readonly<Record<string, Panel>> = {
  steer: 'details',
  network: 'details',
  slots: 'details',
  ledger: 'writes',
  table: 'details',
};

const panels: readonly string[] = ['story', 'settings', 'details', 'learn', 'lesson', 'yours', ...tools];
const isPanel = (name: string): name is Panel => panels.includes(name);

export function panelOf({ panels }: Pick<Settings, 'panels'>): Panel {
  const open = Object.keys(panels).filter((name) => panels[name] === true);
  return open.map((name) => formerNames[name] ?? name).find(isPanel) ?? 'story';
}

/** The same settings with this panel open, and no other. */
export function withPanel({ panels }: Pick<Settings, 'panels'>, panel: Panel): Settings['panels'] {
  const others = Object.entries(panels).filter(([name]) => !isPanel(formerNames[name] ?? name));
  return { ...Object.fromEntries(others), [panel]: true };
}

/** The settings for after a reload. The selection does not outlive the page, so neither do its details. */
export const withoutDetails = (settings: Settings): Settings =>
  panelOf(settings) === 'details' ? { ...settings, panels: withPanel(settings, 'story') } : settings;

/** What is shown when a tool is closed. */
export const homeOf = (opening: Pick<Opening, 'lesson'> | null | undefined): 'story' | 'lesson' =>
  opening?.lesson && !opening.lesson.isFree ? 'lesson' : 'story';
