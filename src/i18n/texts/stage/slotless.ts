// Texts for worlds without slots: the sentence, labels on the stage, manual commands.
// Boundary: types only.
import type { Config } from '../../../engine/config.ts';
import type { SlotlessSituationTexts } from '../story/slotlessSituation.ts';
import type { StageTexts } from './stage.ts';

export type Deployment = Config['deployment'];
export const deployments: readonly Deployment[] = ['standalone', 'replication', 'sentinel', 'cluster'];

export interface SlotlessLabels {
  /** The name of each deployment, and in one line what it survives. */
  readonly deployments: Readonly<Record<Deployment, { readonly name: string; readonly survives: string }>>;
  /** The texts below the choice of a version: what it does, and why some cannot be chosen. */
  readonly version: Readonly<Record<'ofA' | 'twoWorlds' | 'twoBranches' | 'upgrade' | 'atomic', string>> & {
    readonly changed: (actions: number, version: string) => string;
  };
  /** What each tool is for. */
  readonly tools: Readonly<Record<'terminal' | 'writes' | 'figures' | 'compare', string>>;
  readonly distributions: Readonly<
    Record<'uniform' | 'zipf' | 'hot' | 'tagged' | 'alphabet' | 'gapless', string>
  >;
  readonly verdicts: string;
  readonly vote: string;
  readonly epoch: string;
  readonly votedFor: (name: string, epoch: number) => string;
  readonly failover: string;
  readonly watches: string;
  readonly knows: string;
  readonly known: (replicas: number, sentinels: number) => string;
  readonly none: string;
  readonly memory: string;
  readonly zone: string;
  /** The commands that were sent, and their answers. */
  readonly said: {
    readonly title: string;
    /** The button that interrupts redis-cli --cluster. */
    readonly interrupt: string;
    readonly ended: (ok: boolean) => string;
    readonly older: string;
    readonly shortened: string;
    readonly answeredBy: (server: string) => string;
  };
  readonly memoryOf: (copies: number) => string;
}

export interface SlotlessTexts {
  readonly stage: StageTexts;
  readonly situations: SlotlessSituationTexts;
  readonly labels: SlotlessLabels;
}
