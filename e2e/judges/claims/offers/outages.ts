// The judge of outages: a button that is no fault and has no warning must not stop writes. Each is pressed in a fork of a
// random run, in which a client probes every range of slots.
import { answer, create } from '../../../../src/engine/index.ts';
import type { Action, Config, Note, Simulation } from '../../../../src/engine/index.ts';
import { catalogue as words } from '../../../../src/i18n/en/index.ts';
import { chanceFrom } from '../../../../src/node/cli/swarm/faults.ts';
import type { Chance } from '../../../../src/node/cli/swarm/faults.ts';
import { menuOffers } from '../../../../src/offers/menus/entries.ts';
import type { MenuContext } from '../../../../src/offers/menus/entries.ts';
import { allOffersFor } from '../../../../src/offers/menus/moreEntries.ts';
import { settingActions, settingChoices, settingsIn } from '../../../../src/offers/menus/settings.ts';
import { halfSlotRunAt, moveOfHalf } from '../../../../src/offers/actions/boundaries.ts';
import { withBroadcastSettings } from '../../../../src/offers/actions/broadcastSettings.ts';
import {
  emptyMastersIn,
  reshardActionFor,
  slotDropRefusal,
} from '../../../../src/offers/gestures/gestures.ts';
import { nextGrowthOffers } from '../../../../src/offers/available/growth.ts';
import { offerKinds } from '../../../../src/offers/actions/kinds.ts';
import type { Offer } from '../../../../src/offers/actions/offer.ts';
import { offerText } from '../../../../src/offers/warnings/offerText.ts';
import { rankOffers } from '../../../../src/offers/suggestions/ranking.ts';
import { restOfJob } from '../../../../src/offers/gestures/restOfMove.ts';
import { menuContextOf, targetsIn, wait } from '../../runs/menuWalk.ts';
import { TOLERANCE, longestWriteOutage } from '../../availability/probes.ts';
import { oneOf } from '../../runs/randomWorld.ts';
import { fork } from '../../runs/screens.ts';
import { carryOut, sending } from './carryOut.ts';
import type { Pressable } from './carryOut.ts';

const SECOND = 1_000_000;
/** How long a press is watched. A new master has its first slots by then. */
const WATCHED = 14 * SECOND;

export interface Button extends Pressable {
  readonly kind: string;
  readonly text: string;
  readonly isSuggested: boolean;
}

/** A run with what the page remembers of it. */
export class Session {
  readonly simulation: Simulation;
  readonly notes: Note[] = [];
  readonly past: Action[] = [];
  /** What was pressed, for the report of a finding. */
  readonly pressed: string[] = [];

  constructor(config: Partial<Config>, seed = 7) {
    this.simulation = create(config, seed, { listener: { note: (note) => this.notes.push(note) } });
    wait(this.simulation, 3);
  }

  get context(): MenuContext {
    return menuContextOf(this.simulation, this.past);
  }

  /** Returns all that the page sends for these actions. */
  sent(actions: readonly Action[]): Action[] {
    return actions.flatMap((action) => withBroadcastSettings(action, this.past, 'mymaster'));
  }

  press({ text, actions, steps }: Pressable & Pick<Button, 'text'>, seconds: number): void {
    carryOut(
      this.simulation,
      { actions: this.sent(actions), ...(steps && { steps }) },
      (action) => this.simulation.act(action) ?? this.past.push(action),
    );
    this.pressed.push(`${text} +${seconds}s`);
    wait(this.simulation, seconds);
  }

  /** The suggestions, the menus, the drags of slots to an empty master, and the button that finishes a job. */
  buttons(): Button[] {
    const { context, simulation, notes } = this;
    const ofOffers = (offers: readonly Offer[], isSuggested: boolean): Button[] =>
      offers.map((offer) => ({ ...offer, text: offerText(offer, context, words.offers), isSuggested }));
    const job = simulation.read((state) => answer({ kind: 'reshard', withFixes: true }, { ...state, notes }));
    const finish = job?.kind === 'reshard' ? restOfJob(job, context) : null;
    const half = halfSlotRunAt(0, context.ring);
    const drags = emptyMastersIn(context).flatMap(({ name }) =>
      half && !slotDropRefusal(half.from, name, context)
        ? reshardActionFor(moveOfHalf(half, name), context)
        : [],
    );
    return [
      ...(finish
        ? [{ kind: 'finish', text: 'Finish the job', actions: finish.actions, isSuggested: true }]
        : []),
      ...ofOffers([...rankOffers(context, null), ...nextGrowthOffers(context)], true),
      ...drags.map((action) => ({ kind: 'drag', text: 'Drag slots', actions: [action], isSuggested: false })),
      ...ofOffers(
        targetsIn(context).flatMap((target) => menuOffers(target, context)),
        false,
      ),
      ...ofOffers(
        [null, ...context.nodes].flatMap((node) => allOffersFor(node, context)),
        false,
      ),
    ];
  }

