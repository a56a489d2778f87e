// Turns a run into text: its transcript, notes, commands and ledger, and the deployment for compose.yaml.
// Boundary: no DOM. The queries go to the run on the page, or to an anonymized replay.
import type { ExportedDeployment } from '../../../export/compose/deployment.ts';
import { presentDeployment } from '../../../export/compose/present.ts';
import type { Catalogue } from '../../../i18n/index.ts';
import { ledgerCsv } from '../../../runs/csv/ledgerCsv.ts';
import type { SharedRun } from '../../../runs/share/run.ts';
import { linesOfRun } from '../../../runs/transcript/copy.ts';
import { noteToJson, printNote } from '../../../runs/transcript/printNote.ts';
import { printTime } from '../../../runs/transcript/quantities.ts';
import type { Replay } from '../../store/connection/replay.ts';
import { formatCommandLogLine } from '../act/commandLogLines.ts';

export type QueryableRun = Pick<Replay, 'run' | 'query'>;

/**
 * Returns the lines of a run's transcript up to the current instant. Later actions are left out, because
 * `hashslot run` would perform them too. A run with an author's marks that has not reached its end is printed
 * whole, and therefore without a hash.
 */
function transcriptLines(run: SharedRun): Iterable<string> {
  const { timeline, at, hash, rules, marks, end = at } = run;
  if (marks && end > at) return linesOfRun({ ...run, end: end as never });
  return linesOfRun(
    { ...run, timeline: timeline.filter((action) => action.at <= at), end: at as never },
    `Hashslot, rules ${rules}: hash ${hash} at ${printTime(at)}`,
  );
}

export const sharedRunTranscript = (run: SharedRun): string => [...transcriptLines(run)].join('');

const CHUNK_CHARS = 200_000;

/**
 * Returns a run's transcript as a list of lines, without blocking the page. After each chunk, it awaits
 * `onProgress`, which gets the fraction of actions done.
 */
export async function transcriptInChunks(
  run: SharedRun,
  onProgress: (share: number) => unknown,
): Promise<string[]> {
  const lines: string[] = [];
  let chunkLength = 0;
  for (const line of transcriptLines(run)) {
    lines.push(line);
    chunkLength += line.length;
    if (chunkLength < CHUNK_CHARS) continue;
    chunkLength = 0;
    await onProgress(Math.min(1, lines.length / run.timeline.length));
  }
  return lines;
}

export async function printRunNotes({ run, query }: QueryableRun, format: 'text' | 'json'): Promise<string> {
  const answer = await query({ kind: 'notes' });
  if (answer?.kind !== 'notes') throw new Error('the run has not sent its notes');
  const lines = answer.notes.flatMap((note) =>
    format === 'text' ? printNote(note) : [noteToJson(note, run.seed)],
  );
  return lines.map((line) => `${line}\n`).join('');
}

export async function queryDeployment({ run, query }: QueryableRun): Promise<ExportedDeployment> {
  const answer = await query({ kind: 'deployment' });
  if (answer?.kind !== 'deployment') throw new Error('the run has not sent its deployment');
  const past = run.timeline.filter(({ at }) => at <= answer.at).map(({ action }) => action);
  return presentDeployment(answer, past);
}

/** A row count that is high enough to get the whole ledger or command log. */
const ALL_ROWS = 1_000_000;

export async function printLedgerCsv({ query }: QueryableRun): Promise<string> {
  const answer = await query({ kind: 'ledger', count: ALL_ROWS, lostOnly: false });
  if (answer?.kind !== 'ledger') throw new Error('the run has not sent its writes');
  return ledgerCsv(answer.rows);
}

export async function printCommandLog({ query }: QueryableRun, { slotless }: Catalogue): Promise<string> {
  const answer = await query({ kind: 'said', count: ALL_ROWS });
  if (answer?.kind !== 'said') throw new Error('the run has not sent its commands');
  return answer.lines.map((line) => formatCommandLogLine(line, slotless.labels.said)).join('\n');
}
