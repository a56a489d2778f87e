// The context menu of a client, link, key, slot range, disk, zone, cut or the background, and of a lane in
// Sequence. It opens at the clicked point. The "+" button's menu is here, too.
import {
  ALL_SERVERS,
  isNodeName,
  isClientName,
  isTerminalName,
  isTrafficName,
  isWorkloadName,
  shownName,
} from '../../../engine/names.ts';
import type { Catalogue } from '../../../i18n/index.ts';
import { targetMenuTextsOf } from '../../../i18n/lazy/targetMenu.ts';
import { keyText } from '../../../story/commands/text.ts';
import { menuOffers, setsTraffic } from '../../../offers/menus/entries.ts';
import type { MenuContext } from '../../../offers/menus/entries.ts';
import { slotMoveRefusal } from '../../../offers/gestures/gestures.ts';
import { growthStateOf } from '../../../offers/available/growth.ts';
import type { Offer } from '../../../offers/actions/offer.ts';
import { replicaReadOf } from '../../../offers/suggestions/keyOffers.ts';
import { hasSlots } from '../../../story/state/servers.ts';
import { commandToReadKey } from '../../../worker/readCommand.ts';
import type { MenuTarget } from '../../../story/state/targets.ts';
import { controls, frames, openPanelOf, useStore } from '../../store/index.ts';
import { closeMenu, useMenu } from '../../store/page/menu.ts';
import type { OpenMenu } from '../../store/page/menu.ts';
import { chooseSettingsTarget, useHasSettings } from '../../store/page/settingsTab.ts';
import { showInTerminal } from '../../store/actions/terminalRequest.ts';
import { focusStage } from '../../ui/keyboard/focus.ts';
import { Menu, MenuItem } from '../../ui/menu/Menu.tsx';
import { Popover } from '../../ui/menu/Popover.tsx';
import type { PopoverProps } from '../../ui/menu/Popover.tsx';
import { useIsPhoneLayout } from '../../ui/browser/phoneLayout.ts';
import { useQuery } from '../../ui/run/useQuery.ts';
import { useWords } from '../../ui/words.tsx';
import { MoreItem, MoreList, useMoreLevel } from '../act/moreLevel.tsx';
import { showTab } from '../act/showTab.ts';
import { OfferItems } from '../act/OfferItems.tsx';
import { diagramOpener, stageToViewport } from '../act/StagePopover.tsx';
import { useFrozenOnHover } from '../act/useFrozenOnHover.ts';
import { useMenuContext } from '../act/useMenuContext.ts';
import { TrafficSlider } from '../traffic/TrafficSlider.tsx';
import { chooseOffer } from './chooseOffer.ts';
import { KeyValue } from './KeyValue.tsx';
import { addStyles } from '../../ui/loading/addStyles.ts';
import styles from './menus.css?inline';

addStyles(styles);

/**
 * The horizontal distance between the click and a client's menu, so that the client's slot table stays
 * visible.
 */
const CLIENT_CLEARANCE_PX = 94;
const MAX_NAMES_IN_TITLE = 6;

