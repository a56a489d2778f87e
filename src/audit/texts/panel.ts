// The type of a language's texts for the audit's panel, which judges the stage or pasted output. verdict.ts
// has the sentences about the deployment.
import type { Fault, Loss, Model } from '../verdict/index.ts';
import type { ServerListKey } from '../verdict/assumptions.ts';
import type { NoTopology, UnreadReason } from '../read/index.ts';
import type { Unjudged } from '../read/simulated.ts';
import type { AssumptionTexts, LossTexts, VerdictTexts } from './verdict.ts';

/**
 * How a new paste has affected the earlier one. With `updated`, it has replaced older output. With `alone`,
 * the user chose it instead of both.
 */
export type PasteEffect = 'added' | 'updated' | 'edited' | 'replaced' | 'alone';

/** Why the world on the stage has no verdict. With `unsupported`, the audit has no model for such servers. */
export type NoStageVerdict = Unjudged | 'unsupported' | 'pending';

export interface AuditPanelTexts extends VerdictTexts, LossTexts, AssumptionTexts {
  readonly name: string;
  /** The texts for the audit of the world on the stage. */
  readonly stage: {
    readonly unjudged: Readonly<Record<NoStageVerdict, string>>;
    /** The two lines in the middle of the ring while no loss is marked. */
    readonly present: { readonly title: string; readonly line: string };
    readonly paste: string;
    readonly judge: string;
    readonly back: string;
    readonly playFix: string;
    readonly addServers: string;
    /** Names the commands that are played around the steps of a fix with `pausesMigration`. */
    readonly migration: string;
    readonly step: (number: number, count: number) => string;
  };
  readonly lead: string;
  readonly field: string;
  readonly understood: string;
  readonly read: string;
  readonly example: string;
  readonly file: string;
  readonly nothing: (refusal: NoTopology) => string;
  /** Says what was read, such as "6 servers from your CLUSTER NODES, judged by the rules of Redis 7.0". */
  readonly from: (servers: number, model: Pick<Model, 'config' | 'topology'>) => string;
  /** The label that asks the user for the servers' version, if no pasted output gives it. */
  readonly whichVersion: string;
  readonly notKept: string;
  readonly another: string;
  readonly unread: (count: number) => string;
  readonly why: Readonly<Record<UnreadReason, string>>;
  readonly line: (number: number) => string;
  readonly tabs: {
    readonly name: string;
    readonly losses: string;
    readonly findings: string;
    readonly logs: string;
  };

  /** Returns the two lines in the middle of the ring diagram that say which loss is being shown. */
  readonly centre: (loss: Loss, fault: Fault) => { readonly title: string; readonly line: string };
  readonly present: { readonly title: string; readonly line: string };
  /** The labels on the stage for a process that does not answer, and for a link that does not work. */
  readonly symptoms: { readonly silent: string; readonly unlinked: string };
  readonly back: string;
  /** The heading of the row for a deployment that does not serve now. */
  readonly now: string;
  /** The text that is shown in place of the table of losses while the deployment has an outage. */
  readonly noRows: string;
  readonly how: string;
  readonly faults: Readonly<Record<Fault, string>>;
  readonly faultHelp: Readonly<Record<Fault, string>>;
  readonly cases: (count: number) => string;
  readonly restartHelp: (failoverFirst: boolean) => string;
  readonly watchLoss: (loss: Loss) => string;
  readonly inside: string;
  readonly preparing: string;
  readonly failed: (error: string) => string;
  readonly resume: string;
  readonly runs: (count: number) => string;
  readonly watch: string;
  readonly typical: string;
  readonly worst: string;
  readonly both: string;
  readonly running: (done: number, wanted: number) => string;
  readonly stop: string;
  /** The caption of the chart of outage durations, which has a dot for each trial run. */
  readonly outages: string;
  /** The label in the chart of outage durations for the runs in which service never came back. */
  readonly never: string;

  /** The label for choosing servers to lose together. */
  readonly choose: string;
  readonly change: string;
  readonly changeHelp: string;
  readonly timeout: (setting: string) => string;
  readonly then: string;

  /** The label before the assumptions that decide the verdict. */
  readonly assumed: string;
  readonly guessed: string;
  /** The label before the commands whose output would replace the assumptions that decide the verdict. */
  readonly toBeSure: string;
  readonly more: string;
  readonly moreLead: string;
  readonly add: string;
  readonly pasted: {
    readonly effects: Readonly<Record<PasteEffect, string>>;
    readonly add: string;
    readonly alone: string;
    readonly undo: string;
  };
  readonly cancel: string;
  /** The summary of the collapsed list of all assumptions. */
  readonly assumptions: (count: number) => string;
  readonly notUsed: string;
  /** What a ticked checkbox beside a server means, for each kind of assumption. */
  readonly ticked: Readonly<Record<ServerListKey, string>>;
  readonly yes: string;
  readonly no: string;
  readonly between: (min: number, max: number) => string;
  readonly places: string;
  readonly server: string;
  readonly host: string;
  readonly zone: string;
  readonly pattern: string;
  readonly patternHelp: string;
  readonly wrongPattern: string;
  readonly placeOf: (what: 'host' | 'zone', server: string) => string;
}
