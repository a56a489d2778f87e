// `hashslot run`: a transcript in, the same transcript with its results (or its notes as JSON lines) out.
// Boundary: files and streams only; src/runs/transcript reads and runs transcripts.
import { documented } from '../../runs/commandDocs/index.ts';
import { answer, create } from '../../engine/index.ts';
import type { Instant, LedgerPage, Simulation } from '../../engine/index.ts';
import { versionsAmong } from '../../engine/versions/index.ts';
import {
  copyRun,
  describeHint,
  describeMistake,
  endToJson,
  isMistake,
  noteToJson,
  parseTranscript,
  runTranscript,
} from '../../runs/transcript/index.ts';
import type { FinishedTranscript, Mistake, Script } from '../../runs/transcript/index.ts';
import { withSuggestion } from '../../runs/transcript/suggestion.ts';
import { ledgerCsv } from '../../runs/csv/ledgerCsv.ts';
import { hashNamedIn } from '../../runs/share/storedHash.ts';
import { parseCount, parseRange, UsageError } from './options.ts';
import type { Arguments } from './options.ts';
import { mustBeWritable, save, warn } from './output.ts';
import { runInputOf } from './runInput.ts';
import { checkSavedHash, warnIfOther } from './savedRun.ts';
import { isDefault, versionsOfScript } from './versions.ts';

export async function run({ files, flags, values }: Arguments): Promise<number> {
  const [file = '-'] = files;
  const seed = values.get('seed');
  const seeds = values.get('seeds');
  if (seed !== undefined && seeds !== undefined)
    throw new UsageError('--seed and --seeds cannot be used together');
  const ledger = values.get('ledger') ?? null;
  if (ledger !== null && seeds !== undefined)
    throw new UsageError('--ledger and --seeds cannot be used together');
  if (ledger !== null) mustBeWritable(ledger);
  const { name, text: input, saved } = await runInputOf(file, values.get('encoding'));
  const text = saved ? copyRun({ ...saved, end: saved.at as Instant }) : input;
  const script = parseTranscript(text);
  if (isMistake(script)) return complain(name, describeMistake(withSuggestion(text, script)));
  for (const hint of script.hints)
    complain(name, `line ${hint.line}, column ${hint.column}: ${describeHint(hint)}`);
  const chosen = chooseSeeds({ seed, seeds, named: script.world.seed });
  const hasOwnSeed = seed === undefined && seeds === undefined;
  const endsAtHash = hasOwnSeed && (saved?.timeline.every(({ at }) => at <= saved.at) ?? true);
  if (saved && !endsAtHash) checkSavedHash(name, saved);
  for (let current = chosen.first; current <= chosen.last; current++) {
    const finished = runOnce(script, {
      seed: current,
      rename: !hasOwnSeed,
      json: flags.has('json'),
      ledger,
    });
    if (isMistake(finished)) return complain(name, describeMistake(finished));
    // A saved run may stand at any instant, also while lines wait.
    for (const hint of saved || current > chosen.first ? [] : finished.hints)
      complain(name, `line ${hint.line}: ${describeHint(hint)}`);
    if (endsAtHash) warnIfOther(name, finished.hash, saved ?? { hash: hashNamedIn(script) });
    if (!flags.has('json') && current < chosen.last) process.stdout.write('\n');
  }
  if (!saved && !flags.has('json') && script.lines.every(({ show }) => show === null))
    complain(
      name,
      'no line has show=…, so no results are printed; write show=all behind a line, or use --json',
    );
  return 0;
}

function chooseSeeds({ seed, seeds, named }: { seed?: string; seeds?: string; named: number }) {
  if (seeds !== undefined) return parseRange('seeds', seeds);
  const first = seed === undefined ? named : parseCount('seed', seed);
  return { first, last: first };
}

function complain(name: string, words: string): number {
  process.stderr.write(`hashslot: ${name}: ${words}\n`);
  return 2;
}

function runOnce(
  script: Script,
  { seed, rename, json, ledger }: { seed: number; rename: boolean; json: boolean; ledger: string | null },
): FinishedTranscript | Mistake {
  const held: { simulation: Simulation | null } = { simulation: null };
  const finished = runTranscript(script, {
    create: (world, listener) =>
      (held.simulation = create(world.config, world.seed, { listener: documented(listener) })),
    ...(rename && { seed }),
    ...(json && { onNote: (note) => void process.stdout.write(`${noteToJson(note, seed)}\n`) }),
  });
  if (isMistake(finished)) return finished;
  process.stdout.write(json ? `${lastLine(script, seed, finished, held.simulation)}\n` : finished.text);
  if (ledger !== null && held.simulation) writeLedger(ledger, held.simulation);
  return finished;
}

function lastLine(
  script: Script,
  seed: number,
  { triple, hash }: FinishedTranscript,
  simulation: Simulation | null,
): string {
  // In the lab, the name of a program may choose a version, too.
  const { nodes: started = [], totals } = simulation?.survey() ?? {};
  const versions = versionsAmong([...versionsOfScript(script).map((version) => ({ version })), ...started]);
  return endToJson({
    seed,
    end: triple.end,
    hash,
    ...(!isDefault(versions) && { versions }),
    app: totals?.app,
  });
}

/** Writes the ledger as CSV, and says what it has forgotten. Keys are written byte for byte. */
function writeLedger(file: string, simulation: Simulation): void {
  const question = { kind: 'ledger', count: Infinity, lostOnly: false } as const;
  const { rows, totals } = simulation.read((seen) => answer(question, { ...seen, notes: [] })) as LedgerPage;
  save(file, Buffer.from(ledgerCsv(rows), 'latin1'));
  const missing = totals.acknowledged + totals.failed - rows.length;
  const missingLost = totals.lost - rows.filter(({ lost }) => lost !== null).length;
  if (missing > 0) warn([`${file} leaves out ${missing} older writes; ${missingLost} of them are lost`]);
}