function titleOf(
  target: MenuTarget,
  { config }: MenuContext,
  { menus: { titles }, stage }: Catalogue,
): string {
  const clients = config && config.app !== 'none' ? stage.clients.app : stage.idle;
  switch (target.kind) {
    case 'node':
      return target.name;
    case 'link':
      return `${target.from} → ${target.to}`;
    case 'client': {
      const label = frames.current()?.clientDetails?.find(({ name }) => name === target.name)?.label;
      if (isClientName(target.name)) return label || stage.client(shownName(target.name));
      return label || (isTrafficName(target.name) ? clients : stage.clients.cli);
    }
    case 'slots':
      return titles.slots(`${target.first}–${target.last}`);
    case 'cut': {
      const names = [...new Set(target.names.map((name) => (isNodeName(name) ? name : clients)))];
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

/** Focuses the element that opened a menu. Sequence may have redrawn it meanwhile, with the same label. */
function focusOpener(opener: Element | null): void {
  const label = CSS.escape(opener?.getAttribute('aria-label') ?? '');
  const element = opener?.isConnected
    ? opener
    : document.querySelector(`.stage-frame [aria-label="${label}"]`);
  if (element instanceof HTMLElement || element instanceof SVGElement) element.focus({ preventScroll: true });
  else focusStage();
}

/** Attaches a menu to its button, or to the clicked point. */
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

interface KeyItemsProps {
  readonly name: string;
  readonly holder?: string | undefined;
  readonly context: MenuContext;
}

/** The entry that reads a key. It asks the server whose copy was pressed, unless clients would ask that anyway. */
function ReadItem({ name, holder, context }: KeyItemsProps) {
  const words = useWords();
  const { key } = words;
  const type = useQuery({ kind: 'value', key: name })?.found?.type;
  const server = context.servers.find((each) => each.name === holder && !hasSlots(each));
  if (!server)
    return (
      <StageMenuItem text={targetMenuTextsOf(words).key.read} onPress={() => void controls.readKey(name)} />
    );
  const { node, isLocal, commands } = replicaReadOf(server.name, commandToReadKey(name, type), context);
  function read(): void {
    controls.followKey(name);
    void controls.sendKeyFieldCommands(commands, { server: node });
  }
  return <StageMenuItem text={key.offerRead(keyText(name), node, isLocal)} onPress={read} />;
}

function KeyItems({ name, holder, context }: KeyItemsProps) {
  const texts = targetMenuTextsOf(useWords()).key;
  function send(...argv: string[]): void {
    controls.followKey(name);
    void controls.sendKeyFieldCommands([argv]);
  }
  return (
    <>
      <ReadItem {...{ name, holder, context }} />
      <StageMenuItem text={texts.expire} onPress={() => send('EXPIRE', name, '5')} />
      <StageMenuItem text={texts.delete} onPress={() => send('DEL', name)} />
    </>
  );
}

function showDetailsOf(target: MenuTarget): void {
  if ('name' in target) controls.select(target.name);
  if (target.kind === 'world') controls.select(null);
  showTab('details');
}

function showClientSettings(): void {
  chooseSettingsTarget(ALL_SERVERS, true);
  showTab('settings');
}

/** The entry of "+" that continues with the world's menu. A phone has no room for that menu's own button. */
function WorldItem() {
  const { menus } = useWords();
  return (
    useIsPhoneLayout() && (
      <MenuItem
        className="more-item world-item"
        keepsOpen
        onChoose={() => useMenu.setState({ target: { kind: 'world' } })}
      >
        {menus.toWorld}
      </MenuItem>
    )
  );
}

/** The menu entries that lead to the terminal, Settings, Details or the world's menu. Present omits them. */
function PanelItems({ target }: { readonly target: MenuTarget }) {
  const words = useWords();
  const { labels } = words;
  const { typeAs, clientSettings } = targetMenuTextsOf(words);
  const hasSettings = useHasSettings();
  if (target.kind === 'client' && isTerminalName(target.name))
    return <StageMenuItem text={typeAs} onPress={() => showInTerminal({ session: target.name })} />;
  return (
    <>
      {target.kind === 'client' && isClientName(target.name) && (
        <StageMenuItem text={typeAs} onPress={() => showInTerminal({ client: target.name })} />
      )}
      {target.kind === 'client' && isWorkloadName(target.name) && hasSettings && (
        <StageMenuItem text={clientSettings} onPress={showClientSettings} />
      )}
      {target.kind === 'add' && <WorldItem />}
      {['client', 'link', 'slots', 'disk'].includes(target.kind) && (
        <StageMenuItem text={labels.tabs.details} className="quiet" onPress={() => showDetailsOf(target)} />
      )}
    </>
  );
}

/** Returns the key of the line that says what the application does. Only a cluster has several lists of orders. */
function jobOf(target: MenuTarget, { config, deployment }: MenuContext) {
  const job = target.kind === 'client' && isWorkloadName(target.name) && config?.app;
  if (!job || job === 'none') return null;
  return job === 'orders' && deployment === 'cluster' ? 'clusterOrders' : job;
}

/** Returns the note below a menu, which says why an entry that the user may expect is missing. */
function hintOf({ kind }: MenuTarget, offers: readonly Offer[], context: MenuContext, words: Catalogue) {
  const lacks = (wanted: Offer['kind']): boolean =>
    context.deployment === 'cluster' && offers.every((offer) => offer.kind !== wanted);
  if ((kind === 'key' || kind === 'slots') && lacks('moveSlots')) {
    const why = slotMoveRefusal([], context)?.why;
    return (
      why && targetMenuTextsOf(words).cannotMove[why === 'busy' || why === 'migrating' ? 'busy' : 'unhealthy']
    );
  }
  if (kind !== 'add') return undefined;
  const refusal = growthStateOf(context)?.noCluster;
  if (refusal && refusal.why !== 'busy') return words.growth.refused(words.trouble.actionRefused(refusal));
  return !context.config?.lab && lacks('newMaster') && lacks('scaleOut')
    ? targetMenuTextsOf(words).cannotJoin
    : undefined;
}

function OpenTargetMenu(menu: OpenMenu) {
  const { target } = menu;
  const words = useWords();
  const context = useMenuContext();
  const presenting = useStore((state) => state.presenting);
  const more = useMoreLevel();
  const offers = menuOffers(target, context);
  const { shown, pointer } = useFrozenOnHover(offers);
  const title = titleOf(target, context, words);
  const hint = hintOf(target, shown, context, words);
  const job = jobOf(target, context);
  const node = context.nodes.find(({ name }) => target.kind === 'node' && name === target.name) ?? null;
  return (
    <Popover
      {...attachmentOf(menu)}
      label={title}
      isDialog={target.kind === 'client' || target.kind === 'key'}
      onClose={closeAndDeselect}
      onBack={more.onBack}
      className="node-menu target-menu"
      data-menu={target.kind}
      {...pointer}
    >
      <p>
        <strong>{title}</strong>
      </p>
      {job && <p className="menu-hint">{targetMenuTextsOf(words).jobs[job]}</p>}
      {target.kind === 'client' && setsTraffic(target.name, context) && (
        <TrafficSlider leastCommandTime={3000} />
      )}
      {target.kind === 'key' && <KeyValue name={target.name} hasSlots={context.deployment === 'cluster'} />}
      {more.isOpen ? (
        <MoreList
          node={node}
          firstLevel={offers}
          onChoose={chooseOffer}
          onBack={more.back}
          onDetails={() => showDetailsOf(target)}
        />
      ) : (
        <Menu>
          {target.kind === 'key' && <KeyItems name={target.name} holder={target.holder} context={context} />}
          <OfferItems {...{ shown, offers }} onChoose={chooseOffer} />
          {target.kind === 'cut' && (
            <StageMenuItem text={words.menus.cancel} className="quiet" onPress={closeAndDeselect} />
          )}
          {!presenting && <PanelItems target={target} />}
          {!presenting && (node || target.kind === 'world') && <MoreItem {...more.item} />}
        </Menu>
      )}
      {target.kind === 'world' && !more.isOpen && (
        <p className="menu-hint for-mouse">{targetMenuTextsOf(words).dragHint}</p>
      )}
      {hint && <p className="menu-hint">{hint}</p>}
    </Popover>
  );
}

export function TargetMenu() {
  const menu = useMenu();
  return menu && <OpenTargetMenu key={JSON.stringify(menu.target)} {...menu} />;
}
