// Opens the design board, and uses it as a person does.
import { waitFor } from '@testing-library/dom';
import { expect, vi } from 'vitest';
import type { Role } from '../../../src/design/design.ts';
import { all, choose, click, fill, find, get, openCatalogue, press, textOf } from '../controls.ts';
import { visit } from '../page.ts';
import { findWith } from '../waiting.ts';

/** Until the page is loaded again, no box is run, as on a slow device. They would take most of a test's time. */
export async function holdScorecards(): Promise<void> {
  const scoring = await import('../../../src/design/page/scoring.ts');
  vi.spyOn(scoring, 'wantResults').mockReturnValue(() => {});
}

export const ONE_SERVER = '?design&deployment=standalone';

export async function openBoard(address = ONE_SERVER): Promise<void> {
  await visit(address);
  await find('.workbench');
}

/** Opens the board, and runs no box after the first design's. */
export async function openUnscored(address = ONE_SERVER): Promise<void> {
  await openBoard(address);
  await holdScorecards();
}

export const untilScored = (): Promise<void> =>
  waitFor(() =>
    expect(new Set(all('.workbench').map(({ dataset }) => dataset['status']))).toEqual(new Set(['done'])),
  );

export const summary = (): string => textOf(get('.design-say > p > span'));

/** Waits until the URL holds the design, and returns it. */
export const addressAfter = (before: string): Promise<string> =>
  waitFor(() => {
    expect(location.href).toMatch(/\?design\b.*#d1:/);
    expect(location.href).not.toBe(before);
    return location.href;
  });

/** Opens the playground's world on the board. */
export async function designStage(): Promise<void> {
  await openCatalogue();
  await press('Design your own');
  await find('.workbench');
}

export async function play(): Promise<void> {
  await press('Play', 'button', get('.design-foot'));
  await find('[data-node][data-role]');
}

export const piece = (name: string): HTMLElement => get(`.piece[data-name="${name}"]`);

/** What a screen reader says of each piece. */
export const pieces = (): string[] => all('.piece').map((each) => each.getAttribute('aria-label') ?? '');

export async function add(role: Role, zone: number): Promise<void> {
  await click(get(`[data-zone="z${zone}"] .zone-add`));
  await choose(new RegExp(`^Add a ${role}`));
}

export async function chooseFor(name: string, entry: string): Promise<void> {
  await click(piece(name));
  await choose(entry);
}

export const remove = (name: string): Promise<void> => chooseFor(name, `Remove ${name}`);

export async function moveAll(zones: Readonly<Record<string, string>>): Promise<void> {
  for (const [name, zone] of Object.entries(zones))
    if (!piece(name).closest(`[data-zone="${zone}"]`)) await chooseFor(name, `Move to zone ${zone.slice(1)}`);
}

export async function unfold(title: string): Promise<void> {
  const fold = await findWith('.design .fold > summary', title);
  if (!fold.parentElement?.hasAttribute('open')) await click(fold);
  await waitFor(() => expect(fold.nextElementSibling).not.toBeNull());
}

export async function designText(): Promise<string> {
  await unfold('Edit as text');
  return (get('.design-text textarea') as HTMLTextAreaElement).value;
}

export async function applyText(text: string): Promise<void> {
  await unfold('Edit as text');
  await fill(get('.design-text textarea'), text);
  await press('Apply', 'button', get('.design-text'));
}
