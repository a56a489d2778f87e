// Decides what the page offers next: the buttons below the story, the button on the stage, and the press of a clicker. Pure.
// Boundary: ranking.ts puts the offers in order, and the components only render the result.
import { isProcessOrLinkLoss } from '../../engine/actions/notes.ts';
import type { PresetName } from '../../runs/scenarios/presets.ts';
import { topicAfter } from '../../runs/scenarios/topics.ts';
import type { Topic } from '../../runs/scenarios/topics.ts';
import type { KeyView } from '../../worker/key/keyView.ts';
import { guideOf } from '../../story/state/guide.ts';
import { hasConnectionPool } from '../../story/state/run.ts';
import { growthStateOf, nextGrowthOffers } from '../available/growth.ts';
import {
  countPresses,
  countStepsLeft,
  hasScenarioEnded,
  openingKill,
  pendingGuideKill,
} from './guideProgress.ts';
import type { GuideProgress } from './guideProgress.ts';
import { suggestKeyMove, keyPrompt, shouldSuggestSet, suggestReplicaRead, withKeyKill } from './keyOffers.ts';
import type { KeyMove, ReplicaRead } from './keyOffers.ts';
import type { Mitigation } from '../mitigation/mitigation.ts';
import { nextScenario } from './nextScenario.ts';
import { missingStepOffer } from './missingStep.ts';
import { isLoadOffer, isInOfferGroup } from '../actions/offer.ts';
import type { Offer, OfferContext } from '../actions/offer.ts';
import { matchesStep, rankOffers } from './ranking.ts';
import { removesSettledServer, nextScalingSteps } from '../available/scaling.ts';

/** The state of a run from which `nextActions` decides what to offer. */
export interface NextActionState extends GuideProgress {
  readonly context: OfferContext;
  /** The state of the key that the user follows, or null if there is none. */
  readonly keyView: KeyView | null;
  /** Whether the servers are still reacting to the last change. */
  readonly isWaiting: boolean;
  /** Whether the run comes from `hashslot serve`. */
  readonly isServed: boolean;
  /** Whether a run from `hashslot serve` has ended, and takes no more actions. */
  readonly isOver: boolean;
}

/** The argument with which `nextActions` is asked for the row of buttons below the story. */
export interface StoryPlace {
  readonly place: 'story';
  /** Whether the story has a chapter beyond routine client traffic. */
  readonly hasBegun: boolean;
  /** Whether the story predicts no further step that the servers would take by themselves. */
  readonly isAtRest: boolean;
  readonly isScriptAhead: boolean;
  /** The setting to compare, from `suggestMitigation`. Only the playground sets it. */
  readonly mitigation?: Mitigation | null;
  /** Whether the page replays the run with a mitigation. An action would then change the person's run. */
  readonly isReplaying?: boolean;
}

/** The argument with which `nextActions` is asked for the one button beside a node on the stage. */
export interface StagePlace {
  readonly place: 'stage';
  /**
   * Whether the page shows the story. A figure does not, so its stage button also offers remedies for load
   * and the steps that add a server.
   */
  readonly hasStory: boolean;
  /**
   * Whether a lesson, an audit's verdict or a slide leads the person with buttons of its own. The stage then
   * shows none.
   */
  readonly hasOtherGuide: boolean;
}

/** The argument with which `nextActions` is asked what the next press of a presentation clicker does. */
export interface ClickerPlace {
  readonly place: 'clicker';
  readonly isRunGoingOn: boolean;
  /** Whether a press may take an action. Otherwise it only plays the run. */
  readonly mayAct: boolean;
  /** Whether the presentation ends when nothing is left to do. Otherwise a press plays on. */
  readonly mayEnd: boolean;
}

/**
 * A button below the story: an offer, a suggestion for the followed key, a mitigation or the end of its
 * comparison, or the next scenario or topic.
 */
export type StoryButton =
  | { readonly type: 'offer'; readonly offer: Offer; readonly isPrimary: boolean }
  | { readonly type: 'readKey'; readonly key: string; readonly read: ReplicaRead }
  | { readonly type: 'setKey'; readonly key: string; readonly isPrimary: boolean }
  | { readonly type: 'moveKey'; readonly key: string; readonly move: KeyMove }
  | { readonly type: 'mitigation'; readonly mitigation: Mitigation; readonly isPrimary: boolean }
  | { readonly type: 'stopComparing' }
  | { readonly type: 'nextScenario'; readonly scenario: PresetName }
  | { readonly type: 'nextTopic'; readonly topic: Topic };

/** The one button that the stage shows beside a node, with the offer that it carries out. */
export interface StageButton {
  readonly offer: Offer;
  /** The name of the node beside which the button is shown. */
  readonly node: string;
  /** Whether the offer is a kill, so that the button is red. */
  readonly isKill: boolean;
}

