// Notes of an operator: what it prints, line by line, and how it ended.
import type { NoteBody, NoteNumber, Outbox } from '../kernel/process';
import type { ConversionStep } from './host';

export type OperatorNote = NoteBody &
  (
    | { readonly type: 'operatorSaid'; readonly text: string }
    /** O17. `node` is the old master. `slots` have to move, and `isAtomic` says how. */
    | {
        readonly type: 'conversionStep';
        readonly step: ConversionStep;
        readonly node: string;
        readonly slots?: number;
        readonly isAtomic?: boolean;
      }
    /** O14. The exit code is 0 if it went well and else 1, unless `exit` says otherwise. */
    | { readonly type: 'operatorDone'; readonly ok: boolean; readonly exit?: number }
  );

export const note = (out: Outbox, body: OperatorNote): NoteNumber => out.note(body);

export const exitCodeOf = ({ ok, exit }: Extract<OperatorNote, { type: 'operatorDone' }>): number =>
  exit ?? Number(!ok);
