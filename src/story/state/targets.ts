// The things on the stage that have a menu. Pure.
import { isClientName, isTrafficName } from '../../engine/names';
import { readPicked, readSlots } from './picked';

export type Target =
  /** A key's name is in bytes, and a disk has the name of its server. */
  | { readonly kind: 'client' | 'key' | 'disk' | 'zone'; readonly name: string }
  /** In a view that has no place for a menu beside it. */
  | { readonly kind: 'node'; readonly name: string }
  | { readonly kind: 'link'; readonly from: string; readonly to: string }
  | { readonly kind: 'slots'; readonly first: number; readonly last: number }
  | { readonly kind: 'cut'; readonly names: readonly string[] }
  | { readonly kind: 'world' | 'add' };

/** Null for a node or a message. */
export function targetOfSelection(name: string): Target | null {
  const link = readPicked(name);
  const slots = readSlots(name);
  if (link) return link.arrivesAt === null ? { kind: 'link', from: link.from, to: link.to } : null;
  if (slots) return { kind: 'slots', first: slots[0], last: slots[1] };
  return isClientName(name) || isTrafficName(name) ? { kind: 'client', name } : null;
}
