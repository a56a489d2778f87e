// The steps that each world suggests, one after the other, and the chapter in which its lesson shows. Pure.
import type { Never, SummaryType } from '../../i18n/chapters';
import type { OfferKind } from '../../i18n/offers';
import { presetNamed } from '../../runs/share/presets';
import type { PresetName } from '../../runs/share/presets';
import { WHILE } from './facts';

export interface Suggestion {
  readonly kind: OfferKind;
  readonly who: string;
}

interface Guide {
  readonly steps: readonly Suggestion[];
  /** The lesson of the world: a chapter, or the reason why something does not happen. */
  readonly shows: SummaryType | Never['why'];
}

const kill = (who: string): Suggestion => ({ kind: 'kill', who });
const restart = (who: string): Suggestion => ({ kind: 'restart', who });
const promote = (who: string): Suggestion => ({ kind: 'promote', who });
const repoint = (who: string): Suggestion => ({ kind: 'repoint', who });
const follow = (who: string): Suggestion => ({ kind: 'follow', who });
const heal: Suggestion = { kind: 'healAll', who: '' };

export const guides: Readonly<Record<PresetName, Guide>> = {
  lab: { steps: [], shows: 'added' },
  alone: { steps: [kill('n1'), restart('n1')], shows: 'lost' },
  'alone-rdb': { steps: [kill('n1'), restart('n1')], shows: 'loaded' },
  'alone-aof': { steps: [kill('n1'), restart('n1')], shows: 'loaded' },
  replicas: { steps: [kill('n1'), promote('n2'), repoint('n2'), follow('n3')], shows: 'master' },
  'stale-reads': { steps: [kill('n1'), promote('n2'), repoint('n2'), follow('n3')], shows: 'stale' },
  chain: { steps: [kill('n2'), follow('n3')], shows: 'follows' },
  'min-replicas': { steps: [kill('n2'), restart('n2')], shows: 'refused' },
  'catching-up': { steps: [], shows: 'copied' },
  sentinel: { steps: [kill('n1'), restart('n1')], shows: 'told' },
  'split-brain': { steps: [heal], shows: 'lost' },
  'split-brain-limited': { steps: [heal], shows: 'refused' },
  'too-few-sentinels': { steps: [kill('n1'), restart('s2')], shows: 'told' },
  'sentinel-zones': { steps: [kill('z1'), restart('z1')], shows: 'told' },
  'three-masters': { steps: [kill('n1'), restart('n1')], shows: 'followed' },
  'six-masters-two-replicas': { steps: [kill('n1'), restart('n1')], shows: 'promoted' },
  smallest: { steps: [kill('n1'), restart('n1')], shows: 'noReplica' },
  'lagging-replica': { steps: [kill('n1'), restart('n1')], shows: 'lost' },
  partition: { steps: [heal], shows: 'lost' },
  reshard: { steps: [], shows: 'moved' },
  'atomic-migration': { steps: [], shows: 'migration' },
  zones: { steps: [kill('z1'), restart('z1')], shows: 'followed' },
  'spare-replica': { steps: [kill('n5'), kill('n2')], shows: 'promoted' },
  'hash-tags': { steps: [], shows: 'asked' },
  'too-busy': { steps: [{ kind: 'faster', who: 'n1' }], shows: 'remedy' },
  'too-big': { steps: [{ kind: 'larger', who: 'n1' }], shows: 'remedy' },
  'scale-out': { steps: [{ kind: 'scaleOut', who: 'n1' }], shows: 'remedy' },
  'hot-key': { steps: [{ kind: 'readReplicas', who: 'n2' }], shows: 'remedy' },
  grow: { steps: [kill('n1'), restart('n1')], shows: 'loaded' },
  upgrade: { steps: [{ kind: 'upgrade', who: 'n1' }], shows: 'copied' },
};

export const guideOf = (preset: string | null): Guide | null => {
  const found = presetNamed(preset ?? '');
  return found && guides[found.name];
};

/** The world's own script is what there is to see, so it suggests no kill. */
export const isWatched = (preset: string | null): boolean =>
  guideOf(preset)?.steps.length === 0 && scriptOf(preset).size > 0;

/** Its script repairs what it breaks. */
export const healsItself = (preset: string | null): boolean =>
  presetNamed(preset ?? '')?.timeline.at(-1)?.action.type === 'heal';

/** Instants (µs) of the actions that come with a preset: no person did them. */
export const scriptOf = (preset: string | null): ReadonlySet<number> =>
  new Set(presetNamed(preset ?? '')?.timeline.map(({ at }) => at));

/** A scripted command is answered within this time. */
const ANSWER_US = 200_000;

/** The instant (µs) until which the script has something to show. The answer to its last command stays for a while. */
export const scriptEndOf = (preset: string | null): number =>
  Math.max(0, ...scriptOf(preset)) + (isWatched(preset) ? WHILE + ANSWER_US : 0);
