// Finds the page's elements, and uses its controls as a person does.
import { screen, waitFor, within } from '@testing-library/dom';
import type { ByRoleMatcher } from '@testing-library/dom';
import { userEvent } from '@testing-library/user-event';
import { expect } from 'vitest';
import { catalogue as en } from '../../src/i18n/en/index.ts';
import { FRAME_MS, pass } from './clock.ts';

/** A person with no key or button down. From the first call on, `navigator.clipboard` works. */
export const user = () => userEvent.setup({ delay: null, pointerEventsCheck: 0 });

export const all = (selector: string, container: ParentNode = document): HTMLElement[] => [
  ...container.querySelectorAll<HTMLElement>(selector),
];

/** The first match of a CSS selector. Throws if there is none. */
export function get(selector: string, container: ParentNode = document): HTMLElement {
  const element = container.querySelector<HTMLElement>(selector);
  if (!element) throw new Error(`nothing matches ${selector}`);
  return element;
}

/** Steps the clock until something matches. */
export const find = (selector: string): Promise<HTMLElement> => waitFor(() => get(selector));

/** An element's text, with each run of white space as one space. */
export const textOf = (element: Element): string => element.textContent.replaceAll(/\s+/g, ' ').trim();

export const texts = (selector: string): string[] => all(selector).map(textOf);

export const node = (id: string): HTMLElement => get(`[data-node="${id}"]`);
export const headline = (): string => textOf(get('.headline'));

/** Clicks, and lets the page draw the result. */
export async function click(element: Element): Promise<void> {
  await user().click(element);
  await pass(FRAME_MS);
}

/** Types keys as user-event names them, such as `{Escape}`, into the focused element or the given one. */
export async function type(keys: string, element?: HTMLElement): Promise<void> {
  element?.focus();
  await user().keyboard(keys);
  await pass(FRAME_MS);
}

/** Replaces the text of a field, all at once. */
export async function fill(field: HTMLElement, text: string): Promise<void> {
  await user().clear(field);
  await user().paste(text);
  await pass(FRAME_MS);
}

/** Waits for the first control of this role and name that is enabled, and clicks it. */
export async function press(
  name: string | RegExp,
  role: ByRoleMatcher = 'button',
  container = document.body,
) {
  const control = await waitFor(() => {
    const [first] = within(container).getAllByRole(role, { name });
    expect(first).toBeEnabled();
    return first as HTMLElement;
  });
  await click(control);
}

/** Chooses an entry of the open menu. */
export const choose = (name: string | RegExp): Promise<void> => press(name, 'menuitem');

export const openTab = (name: string): Promise<void> => press(name, 'tab');

/** Opens a node's menu, or the world's if `id` is null. */
export async function openMenuOf(id: string | null): Promise<void> {
  if (id === null) await type('{Enter}', await find('[data-target="world"]'));
  else await click(await waitFor(() => node(id)));
}

/** Opens that menu, and goes on to the list behind "More". */
export async function openMore(id: string | null): Promise<void> {
  await openMenuOf(id);
  await choose('More');
  await screen.findByRole('menuitem', { name: 'Back' });
}

/** Chooses any action on a node or the world, in its menu or behind "More". */
export async function chooseAction(id: string | null, name: string | RegExp): Promise<void> {
  await openMenuOf(id);
  const more = await screen.findByRole('menuitem', { name: 'More' });
  if (screen.queryAllByRole('menuitem', { name }).length === 0) await click(more);
  await choose(name);
}

export async function openDetailsOf(id: string): Promise<void> {
  await openMore(id);
  await choose('Details');
}

/** Chooses an entry of the ••• menu. */
export async function chooseInMenu(name: string): Promise<void> {
  await press('Menu');
  await choose(name);
}

/** Opens the time bar's menu, and waits for its content. */
export async function openTimeMenu(): Promise<void> {
  await click(await find('.time-end > button'));
  await find('.time-menu');
}

/** Chooses an entry of the time bar's menu, such as Redo. */
export async function chooseInTimeMenu(name: RegExp): Promise<void> {
  await openTimeMenu();
  await choose(name);
}

export const openCatalogue = (): Promise<void> => press(/^(Topics|주제): /);

/** Chooses a scenario by the beginning of its name, from the whole list. */
export async function chooseScenario(name: string): Promise<void> {
  await openCatalogue();
  const [id] = Object.entries(en.scenarios).find(([, { title }]) => title.startsWith(name)) ?? [];
  await click(await find(`.topic [data-scenario="${id}"]`));
}

export async function openTool(name: string): Promise<void> {
  await press(/^(Tools|도구)$/);
  await choose(new RegExp(`^${name}`));
  await screen.findByRole('heading', { level: 2, name });
}

/** Sends a line from the key field. */
export async function typeInKeyField(line: string): Promise<void> {
  const field = await find('.key-field input');
  await fill(field, line);
  await type('{Enter}');
  await waitFor(() => expect(field).toHaveValue(''));
}

/** Stops time, and jumps from event to event until the time track names this one. */
export async function jumpTo(event: string): Promise<void> {
  const named = () => get('.strip').getAttribute('aria-valuetext') ?? '';
  const playLabel = () => get('.play').getAttribute('aria-label');
  if (playLabel() === 'Pause') await click(get('.play'));
  for (let before = named(); !before.includes(event); before = named()) {
    await type(']');
    await waitFor(() => expect([playLabel(), named() === before]).toEqual(['Play', false]));
  }
}

/** Drops a file on the page. */
export async function drop(text: string, name = 'a.txt'): Promise<void> {
  const dataTransfer = { types: ['Files'], files: [new File([text], name)] };
  document.body.dispatchEvent(
    Object.assign(new Event('drop', { bubbles: true, cancelable: true }), { dataTransfer }),
  );
  await pass(FRAME_MS);
}
