// The context menu of a client, link, key, slot range, disk, zone, cut or the background, and of a lane in
// Sequence. It opens at the clicked point. The "+" button's menu is here, too.
import { hasSeat, isClientName } from '../../../engine/names';
import type { Catalogue } from '../../../i18n';
import { keyText } from '../../../story/key/text';
import { menuOffers } from '../../../story/menus/entries';
import type { MenuContext } from '../../../story/menus/entries';
import { growthStateOf } from '../../../story/offers/growth';
import { isDestructiveOffer, isInOfferGroup } from '../../../story/offers/offer';
import type { Offer } from '../../../story/offers/offer';
import { offerText } from '../../../story/offers/offerText';
import type { MenuTarget } from '../../../story/state/targets';
import { controls, frames, front, openPanelOf, useStore } from '../../store';
import { setDrawerOpen } from '../../store/drawer';
import { closeMenu, useMenu } from '../../store/menu';
import type { OpenMenu } from '../../store/menu';
import { continueInTerminal } from '../../store/terminalRequest';
import { focusStage } from '../../ui/focus';
import { Menu, MenuItem } from '../../ui/menu/Menu';
import { Popover } from '../../ui/menu/Popover';
import type { PopoverProps } from '../../ui/menu/Popover';
import { useWords } from '../../ui/words';
import { performOffer } from '../act/performOffer';
import { diagramOpener, stageToViewport } from '../act/StagePopover';
import { useFrozenOnHover } from '../act/useFrozenOnHover';
import { useOfferContext } from '../act/useOfferContext';
import { TrafficSlider } from '../traffic/TrafficSlider';

/**
 * The horizontal distance between the click and a client's menu, so that the client's slot table stays
 * visible.
 */
const CLIENT_CLEARANCE_PX = 94;
const MAX_NAMES_IN_TITLE = 6;

function titleOf(target: MenuTarget, { menus: { titles }, stage }: Catalogue): string {
  switch (target.kind) {
    case 'node':
      return target.name;
    case 'link':
      return `${target.from} → ${target.to}`;
    case 'client': {
      const label = frames.current()?.clientDetails?.find(({ name }) => name === target.name)?.label;
      return label || (isClientName(target.name) ? stage.client(target.name) : stage.idle);
    }
    case 'slots':
      return titles.slots(`${target.first}–${target.last}`);
    case 'cut': {
      const names = [...new Set(target.names.map((name) => (hasSeat(name) ? name : stage.idle)))];
      return titles.cut(
        names.slice(0, MAX_NAMES_IN_TITLE).join(', ') + (names.length > MAX_NAMES_IN_TITLE ? ', …' : ''),
      );
    }
    default:
      return titles[target.kind]('name' in target ? keyText(target.name) : '');
  }
}

function closeAndDeselect(): void {
  closeMenu();
  if (openPanelOf(useStore.getState().settings) !== 'details') controls.select(null);
}

function useMenuContext(): MenuContext {
  const context = useOfferContext();
  const run = useStore((state) => state.run);
  return {
    ...context,
    preset: run?.preset ?? null,
    processes: run?.processes ?? [],
    past: controls.pastActions(front),
  };
}

/** Focuses the element that opened a menu. Sequence may have redrawn it meanwhile, with the same label. */
function focusOpener(opener: Element | null): void {
  const label = CSS.escape(opener?.getAttribute('aria-label') ?? '');
  const element = opener?.isConnected
    ? opener
    : document.querySelector(`.stage-frame [aria-label="${label}"]`);
  if (element instanceof HTMLElement || element instanceof SVGElement) element.focus({ preventScroll: true });
  else focusStage();
}

/** Attaches a menu to its "+" button, or to the clicked point. */
function attachmentOf({ target, at, opener }: OpenMenu): Pick<PopoverProps, 'anchor' | 'side' | 'opener'> {
  if (!at) return { anchor: opener, opener: opener instanceof HTMLElement ? opener : null };
  const clearance = target.kind === 'client' ? CLIENT_CLEARANCE_PX : 0;
  const box = { left: at.x - clearance, right: at.x + clearance, top: at.y + 8, bottom: at.y + 8 };
  return {
    anchor: (popover) => stageToViewport(box, popover),
    side: 'right',
    opener: diagramOpener(() => focusOpener(opener)),
  };
}

/** An entry that gives the focus to the stage, since its action may remove the thing that was clicked. */
function StageMenuItem({
  text,
  className,
  onPress,
}: {
  readonly text: string;
  readonly className?: string;
  onPress(this: void): void;
}) {
  function press(): void {
    focusStage();
    onPress();
  }
  return (
    <MenuItem className={className} onChoose={press}>
      {text}
    </MenuItem>
  );
}

