// The shape of a language's texts for the panel about a person's own cluster. verdict.ts has the sentences about it.
import type { Fault, Loss, Model } from '../verdict';
import type { ServersKey } from '../verdict/assumptions';
import type { NoTopology, UnreadReason } from '../read';
import type { AssumptionTexts, LossTexts, VerdictTexts } from './verdict';

/** What a text did to the one before. updated: it has superseded older output. alone: it was chosen instead of both. */
export type PasteEffect = 'added' | 'updated' | 'edited' | 'replaced' | 'alone';

export interface YoursTexts extends VerdictTexts, LossTexts, AssumptionTexts {
  readonly name: string;
  readonly lead: string;
  readonly field: string;
  readonly understood: string;
  readonly read: string;
  readonly example: string;
  readonly file: string;
  readonly nothing: (refusal: NoTopology) => string;
  /** 6 servers from your CLUSTER NODES, judged by the rules of Redis 7.0. */
  readonly from: (servers: number, model: Pick<Model, 'config' | 'topology'>) => string;
  /** Asked where no text gives it. */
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
    readonly home: string;
    readonly logs: string;
  };

  /** The two lines in the middle of the ring. */
  readonly centre: (loss: Loss, fault: Fault) => { readonly title: string; readonly line: string };
  readonly present: { readonly title: string; readonly line: string };
  /** On the stage, for a process that does not answer and for a link that does not work. */
  readonly symptoms: { readonly silent: string; readonly unlinked: string };
  readonly back: string;
  /** The row of a deployment that does not serve now. */
  readonly now: string;
  /** Instead of the other rows. */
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
  readonly copied: string;
  readonly notCopied: string;
  readonly copyScript: string;
  readonly watch: string;
  readonly typical: string;
  readonly worst: string;
  readonly both: string;
  readonly running: (done: number, wanted: number) => string;
  readonly stop: string;
  /** Above the dots that stand for runs. */
  readonly outages: string;
  /** Below the dots of runs that did not recover. */
  readonly never: string;

  /** Servers to lose together, by hand. */
  readonly choose: string;
  readonly change: string;
  readonly changeHelp: string;
  readonly timeout: (setting: string) => string;
  readonly then: string;

  /** What one takes along. */
  readonly home: {
    readonly report: string;
    readonly html: string;
    readonly markdown: string;
    readonly compose: string;
    readonly transcript: string;
    readonly save: string;
    readonly hidden: string;
    /** Beside a button that saves the report. */
    readonly named: string;
  };

  /** Before the assumptions that decide the verdict. */
  readonly assumed: string;
  readonly guessed: string;
  /** Before the commands that would tell. */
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
  /** The fold with all of them. */
  readonly assumptions: (count: number) => string;
  readonly notUsed: string;
  /** What a tick beside a server means. */
  readonly ticked: Readonly<Record<ServersKey, string>>;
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