/** An offer to carry out, `continue` to play on to the next turning point, or `end` if the scenario is finished. */
export type ClickerPress = Offer | 'continue' | 'end';

/**
 * Returns what to offer next in the place `at`: the buttons below the story, the button on the stage, or the
 * press of a clicker. Null if the place shows nothing now. Only one place is computed per call, because
 * ranking the offers of a large cluster is slow.
 */
export function nextActions(state: NextActionState, at: StoryPlace): readonly StoryButton[] | null;
export function nextActions(state: NextActionState, at: StagePlace): StageButton | null;
export function nextActions(state: NextActionState, at: ClickerPlace): ClickerPress;
export function nextActions(state: NextActionState, at: StoryPlace | StagePlace | ClickerPlace) {
  if (at.place === 'story') return storyButtons(state, at);
  return at.place === 'stage' ? stageButton(state, at) : clickerPress(state, at);
}

// ── Below the story ────────────────────────────────────────────────────────────────────────────────────────────

/** Whether a move, a sync or a failover goes on, or will when the paused run plays again. */
const isUnderWay = ({ isWaiting, context }: NextActionState): boolean =>
  isWaiting || context.servers.some(({ relations }) => relations.operated);

/**
 * Returns the buttons in the order of their worth: the main one if there is one, the setting to compare, the
 * followed key, the other offers, and the ways to go on.
 */
function storyButtons(state: NextActionState, story: StoryPlace): readonly StoryButton[] | null {
  const { context, keyView, notes } = state;
  if (story.isReplaying) return [{ type: 'stopComparing' }];
  if (!story.isAtRest) return null;
  const hasSomethingToOffer =
    story.hasBegun ||
    hasConnectionPool(context.config) ||
    context.blockers.length > 0 ||
    missingStepOffer(context, notes, state.preset) !== null;
  const mayCompare = !story.isScriptAhead && !state.isServed && !context.compared;
  const mitigation = (mayCompare && story.mitigation) || null;
  if (!hasSomethingToOffer) return mitigation && [{ type: 'mitigation', mitigation, isPrimary: false }];
  if (state.isOver) return [];

  const mayLeave = !story.isScriptAhead && !isUnderWay(state) && !context.compared;
  const hasEnded = mayLeave && hasScenarioEnded(context, state);
  const scenario = hasEnded && countStepsLeft(context, state) <= 0 ? nextScenario(state.preset) : null;
  const buttons: StoryButton[] = scenario ? [{ type: 'nextScenario', scenario }] : [];
  const hasMainMitigation = !scenario && mitigation?.isForLoss === true;
  if (mitigation) buttons.push({ type: 'mitigation', mitigation, isPrimary: hasMainMitigation });
  const read = keyView && suggestReplicaRead(keyView, context);
  if (read) buttons.push({ type: 'readKey', key: keyView.key, read });
  const isKeyMissing = keyView !== null && shouldSuggestSet(keyView, context, notes);
  if (isKeyMissing)
    buttons.push({ type: 'setKey', key: keyView.key, isPrimary: !scenario && !hasMainMitigation });
  const hasPrimary = isKeyMissing || hasMainMitigation || scenario !== null;
  for (const [index, offer] of storyOffers(state, story).entries())
    buttons.push({ type: 'offer', offer, isPrimary: index === 0 && !hasPrimary && mayLead(offer, state) });
  const move = keyView && suggestKeyMove(keyView, context);
  if (move) buttons.push({ type: 'moveKey', key: keyView.key, move });
  if (hasEnded) buttons.push({ type: 'nextTopic', topic: topicAfter(state.preset) });
  return buttons.toSorted((a, b) => Number(isMain(b)) - Number(isMain(a)));
}

const isMain = (button: StoryButton): boolean =>
  button.type === 'nextScenario' || ('isPrimary' in button && button.isPrimary);

/**
 * Whether an offer may be the main button. A kill begins something new, so unless it is the guide's next step,
 * it waits for what is under way, and for the end of a comparison that already has its fault.
 */
function mayLead(offer: Offer, state: NextActionState): boolean {
  const { context, notes, preset } = state;
  if (offer.kind !== 'kill') return !removesSettledServer(offer, context);
  const step = guideOf(preset)?.steps[countPresses(state)];
  if (step && matchesStep(step)(offer)) return true;
  return !isUnderWay(state) && !(context.compared && notes.some(isProcessOrLinkLoss));
}

/**
 * Returns the offers to show below the story: the result of `missingStepOffer`, or else the best-ranked
 * offers. If nothing needs a repair or is under way, an offer to grow the deployment (a replica, sentinels or a cluster)
 * follows them.
 */