function KeyItems({ name }: { readonly name: string }) {
  const texts = useWords().menus.key;
  function send(...argv: string[]): void {
    controls.followKey(name);
    controls.sendKeyFieldCommand(argv);
  }
  return (
    <>
      <StageMenuItem text={texts.read} onPress={() => controls.readKey(name, () => undefined)} />
      <StageMenuItem text={texts.expire} onPress={() => send('EXPIRE', name, '5')} />
      <StageMenuItem text={texts.delete} onPress={() => send('DEL', name)} />
    </>
  );
}

/** The menu entries that open the terminal or the Details tab. Present has no side panel, and omits them. */
function PanelItems({ target }: { readonly target: MenuTarget }) {
  const { offers, menus } = useWords();
  function showDetails(): void {
    if ('name' in target) controls.select(target.name);
    controls.showPanel('details');
    setDrawerOpen(true);
  }
  return (
    <>
      {target.kind === 'client' && isClientName(target.name) && (
        <StageMenuItem text={menus.typeAs} onPress={() => continueInTerminal({ client: target.name })} />
      )}
      {!['add', 'cut', 'key', 'zone'].includes(target.kind) && (
        <StageMenuItem text={offers.more} className="quiet" onPress={showDetails} />
      )}
    </>
  );
}

const idOf = ({ kind, who, whom, amount }: Offer): string => `${kind} ${who} ${whom} ${amount}`;

/**
 * Carries out an offer, and starts playback in Present or if a client or member needs time to take its steps.
 */
function chooseOffer(offer: Offer): void {
  performOffer(offer);
  if (
    (isInOfferGroup('members', offer) && offer.kind !== 'add') ||
    offer.kind === 'newClient' ||
    useStore.getState().presenting
  )
    controls.play();
}

/** Explains why this world cannot become a cluster, if that is so. */
function NoClusterHint({ context }: { readonly context: MenuContext }) {
  const words = useWords();
  const refusal = growthStateOf(context)?.noCluster;
  if (!refusal || refusal.why === 'busy') return null;
  return <p className="menu-hint">{words.growth.refused(words.trouble.actionRefused(refusal))}</p>;
}

function OpenTargetMenu(menu: OpenMenu) {
  const { target } = menu;
  const words = useWords();
  const context = useMenuContext();
  const presenting = useStore((state) => state.presenting);
  const offers = menuOffers(target, context);
  const { shown, pointer } = useFrozenOnHover(offers);
  const title = titleOf(target, words);
  const cannotJoin =
    target.kind === 'add' &&
    context.deployment === 'cluster' &&
    !context.config?.lab &&
    shown.every(({ kind }) => kind !== 'newMaster');
  return (
    <Popover
      {...attachmentOf(menu)}
      label={title}
      isDialog={target.kind === 'client'}
      onClose={closeAndDeselect}
      className="node-menu target-menu"
      data-menu={target.kind}
      {...pointer}
    >
      <p>
        <strong>{title}</strong>
      </p>
      {target.kind === 'client' && <TrafficSlider leastCommandTime={3000} />}
      <Menu>
        {target.kind === 'key' && <KeyItems name={target.name} />}
        {shown.map((shownOffer) => {
          const offer = offers.find((each) => idOf(each) === idOf(shownOffer));
          return offer ? (
            <StageMenuItem
              key={idOf(shownOffer)}
              text={offerText(offer, context, words.offers)}
              className={isDestructiveOffer(offer) ? 'danger' : ''}
              onPress={() => chooseOffer(offer)}
            />
          ) : (
            <MenuItem key={idOf(shownOffer)} onChoose={null}>
              {words.offers.names[shownOffer.kind](shownOffer)}
            </MenuItem>
          );
        })}
        {target.kind === 'cut' && (
          <StageMenuItem text={words.menus.cancel} className="quiet" onPress={closeAndDeselect} />
        )}
        {!presenting && <PanelItems target={target} />}
      </Menu>
      {target.kind === 'world' && <p className="menu-hint for-mouse">{words.menus.dragHint}</p>}
      {target.kind === 'add' && <NoClusterHint context={context} />}
      {cannotJoin && <p className="menu-hint">{words.menus.cannotJoin}</p>}
    </Popover>
  );
}

export function TargetMenu() {
  const menu = useMenu();
  return menu && <OpenTargetMenu key={JSON.stringify(menu.target)} {...menu} />;
}
