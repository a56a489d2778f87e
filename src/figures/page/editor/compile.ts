// Parses and runs the editor's text, within the limits of a figure's transcript.
// Boundary: the caller decides where the engine runs.
import { parseFigureScript } from '../../../runs/transcript/figureScript.ts';
import type { Query } from '../../../runs/urls/query.ts';
import { limits } from '../../../runs/share/refusal.ts';
import { RULES } from '../../../runs/share/rules.ts';
import { readView } from '../../../runs/share/sharedView.ts';
import { isMistake, marksOf, parseTranscript } from '../../../runs/transcript/index.ts';
import type { LineHint, Mistake, Script } from '../../../runs/transcript/index.ts';
import { toBytes } from '../../../runs/transcript/bytes.ts';
import { withSuggestion } from '../../../runs/transcript/suggestion.ts';
import type { TranscriptResult } from '../../../worker/protocol.ts';
import type { EngineConnection } from '../../../worker/page/engineConnection.ts';
import type { FigureInput } from '../maker/options.ts';

/** A transcript that has been parsed and run without a mistake. */
export interface CompiledTranscript extends FigureInput {
  readonly transcript: string;
  readonly script: Script;
  /** The instant at which each line of the script had finished, in µs. */
  readonly instants: readonly number[];
  readonly hints: readonly LineHint[];
}

export const runScript = (engine: EngineConnection, script: Script): Promise<TranscriptResult> =>
  new Promise((resolve, reject) => {
    engine.listen((message) => {
      if (message.type === 'scripted') resolve(message.done);
      if (message.type === 'panic') reject(new Error(message.error));
    });
    engine.send({ type: 'script', run: 0, script });
  });

/** Parses a transcript and runs it with `execute`. Returns the result, or the first mistake. */
export async function compileTranscript(
  transcript: string,
  query: Partial<Query>,
  execute: (script: Script) => Promise<TranscriptResult>,
): Promise<CompiledTranscript | Mistake> {
  if (toBytes(transcript).length > limits.bytes)
    return { line: 1, column: 1, message: `a figure's transcript has at most ${limits.bytes / 1024} kB` };
  const script = parseFigureScript(transcript, query);
  if (isMistake(script))
    return isMistake(parseTranscript(transcript)) ? withSuggestion(transcript, script) : script;
  const result = await execute(script);
  if ('mistake' in result) return result.mistake;
  const { triple, hash, instants } = result;
  const { end: at, ...world } = triple;
  const run = { ...world, at, hash, rules: RULES, view: readView(null), marks: marksOf(script, instants) };
  return { run, transcript, script, instants, hints: [...script.hints, ...result.hints] };
}

/**
 * Returns the instant just after a line, in µs. `number` counts from 1. An `at` line gives the time that it
 * names.
 */
export function instantOfLine({ script, instants, run }: CompiledTranscript, number: number): number {
  const index = script.lines.findLastIndex((line) => line.number <= number);
  const statement = script.lines[index]?.statement;
  return statement?.type === 'actAt' ? Math.min(statement.at, run.at) : (instants[index] ?? 0);
}

export const lineOfMark = ({ script }: CompiledTranscript, name: string | undefined): number | undefined =>
  script.lines.find(({ mark }) => mark !== undefined && mark.name === name)?.number;
