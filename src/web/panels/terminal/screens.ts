// Keeps the screens of a run's terminals up to date, and provides command help. New lines are fetched
// whenever the run advances, and all lines after a jump back in time.
// Boundary: it fetches notes; src/runs/rediscli turns them into lines.
import { useEffect, useRef, useState } from 'react';
import { DEFAULT_VERSION, perVersion } from '../../../engine/versions';
import type { Version } from '../../../engine/versions';
import { helpLines, readCommandHelp } from '../../../runs/commandDocs/commandHelp';
import type { CommandHelp } from '../../../runs/commandDocs/commandHelp';
import { withDocuments } from '../../../runs/commandDocs';
import { showNotes } from '../../../runs/rediscli';
import type { Screen, Screens, Texts } from '../../../runs/rediscli';
import { controls } from '../../store';
import type { Latest, RunStores } from '../../store';
import { useRunState } from '../../ui/runStores';
import { versionAt } from './windows';

const ofServers = perVersion((version) => readCommandHelp('server', version));
const ofSentinels = perVersion((version) => readCommandHelp('sentinel', version));
const SENTINEL_PROMPT = /:26\d{3}[^:]*> $/;

/** Returns the command help for the kind of process in the prompt: a server or a sentinel. */
const helpAt = (prompt: string | null, version: Version = DEFAULT_VERSION): CommandHelp =>
  (prompt !== null && SENTINEL_PROMPT.test(prompt) ? ofSentinels : ofServers)(version);

/** Returns the command help for the process in the prompt, for that process's version. */
export function useHelp(prompt: string | null): CommandHelp {
  const version = useRunState(({ nodes, run }) => versionAt(prompt, nodes) ?? run?.config.version);
  return helpAt(prompt, version);
}

const commands = new Set(
  [ofServers, ofSentinels].flatMap((helpOf) => helpOf(DEFAULT_VERSION).entries.map(({ words }) => words[0])),
);

/** Whether a line begins with a Redis command. Lowercase `echo` counts as the shell's. */
export function isCommand(line: string): boolean {
  const [first = ''] = line.trim().split(/\s/);
  return first !== 'echo' && commands.has(first.toUpperCase());
}

const texts: Texts = {
  help: (topic, prompt, client) => helpLines(helpAt(prompt, client), topic),
  documented: withDocuments,
};

export interface Seen {
  readonly screens: readonly Screen[];
  /** How many times the screens have been rebuilt from the start. */
  readonly generation: number;
}

const nothing: Seen = { screens: [], generation: 0 };

/**
 * Returns the screens of the run's terminals at the current instant. It sends one query at a time, and
 * another if the run has changed meanwhile.
 */
export function useScreens(stores: RunStores): Seen {
  const [result, setResult] = useState(nothing);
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
      const answer = await controls.look(stores, { kind: 'screen', after });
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
    const onFrame = ({ run, at, reset }: Latest): void => {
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
