// The Share dialog, and the editor to which it leads.
import { screen, waitFor } from '@testing-library/dom';
import { expect } from 'vitest';
import { saved } from '../browser.ts';
import { click, get, press, textOf, type, user } from '../controls.ts';
import { findWith } from '../waiting.ts';

export const dialog = (): HTMLElement => get('dialog[open]');

/** Waits for the link in the open dialog. */
export const shownLink = (): Promise<string> =>
  waitFor(() => {
    const { value } = get('dialog [aria-label="Link to this run"]') as HTMLInputElement;
    expect(value).toMatch(/#d1:/);
    return value;
  });

/** Opens the dialog, and returns its link. */
export async function openShare(): Promise<string> {
  await press('Share');
  return shownLink();
}

/** Returns the link of the run, and closes the dialog again. */
export async function shareLink(): Promise<string> {
  const link = await openShare();
  await type('{Escape}');
  return link;
}

export function shownHash(): string {
  const hash = /Hash ([0-9a-f]{16})/.exec(textOf(dialog()))?.[1];
  return hash ?? expect.fail('the dialog shows no hash');
}

export const unfold = async (part: string): Promise<void> => click(await findWith('dialog summary', part));

const findFormats = () => screen.findByRole<HTMLSelectElement>('combobox', { name: 'Format' });

export const offeredFormats = async (): Promise<string[]> => [...(await findFormats()).options].map(textOf);

export async function chooseFormat(name: string): Promise<void> {
  await user().selectOptions(await findFormats(), await screen.findByRole('option', { name }));
}

export async function downloaded(format: string): ReturnType<typeof saved> {
  await chooseFormat(format);
  return saved('Download', dialog());
}

export async function copied(
  format: string,
  confirmation = 'The text is on the clipboard.',
): Promise<string> {
  await chooseFormat(format);
  await press('Copy', 'button', dialog());
  await findWith('dialog [role="status"]', confirmation);
  return navigator.clipboard.readText();
}

/** The editor's picture, once it has caught up. */
export const findPreview = (): Promise<HTMLElement> =>
  waitFor(() => get('[aria-label="Preview"][aria-busy="false"] img'));

export const previewSvg = async (): Promise<string> =>
  decodeURIComponent((await findPreview()).getAttribute('src') ?? '').replace(/^[^,]*,/, '');

/** The field is in a shadow root, where queries of the document do not look. */
export const transcriptField = (): HTMLElement =>
  get('[role="textbox"][aria-label="Transcript"]', get('.text-field').shadowRoot ?? document);

export const findTranscriptField = (): Promise<HTMLElement> => waitFor(transcriptField);