  /** Returns for how long (µs) writes fail at a stretch after these actions, in a fork. */
  outageAfter(actions: readonly Action[], span = WATCHED, steps?: Offer['steps']): number {
    const copy = fork({ run: this });
    const rest = sending(copy.simulation, { actions: this.sent(actions), ...(steps && { steps }) });
    rest.next();
    return longestWriteOutage(copy, steps ? 2 * span : span, () => rest.next());
  }
}

const groupOf = ({ kind }: Button): string => offerKinds[kind as Offer['kind']]?.group ?? 'members';
const isFault = ({ kind }: Button): boolean => offerKinds[kind as Offer['kind']]?.isFault === true;
const changesMembers = (button: Button): boolean => ['members', 'role'].includes(groupOf(button));
export const warnsOfOutage = ({ text }: Button): boolean => /stop writes\)|outage\)/.test(text);

/** Draws one button of each kind, so that rare kinds get their turn. */
function oneOfEachKind(buttons: readonly Button[], chance: Chance): Button[] {
  const kinds = [...new Set(buttons.map(({ kind }) => kind))];
  return kinds.map((kind) =>
    oneOf(
      chance,
      buttons.filter((one) => one.kind === kind),
    ),
  );
}

function drawWorld(chance: Chance): Partial<Config> {
  const deployment = oneOf(chance, [
    'cluster',
    'cluster',
    'cluster',
    'sentinel',
    'replication',
    'standalone',
  ] as const);
  const replicas = deployment === 'standalone' ? 0 : oneOf(chance, [1, 1, 2]);
  const version = oneOf(chance, ['redis-7.0', 'redis-8.8', 'redis-8.8', 'valkey-9.1'] as const);
  return {
    deployment,
    replicas,
    ...(deployment === 'cluster' && { masters: oneOf(chance, [3, 3, 4]), 'cluster-node-timeout': 2000 }),
    ...(deployment === 'sentinel' && { 'down-after-milliseconds': 2000 }),
    version,
    rate: 5,
    // Enough data for a memory limit to matter. Key by key, it would move too slowly.
    ...(version !== 'redis-7.0' && chance(2) === 0
      ? { keys: 700, preload: 700, 'value-size': 32_000 }
      : { keys: 50, preload: 50 }),
    parameters: {
      'min-replicas-to-write': String(oneOf(chance, [0, 0, replicas])),
      'repl-diskless-sync-delay': oneOf(chance, ['0', '5']),
    },
  };
}

/** Does what a curious user might do next: a setting, a kill, Stop, a suggestion, or a change of members. */
function takeStep(session: Session, chance: Chance): void {
  const { context } = session;
  const buttons = session.buttons();
  const name = oneOf(chance, [
    'minReplicas' as const,
    'memory' as const,
    ...settingsIn(context).filter((one) => one !== 'speed'),
  ]);
  const values = oneOf(chance, settingChoices(name, context));
  const choices = oneOf<readonly Pick<Button, 'text' | 'actions'>[]>(chance, [
    [{ text: JSON.stringify(values), actions: settingActions(name, values, context) }],
    context.servers.some(({ relations }) => relations.operated)
      ? [{ text: 'Stop', actions: [{ type: 'kill', id: 'op' } as const] }]
      : buttons.filter(({ kind }) => kind === 'kill'),
    buttons.filter((one) => one.isSuggested && !isFault(one)),
    buttons.filter((one) => one.isSuggested && !isFault(one)),
    buttons.filter(({ kind }) => ['add', 'newMaster', 'scaleIn', 'makeCluster', 'join'].includes(kind)),
    oneOfEachKind(
      buttons.filter((one) => changesMembers(one) && !warnsOfOutage(one)),
      chance,
    ),
  ]);
  if (choices.length > 0) session.press(oneOf(chance, choices), oneOf(chance, [1, 3, 9]));
}

/** Walks through a random world. Returns each button that stops writes without a warning, with the way there. */
export function findSilentOutages(seed: number, steps = 6): readonly string[] {
  const chance = chanceFrom(seed);
  const config = drawWorld(chance);
  const session = new Session(config, seed);
  const found: string[] = [];
  for (let step = 0; step < steps; step++) {
    takeStep(session, chance);
    const buttons = session
      .buttons()
      .filter(
        (one) =>
          !isFault(one) &&
          !warnsOfOutage(one) &&
          (one.isSuggested || changesMembers(one) || one.kind === 'changeVersion'),
      );
    if (session.outageAfter([]) > TOLERANCE / 2) continue;
    const drawn = oneOfEachKind(buttons, chance).filter(({ isSuggested }) => isSuggested || chance(3) === 0);
    for (const { text, actions, steps: inTurn } of drawn) {
      const outage = session.outageAfter(actions, WATCHED, inTurn);
      if (outage > TOLERANCE)
        found.push(
          `"${text}" stops writes for ${outage / SECOND} s with seed ${seed} in ${JSON.stringify(config)}, after: ${session.pressed.join('; ')}`,
        );
    }
  }
  return found;
}
