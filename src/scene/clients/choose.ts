// Which clients are drawn, and what each card should say. Pure. Boundary: no pixels; card.ts fits the words, and a view places them.
import { inOrder, isClientName, isTrafficName } from '../../engine/names';
import type { ShownClient } from '../../worker/messages/wording';
import { clientIn, isMuted, isPublish } from '../diagram/exchange';
import type { TableCell } from '../diagram/shapes';
import type { Exchange, Hop, StageInput } from '../diagram/stage';
import { cutTo } from '../../story/key/text';
import { tableCells } from './slotTable';

export interface ClientContent {
  /** The process that a click selects. */
  readonly name: string | null;
  /** The best first. */
  readonly labels: readonly (readonly string[])[];
  /** Its request is the one that has arrows. Other clients show their last command. */
  readonly isSender: boolean;
  readonly command: Exchange | null;
  /** Its reply names the server, since other clients may have asked another. */
  readonly namesServer: boolean;
  readonly lookup: Hop | null;
  readonly delivery: ShownClient['delivery'];
  readonly table: readonly TableCell[];
}

export const MOST_CLIENTS = 3;

/** One card for all clients that are not drawn apart. */
export const crowd = (name: string | null, ...labels: (readonly string[])[]): ClientContent => ({
  name,
  labels,
  isSender: false,
  command: null,
  namesServer: false,
  lookup: null,
  delivery: null,
  table: [],
});

/** Subscribers that get the sender's message, the selected client, named ones, and those that have used the sender's key. */
function othersThatMatter({ clientDetails = [], selection }: StageInput, told: Exchange | null): string[] {
  const recent = clientDetails.filter(({ name }) => !isTrafficName(name)).toReversed();
  const key = told && told.hops.length > 0 && isClientName(told.client) ? told.key : null;
  return [
    ...recent.filter(({ delivery }) => delivery && isPublish(told)),
    ...recent.filter(({ name }) => name === selection),
    ...recent.filter(({ label }) => label),
    ...recent.filter(({ name, last }) => key !== null && isClientName(name) && last?.key === key),
  ].map(({ name }) => name);
}

function labelsOf(
  name: string,
  given: string | undefined,
  isAlone: boolean,
  { texts }: StageInput,
): string[] {
  if (given) return [20, 12, 7, 4].map((letters) => cutTo(given, letters));
  if (isTrafficName(name)) return [texts.idle, name];
  if (!isClientName(name)) return ['redis-cli', 'cli'];
  return [isAlone ? texts.clients.unnamed : texts.client(name), name];
}

/** When the client is selected. A client that stands alone also shows it in a redirect, and a named one while it is stale. */
function tableOf(
  client: ShownClient,
  exchange: Exchange | null,
  isAlone: boolean,
  input: StageInput,
): TableCell[] {
  if (!client.table || input.hidesConditions) return [];
  const isAskedFor =
    input.selection === client.name ||
    (isAlone && exchange?.hops.some(({ how }) => how === 'moved' || how === 'ask'));
  if (!isAskedFor && !(isAlone && client.label)) return [];
  const cells = tableCells(client.table, exchange, input);
  return isAskedFor || cells.some(({ state }) => state !== 'right') ? cells : [];
}

/** At most `most`, in the order of their names. */
export function chooseClients(input: StageInput, exchange: Exchange | null, most: number): ClientContent[] {
  const { clientDetails = [], processes, texts, subject } = input;
  // A command that is long over gives way to the clients that have names.
  const isOver = exchange?.hops.length === 0 && exchange.done && clientDetails.some(({ label }) => label);
  const told = exchange && !isOver && !isMuted(exchange, input) ? exchange : null;
  const others = othersThatMatter(input, told);
  const traffic = others.length > 0 || !told ? processes.filter(isTrafficName).slice(-1) : [];
  const wanted = told ? [told.client, ...others, ...traffic] : [...traffic, ...others];
  const names = [...new Set(wanted)].slice(0, most).toSorted(inOrder);
  if (names.length === 0) return [{ ...crowd(clientIn(processes, exchange), [texts.idle]), isSender: true }];
  const runs = (server?: string) =>
    input.nodes.some(({ name, process }) => name === server && process === 'up');
  const isAlone = names.length === 1;
  return names.map((name) => {
    const client = clientDetails.find((each) => each.name === name);
    const own = told?.client === name ? told : null;
    const current = own && own.hops.length > 0 ? own : null;
    const remembers =
      !isAlone && subject?.message !== 'vote' && (!own || own.number === client?.last?.number);
    const command = current ?? (remembers ? client?.last : null) ?? own;
    return {
      name: name || null,
      labels: labelsOf(name, own?.program || client?.label, isAlone, input).map((label) => [label]),
      isSender: exchange?.client === name,
      command,
      namesServer: !isAlone,
      lookup: (current?.number === client?.last?.number && client?.lookup?.hops.at(-1)) || null,
      delivery: (isPublish(told) && runs(client?.delivery?.from) && client?.delivery) || null,
      table: client ? tableOf(client, current, isAlone, input) : [],
    };
  });
}
