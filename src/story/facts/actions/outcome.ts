// The two tables for the fact about the user's latest action: from the kind of action to its outcome, and from
// the kind of outcome to its sentence. Pure.
// Boundary: story/answer has the result of a plain command.
import type { Catalogue } from '../../../i18n/index.ts';
import type { KeyView } from '../../../worker/key/keyView.ts';
import type { Headline } from '../../subjects/shared.ts';
import type { RunFacts } from '../../state/facts.ts';
import { describeGeneralOutcome, findGeneralOutcome } from './generalOutcome.ts';
import type { GeneralOutcome } from './generalOutcome.ts';
import { findJobOutcome, findMigrationOutcome, findStoppedJob } from './jobOutcome.ts';
import type { JobOutcome } from './jobOutcome.ts';
import { describeJobOutcome } from './jobSentence.ts';
import { hasEventAfter } from '../../history/laterEvents.ts';
import { findLatestAction } from '../../history/latestAction.ts';
import type { ActionKind } from '../../history/latestAction.ts';
import { describeLoadOutcome, findLoadOutcome } from './loadOutcome.ts';
import type { LoadOutcome } from './loadOutcome.ts';
import {
  describeMemberOutcome,
  findNewClientOutcome,
  findReplicaOutcome,
  findUpgradeOutcome,
} from './memberOutcome.ts';
import type { MemberOutcome } from './memberOutcome.ts';
import { describeSettingOutcome, findSettingOutcome } from './settingOutcome.ts';
import type { SettingOutcome } from './settingOutcome.ts';
import { cleansUpAfterSwitch } from './switchCleanup.ts';
import type { OutcomeBase, OutcomeFinder } from '../../history/outcomeShapes.ts';

export type Outcome = SettingOutcome | LoadOutcome | JobOutcome | MemberOutcome | GeneralOutcome;

/**
 * The functions that find the outcome of each kind of action. The first that returns an outcome wins. A
 * fault, such as the kill of a server, has no outcome: the situation describes its effects.
 */
const outcomeFinders: Partial<Record<ActionKind, readonly OutcomeFinder<Outcome>[]>> = {
  broadcast: [findSettingOutcome, findGeneralOutcome],
  job: [findJobOutcome],
  typed: [findJobOutcome],
  added: [findGeneralOutcome],
  killed: [findStoppedJob],
  restarted: [findUpgradeOutcome],
  workloadChanged: [findLoadOutcome],
  cpuChanged: [findLoadOutcome],
  chaosChanged: [findGeneralOutcome],
  linkChanged: [findGeneralOutcome],
  diskStalled: [findGeneralOutcome],
  erased: [findGeneralOutcome],
  tampered: [findGeneralOutcome],
  repointed: [findGeneralOutcome],
  command: [findSettingOutcome, findMigrationOutcome, findReplicaOutcome, findNewClientOutcome],
};

type OutcomeDescriber<O> = (outcome: O, facts: RunFacts, words: Catalogue) => Headline;

const outcomeDescribers: {
  readonly [K in Outcome['kind']]: OutcomeDescriber<Extract<Outcome, { readonly kind: K }>>;
} = {
  setting: describeSettingOutcome,
  load: describeLoadOutcome,
  job: describeJobOutcome,
  member: describeMemberOutcome,
  general: describeGeneralOutcome,
};

/**
 * Returns the outcome of the user's latest action. Null if it has none, or if a failure, a promotion, a
 * recovery or a loss is newer.
 */
export function findCurrentOutcome(facts: RunFacts, keyView: KeyView | null): Outcome | null {
  const action = findLatestAction(facts);
  if (!action || cleansUpAfterSwitch(action.note, facts.notes)) return null;
  for (const find of outcomeFinders[action.kind] ?? []) {
    const outcome: (Outcome & OutcomeBase) | null = find(action, facts, keyView);
    if (outcome) return hasEventAfter(outcome.through ?? action.note, facts, keyView) ? null : outcome;
  }
  return null;
}

/** Returns the sentence for an outcome, with its subject and tone. */
export const describeOutcome = (outcome: Outcome, facts: RunFacts, words: Catalogue): Headline =>
  (outcomeDescribers[outcome.kind] as OutcomeDescriber<Outcome>)(outcome, facts, words);
