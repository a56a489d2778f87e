// Keeps the screens of a run's terminals up to date, and provides command help. New lines are fetched
// whenever the run advances, and all lines after a jump back in time.
// Boundary: it fetches notes; src/runs/rediscli turns them into lines.
import { useEffect, useRef, useState } from 'react';
import { DEFAULT_VERSION, perVersion } from '../../../engine/versions/index.ts';
import type { Version } from '../../../engine/versions/index.ts';
import { helpLines, readCommandHelp } from '../../../runs/commandDocs/commandHelp.ts';
import type { CommandHelp } from '../../../runs/commandDocs/commandHelp.ts';
import { withDocuments } from '../../../runs/commandDocs/index.ts';
import { showNotes } from '../../../runs/rediscli/index.ts';
import type { Screen, Screens, Texts } from '../../../runs/rediscli/index.ts';
import { controls } from '../../store/index.ts';
import type { LatestFrame, RunStores } from '../../store/index.ts';
import { useRunState } from '../../ui/run/runStores.tsx';
import { versionInPrompt } from './windows.ts';

const serverHelp = perVersion((version) => readCommandHelp('server', version));
const sentinelHelp = perVersion((version) => readCommandHelp('sentinel', version));
const SENTINEL_PROMPT = /:26\d{3}[^:]*> $/;

/** Returns the command help for the kind of process in the prompt: a server or a sentinel. */
const helpForPrompt = (prompt: string | null, version: Version = DEFAULT_VERSION): CommandHelp =>
  (prompt !== null && SENTINEL_PROMPT.test(prompt) ? sentinelHelp : serverHelp)(version);

/** Returns the command help for the process in the prompt, for that process's version. */
export function useCommandHelp(prompt: string | null): CommandHelp {
  const version = useRunState(({ nodes, run }) => versionInPrompt(prompt, nodes) ?? run?.config.version);
  return helpForPrompt(prompt, version);
}

const commandNames = new Set(
  [serverHelp, sentinelHelp].flatMap((helpOf) =>
    helpOf(DEFAULT_VERSION).entries.map(({ words }) => words[0]),
  ),
);

/** Whether a line begins with a Redis command. Lowercase `echo` counts as the shell's. */
export function startsWithRedisCommand(line: string): boolean {
  const [first = ''] = line.trim().split(/\s/);
  return first !== 'echo' && commandNames.has(first.toUpperCase());
}

const texts: Texts = {
  help: (topic, prompt, client) => helpLines(helpForPrompt(prompt, client), topic),
  documented: withDocuments,
};

export interface TerminalScreens {
  readonly screens: readonly Screen[];
  /** How many times the screens have been rebuilt from the start. */
  readonly generation: number;
}

const noScreens: TerminalScreens = { screens: [], generation: 0 };

/**
 * Returns the screens of the run's terminals at the current instant. It sends one query at a time, and
 * another if the run has changed meanwhile.
 */
export function useTerminalScreens(stores: RunStores): TerminalScreens {
  const [result, setResult] = useState(noScreens);
  const generation = useRef(0); // keeps counting when the compared run is shown
  useEffect(() => {
    let screens: Screens = new Map();
    let after = 0;
    let isMounted = true;
    let isQuerying = false;
    let needsQuery = true;
    let lastFrameKey = '';
    const fetchNotes = async (): Promise<void> => {
      isQuerying = true;
      needsQuery = false;
      const answer = await controls.query(stores, { kind: 'screen', after });
      isQuerying = false;
      if (!isMounted) return;
      // After a jump in time, a partial answer from before the jump is stale.
      if (answer && !(after === 0 && !answer.whole)) {
        if (answer.whole) {
          screens = new Map();
          generation.current += 1;
        }
        after = answer.last;
        showNotes(screens, answer.notes, texts);
        if (answer.whole || answer.notes.length > 0)
          setResult({ screens: [...screens.values()], generation: generation.current });
      }
      if (needsQuery) void fetchNotes();
    };
    const onFrame = ({ run, at, reset }: LatestFrame): void => {
      if (reset) after = 0;
      const frameKey = `${run} ${at} ${stores.state.getState().strip.actions.length}`;
      if (frameKey === lastFrameKey && !reset) return;
      lastFrameKey = frameKey;
      needsQuery = true;
      if (!isQuerying) void fetchNotes();
    };
    const unsubscribe = stores.frames.subscribe(onFrame);
    return () => {
      isMounted = false;
      unsubscribe();
    };
  }, [stores]);
  return result;
}
