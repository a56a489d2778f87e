// Opens the design board, and uses it as a person does.
import { waitFor } from '@testing-library/dom';
import { expect, vi } from 'vitest';
import type { Role } from '../../../src/design/design.ts';
import { all, choose, click, fill, find, get, openCatalogue, press } from '../controls.ts';
import { findWith } from '../waiting.ts';

/** Until the page is loaded again, no box is run, as on a slow device. They would take most of a test's time. */
export async function holdScorecards(): Promise<void> {
  const scoring = await import('../../../src/design/page/scoring.ts');
  vi.spyOn(scoring, 'wantResults').mockReturnValue(() => {});
}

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
export const pieces = (board: ParentNode = document): string[] =>
  all('.piece', board).map((each) => each.getAttribute('aria-label') ?? '');

export async function add(role: Role, zone: number): Promise<void> {
  await click(get(`[data-zone="z${zone}"] .zone-add`));
  await choose(`Add a ${role}`);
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
  const summary = await findWith('.design-fold > summary', title);
  if (!summary.parentElement?.hasAttribute('open')) await click(summary);
  await waitFor(() => expect(summary.nextElementSibling).not.toBeNull());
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