function storyOffers(state: NextActionState, { isScriptAhead }: StoryPlace): readonly Offer[] {
  const { context, preset, keyView, notes } = state;
  const step = missingStepOffer(context, notes, preset);
  if (step) return [step];
  const ranked = rankOffers(context, preset, isScriptAhead);
  const offers = guideOf(preset)?.ignoresFollowedKey ? ranked : withKeyKill(ranked, keyView, context, notes);
  if (hasConnectionPool(context.config))
    return state.isWaiting ? offers.filter(isAllowedWhileLoadSettles) : offers;
  const isBusy = isScriptAhead || state.isServed || context.compared !== undefined || isUnderWay(state);
  const mayGrow = !isBusy && offers.every(({ kind }) => kind === 'kill');
  return mayGrow ? [...offers, ...nextGrowthOffers(context)] : offers;
}

/**
 * Whether an offer may be shown while the servers are still reacting to the last change, in a world whose
 * workload has a connection pool. Offers that change the load or the members must wait, but an unfinished
 * `make-cluster` may continue.
 */
const isAllowedWhileLoadSettles = (offer: Offer): boolean =>
  (offer.kind === 'makeCluster' && offer.amount > 0) ||
  !(isLoadOffer(offer) || isInOfferGroup('members', offer));

// ── On the stage ───────────────────────────────────────────────────────────────────────────────────────────────

function stageButton(state: NextActionState, { hasStory, hasOtherGuide }: StagePlace): StageButton | null {
  const { context, keyView, notes } = state;
  const isResharding = context.servers.some(({ movesSlotsTo }) => movesSlotsTo !== null); // its progress needs the room
  if (hasOtherGuide || isResharding || state.isOver) return null;
  const step = hasStory ? undefined : stepInFigure(state);
  const isBusy = hasStory && isUnderWay(state) && countPresses(state) > 0;
  const offer = step ?? (isBusy ? null : keyPrompt(keyView, context, notes)) ?? openingKill(context, state);
  if (!offer) return null;
  // The button of a zone is shown beside the zone's first node.
  const node = context.nodes.find(({ name, zone }) => name === offer.who || zone === offer.who);
  return { offer, node: node?.name ?? offer.who, isKill: !step };
}

/**
 * Returns the offer for the stage's button where no story is shown, as in a figure. It continues
 * `make-cluster`, relieves an overloaded server, or brings a new server in.
 */
function stepInFigure({ context, isWaiting }: NextActionState): Offer | undefined {
  if (growthStateOf(context)?.step) return rankOffers(context, null)[0];
  if (isWaiting && hasConnectionPool(context.config)) return undefined;
  const remedy = hasConnectionPool(context.config) && rankOffers(context, null).find(isLoadOffer);
  if (remedy) return remedy.kind === 'moreTraffic' || remedy.kind === 'moreData' ? undefined : remedy;
  return nextScalingSteps(context).find((step) => !removesSettledServer(step, context));
}

// ── With a clicker ─────────────────────────────────────────────────────────────────────────────────────────────

function clickerPress(state: NextActionState, { isRunGoingOn, mayAct, mayEnd }: ClickerPlace): ClickerPress {
  if (isRunGoingOn || state.context.nodes.length === 0) return 'continue';
  return (mayAct ? clickerOffer(state) : null) ?? (mayEnd ? 'end' : 'continue');
}

/**
 * Returns the offer that the clicker's next press carries out, or null when the guide is finished. During an
 * outage, it returns a repair even after the guide's end, except in a comparison.
 */
function clickerOffer(state: NextActionState): Offer | null {
  const { context, preset, keyView, notes } = state;
  const kill = keyPrompt(keyView, context, notes) ?? pendingGuideKill(context, state);
  if (kill) return kill;
  const stepsLeft = countStepsLeft(context, state);
  const isFirstPress = stepsLeft > 0 && countPresses(state) === 0;
  // A command on a key is no press, so it must not end the opening here.
  const opening = isFirstPress ? openingKill(context, { preset, notes: [] }) : null;
  const offer = opening ?? rankOffers(context, preset)[0] ?? null;
  if (!offer || stepsLeft > 0) return offer;
  // A repair would change what is being compared.
  if (context.compared) return null;
  if (context.blockers.length > 0) return offer;
  // Beyond the guide's steps, a press only repairs what the person has broken.
  return stepsLeft === 0 || offer.kind === 'kill' || isLoadOffer(offer) ? null : offer;
}

/**
 * Returns the offer to restart a node or heal the network after a presented scenario has ended, or null if
 * there is none. The clicker does not carry it out, since the repair would replace the picture that answers
 * the topic's question.
 */
export function repairAfterEnd({ context, preset }: NextActionState): Offer | null {
  return rankOffers(context, preset).find(({ kind }) => kind === 'restart' || kind === 'healAll') ?? null;
}
