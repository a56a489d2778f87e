// Finds what a line of the command field may mean, and decides the rows of the field's list. Pure.
import type { TermId } from '../i18n/index.ts';
import { offerId, isPossible } from '../offers/actions/offer.ts';
import type { Offer } from '../offers/actions/offer.ts';
import type { MenuContext } from '../offers/menus/entries.ts';
import { clientSettingsIn, settingsIn } from '../offers/menus/settings.ts';
import { closestCommandName } from '../story/commands/commandNames.ts';
import { isPhrase, parseFieldInput, startsWithCommand } from '../story/commands/fieldInput.ts';
import type { NodeView } from '../story/state/run.ts';
import { fixedFinds, settingFind } from './finds.ts';
import type { Find, Languages } from './finds.ts';
import { explainsError } from './matching.ts';
import { nodeOffers, offerFind, offersAbout, typicalNodes, worldOffers } from './offerFinds.ts';
import { indexFinds, rankFinds } from './ranking.ts';
import { keywordsIn, wordsIn } from './tokenizer.ts';

/** How much of a line is searched for. A pasted log is cut. */
const MAX_LINE_CHARS = 300;
const MAX_KEYWORDS = 12;
/** The most nodes that an offer names. */
const MAX_NAMED_NODES = 2;

/** The offers of each state, by node, so that the keystrokes in one state compute a menu once. Null is the world. */
const menusByState = new WeakMap<MenuContext, Map<NodeView | null, readonly Offer[]>>();

function offersOf(node: NodeView | null, context: MenuContext): readonly Offer[] {
  const menus = menusByState.get(context) ?? new Map<NodeView | null, readonly Offer[]>();
  const offers = menus.get(node) ?? (node ? nodeOffers(node, context) : worldOffers(context));
  menusByState.set(context, menus.set(node, offers));
  return offers;
}

/** Returns an offer that was found earlier as it is made now, or null if it is no longer possible. */
export function currentOffer(found: Offer, context: MenuContext): Offer | null {
  const named = context.nodes.filter(({ name }) => name === found.who || name === found.whom);
  const isSame = (offer: Offer): boolean => offerId(offer) === offerId(found) && isPossible(offer);
  for (const node of [...named, null]) {
    const offer = offersOf(node, context).find(isSame);
    if (offer) return offer;
  }
  return null;
}

/** Returns the settings that the Settings tab has for all servers, for one, or for the client. */
const settingsOf = (context: MenuContext) =>
  context.config?.lab
    ? []
    : [
        ...new Set([
          ...settingsIn(context),
          ...settingsIn(context, context.servers[0]?.name),
          ...clientSettingsIn(context),
        ]),
      ];

export type Finder = (line: string, context: MenuContext, selection: string | null) => Find[];

/** Indexes what is the same in every world, with `lessons`, and returns the function that finds, best first. */
export function createFinder(languages: Languages, lessons: readonly Find[] = []): Finder {
  const fixed = indexFinds(fixedFinds(languages, lessons));
  return (wholeLine, context, selection) => {
    const line = wholeLine.slice(0, MAX_LINE_CHARS);
    const words = wordsIn(line);
    // In the line's order, since the first name is usually the one that is acted on.
    const named = [...new Set(words)]
      .flatMap((word) => context.nodes.find(({ name }) => name.toLowerCase() === word) ?? [])
      .slice(0, MAX_NAMED_NODES);
    const names = named.map(({ name }) => name);
    const keywords = keywordsIn(line).filter((word) => !names.some((name) => name.toLowerCase() === word));
    const nodes = named.length > 0 ? named : typicalNodes(context, selection);
    const offers = offersAbout(
      names,
      [...nodes, null].flatMap((node) => offersOf(node, context)),
    );
    const ofWorld = indexFinds([
      ...offers.map((offer) => offerFind(offer, context, languages)),
      ...settingsOf(context).map((name) => settingFind(name, context, languages)),
    ]);
    // "add" is one letter from SADD, but it is a word and no typo.
    const [first = ''] = words;
    const isMisspelled =
      closestCommandName(first) !== undefined && fixed.index.search(first, { prefix: false }).length === 0;
    return rankFinds([fixed, ofWorld], {
      line,
      keywords: keywords.slice(0, MAX_KEYWORDS),
      namesNode: named.length > 0,
      isCommand: startsWithCommand(line) || isMisspelled,
    });
  };
}

/** A row of the field's list: a find, or the line itself, sent as usual or to one server alone. */
export type FieldRow = Find | { readonly server: string | null };

/** Returns at most `count` rows. Enter chooses the first. `server` is the selected server or sentinel. */
export function fieldRows(
  line: string,
  finds: readonly Find[],
  server: string | null,
  count: number,
): FieldRow[] {
  const { type } = parseFieldInput(line);
  const [best] = finds;
  // The apostrophe in a pasted error is no mistake to report. READONLY is both an error and a command.
  const isProse = best && (isPhrase(line) || explainsError(best, line.trim().split(/\s/)[0] ?? ''));
  if (isProse && (type === 'quotes' || type === 'curlyQuotes')) return finds.slice(0, count);
  const isSent = type === 'command';
  const sending = [{ server: null }, ...(server !== null && isSent ? [{ server }] : [])];
  const shown = finds.slice(0, Math.max(1, count - sending.length));
  return isPhrase(line) ? [...shown, ...sending] : [...sending, ...shown];
}

/** Adds the place that shows each explained term below it, unless the rows have it already. */
export function withPlacesOf(explained: readonly TermId[], rows: readonly FieldRow[]): FieldRow[] {
  const all = [...rows];
  for (const term of explained) {
    const at = all.findIndex(
      (row) => 'target' in row && row.target.kind === 'term' && row.target.name === term,
    );
    const row = all[at];
    const place = row && 'target' in row ? row.shownBy?.[0] : undefined;
    if (place && !all.includes(place)) all.splice(at + 1, 0, place);
  }
  return all;
}
