// English: what is said around the slot map.
import type { SlotTexts } from '../slots';
import { count as counted } from './format';

const slotsOf = (n: number): string => counted(n, 'slot', 'slots');

export const slots: SlotTexts = {
  map: 'Slot map',
  summary: (all, masters, open) =>
    `${all} slots of ${counted(masters, 'master', 'masters')}, ${open === 0 ? 'none' : open} open for a move. The table below lists them.`,
  hint: 'Drag over slots of one colour to choose them, then drag them to another colour.',
  slot: (slot, owner, keys) =>
    `Slot ${slot} · ${owner}${keys === null ? '' : ` · ${keys} ${keys === '1' ? 'key' : 'keys'}`}`,
  dead: (owner) => `${owner} (dead)`,
  claims: (master, own) => `By its own table, ${master} has ${own}.`,
  nobody: 'no owner',
  key: 'Which slot has this key?',
  keyHelp: 'user:{7}:name',
  hashed: 'Only this part is hashed',
  lives: (slot, owner) => `slot ${slot}, ${owner === null ? 'without owner' : `on ${owner}`}`,
  heldBy: (names) => `In memory of ${names}.`,
  heldByNobody: 'No server holds it now.',
  legend: 'The darker a slot, the more keys it has. Striped slots are open for a move.',
  table: 'Slots by owner',
  columns: { owner: 'owner', slots: 'slots', count: 'count', keys: 'keys' },
  open: (slot, from, to) => `Slot ${slot} is open for a move from ${from} to ${to}.`,
  reshard: 'Move slots',
  from: 'From',
  to: 'To',
  count: 'How many',
  move: 'Move',
  atomically: 'Move atomically where both servers can, also when dragging on the ring',
  cancel: (from, to) => `Cancel the migration from ${from} to ${to}`,
  moving: (count, from, to) => `${slotsOf(count)} from ${from} to ${to}`,
  chosen: (count, from) =>
    `${slotsOf(count)} of ${from}. Drag them to another colour, or choose below where they go.`,
  lowest: 'The lowest slots go first, as with redis-cli --cluster reshard.',
  wrongCount: (most) => `A whole number from 1 to ${most}`,
  sent: 'The command:',
  sentEach: (range, from) => `The commands for each slot of ${from} in ${range}:`,
  which: 'Or which ones',
  whichHelp: '100-690',
  named: (from) =>
    `The slots of ${from} in this range move. redis-cli takes only a number, so the commands are sent one by one.`,
  wrongRange: (owned) => `A slot or a range within ${owned}`,
};
