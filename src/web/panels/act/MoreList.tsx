// The second level of a menu, behind "More": all other actions on a node or on the whole world, as one list with
// a filter. It is loaded on demand.
import { useLayoutEffect, useRef, useState } from 'react';
import type { KeyboardEvent } from 'react';
import { offerGroups } from '../../../i18n';
import { allOffersFor, moreEntries, offerId } from '../../../offers/menus/moreEntries';
import { isDestructiveOffer, isInOfferGroup } from '../../../offers/actions/offer';
import type { Offer } from '../../../offers/actions/offer';
import { offerText } from '../../../offers/warnings/offerText';
import { cliProgramName } from '../../../offers/actions/shellLines';
import type { NodeView } from '../../store';
import { isLastInputKey } from '../../ui/menu/lastInput';
import { Menu, MenuItem } from '../../ui/menu/Menu';
import { useWords } from '../../ui/words';
import { commandLineOfAction } from './performOffer';
import { useFrozenOnHover } from './useFrozenOnHover';
import { useMenuContext } from './useMenuContext';
import { useOfferContext } from './useOfferContext';

interface Props {
  /** The node whose actions are listed, or null for those on the whole world. */
  readonly node: NodeView | null;
  /** The entries of the menu's first level. The list has them only when the filter matches them. */
  readonly firstLevel: readonly Offer[];
  readonly onChoose: (offer: Offer) => void;
  readonly onBack: () => void;
  /** Opens Details. Null where the page has no such panel. */
  readonly onDetails: (() => void) | null;
}

/** Whether a running node refuses commands because it needs a password. */
const needsPassword = ({ process, relations }: NodeView): boolean =>
  process === 'up' && relations.hasPassword && !relations.takesCommands;

/**
 * Returns the refs for the list and its filter. The list keeps its first height, so that the filter stays in
 * place while the user types. After a tap the filter does not take the focus, which would raise the keyboard.
 */
function useListRefs() {
  const listRef = useRef<HTMLDivElement>(null);
  const filterRef = useRef<HTMLInputElement>(null);
  useLayoutEffect(() => {
    const list = listRef.current;
    if (list) list.style.height = `${list.offsetHeight}px`;
    if (isLastInputKey() || !matchMedia('(pointer: coarse)').matches)
      filterRef.current?.focus({ preventScroll: true });
  }, []);
  return { listRef, filterRef };
}

interface EntryProps {
  readonly offer: Offer;
  /**
   * The up-to-date version of `offer`, or undefined if it no longer applies. `offer` itself is frozen while
   * the pointer is on the list.
   */
  readonly current: Offer | undefined;
  /** The commands that the offer sends. They are a tooltip, and a second line while the list is filtered. */
  readonly commands: string;
  readonly isFiltered: boolean;
  readonly onChoose: Props['onChoose'];
}

function MoreEntry({ offer, current, commands, isFiltered, onChoose }: EntryProps) {
  const { offers: texts } = useWords();
  const context = useOfferContext();
  return (
    <MenuItem
      className={isDestructiveOffer(offer) ? 'danger' : undefined}
      data-offer={offer.kind}
      title={commands || undefined}
      onChoose={current ? () => onChoose(current) : null}
    >
      {current ? offerText(current, context, texts) : texts.names[offer.kind](offer)}
      {isFiltered && commands && <code aria-hidden="true">{commands}</code>}
    </MenuItem>
  );
}

/**
 * Returns the offers that match `filter`, and `propsOf`, which gives an offer's up-to-date version and its
 * commands.
 */
function useEntries({ node, firstLevel }: Props, filter: string) {
  const { offers: texts, menus } = useWords();
  const context = useMenuContext();
  const all = allOffersFor(node, context);
  const { shown, pointer } = useFrozenOnHover({ all, firstLevel });
  const current = new Map([...firstLevel, ...all].map((offer) => [offerId(offer), offer]));
  const cli = cliProgramName(context.config);
  const commandsOf = ({ actions }: Offer): string =>
    actions.flatMap((action) => commandLineOfAction(action, cli) ?? []).join('\n');
  const searchTextOf = (offer: Offer): string =>
    `${texts.names[offer.kind](offer)} ${commandsOf(offer)} ${menus.synonyms[offer.kind] ?? ''}`;
  return {
    ...moreEntries(shown.all, shown.firstLevel, filter, searchTextOf),
    propsOf: (offer: Offer) => ({ offer, current: current.get(offerId(offer)), commands: commandsOf(offer) }),
    isLocked: (node ? [node] : context.nodes).some(needsPassword),
    pointer,
  };
}

export function MoreList(props: Props) {
  const { onChoose, onBack, onDetails } = props;
  const { offers: texts, labels } = useWords();
  const [filter, setFilter] = useState('');
  const { listRef, filterRef } = useListRefs();
  const { offers, omitted, propsOf, isLocked, pointer } = useEntries(props, filter);
  const isFiltered = filter.trim() !== '';
  const hasDetails = onDetails !== null && !isFiltered;
  function chooseFirstOnEnter(event: KeyboardEvent): void {
    if (event.key !== 'Enter' || event.nativeEvent.isComposing || !isFiltered) return;
    event.preventDefault(); // the key would also press what gets the focus next
    const entries = listRef.current?.querySelectorAll<HTMLElement>('[data-offer]');
    if (entries?.length === 1) entries[0]?.click();
    else entries?.[0]?.focus();
  }
  return (
    <div className="more-list" ref={listRef}>
      <div className="more-head">
        <button type="button" className="quiet" aria-label={texts.list.back} onClick={onBack} />
        <input
          ref={filterRef}
          type="search"
          aria-label={texts.list.filter}
          placeholder={texts.list.filter}
          autoComplete="off"
          autoCapitalize="off"
          spellCheck={false}
          value={filter}
          onChange={({ target }) => setFilter(target.value)}
          onKeyDown={chooseFirstOnEnter}
        />
      </div>
      <div className="more-entries" {...pointer}>
        {isLocked && <p className="menu-hint">{texts.noPassword}</p>}
        {(hasDetails || offers.length > 0) && (
          <Menu>
            {hasDetails && <MenuItem onChoose={onDetails}>{labels.tabs.details}</MenuItem>}
            {offerGroups.map((group) => {
              const entries = offers.filter((offer) => isInOfferGroup(group, offer));
              return (
                entries.length > 0 && (
                  <div key={group} role="group" aria-label={texts.groups[group]}>
                    {entries.map((offer) => (
                      <MoreEntry key={offerId(offer)} {...propsOf(offer)} {...{ isFiltered, onChoose }} />
                    ))}
                  </div>
                )
              );
            })}
          </Menu>
        )}
        <p className="menu-hint" role="status">
          {omitted > 0
            ? texts.list.omitted(omitted)
            : isFiltered && offers.length === 0 && texts.list.noMatch}
        </p>
      </div>
    </div>
  );
}
