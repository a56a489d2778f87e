// Implements the element's act() and command() inside the iframe: performs a line, and returns the reply or
// throws the reason for a refusal.
import { refusalText } from '../../engine/actions/refusals';
import type { Action } from '../../engine/record';
import { formatReply } from '../../runs/rediscli';
import type { Reply } from '../../runs/rediscli';
import { toText } from '../../runs/transcript/bytes';
import { withMasters } from '../../runs/transcript/masterOf';
import { isMistake } from '../../runs/transcript/script';
import { parseActionLine } from '../../runs/transcript/timed';
import { splitText } from '../../runs/transcript/words';
import { chooseFieldSender } from '../../story/key/sender';
import type { CommandReply, ReplyValue } from '../player/types';
import { controls, frames, front, useLive, useStore } from '../store';

/**
 * Calls `send` and waits until the engine has handled it. Returns the latest commands and replies, or throws
 * the reason if the engine refused the action.
 */
async function sendToEngine(send: () => void) {
  const { problem: before } = useStore.getState();
  send();
  const history = await controls.query(front, { kind: 'said', count: 2 }); // the engine answers in order
  const { problem } = useStore.getState();
  if (problem === before || problem?.kind !== 'action') return history?.lines ?? [];
  controls.dismissProblem(); // the host page gets the error, not the reader
  throw new Error(refusalText(problem.error));
}

/** Replaces each reference to a master in an action with the name of that server. Throws if there is none. */
function resolveServerNames(written: Action): Action {
  const { run, nodes } = useStore.getState();
  const action = withMasters(written, () => ({ nodes, deployment: run?.config.deployment ?? 'cluster' }));
  if (typeof action === 'string') throw new Error(action);
  return action;
}

/** Parses one line of a transcript into an action for the current run. Throws if the line is invalid. */
export function parseFigureAction(line: string): Action {
  const serverNames = useStore.getState().run?.config.servers.map(({ name }) => name);
  const parsed = parseActionLine(line, serverNames);
  if (isMistake(parsed)) throw new Error(parsed.message);
  return resolveServerNames(parsed);
}

export async function performLine(line: string): Promise<void> {
  const action = parseFigureAction(line);
  await sendToEngine(() => controls.perform(action));
}

/**
 * Performs the action of a <hashslot-link>. If it is a command, this waits for the reply, as a transcript
 * does. A refusal is not thrown, because the figure shows it to the reader.
 */
export async function performLinkAction(action: Action): Promise<void> {
  const { problem } = useStore.getState();
  controls.perform(action);
  const history = await controls.query(front, { kind: 'said', count: 2 });
  const sent = history?.lines.findLast(({ type }) => type === 'sent');
  const isAwaited = action.type === 'command' && action.wait !== false;
  if (sent && isAwaited && useStore.getState().problem === problem)
    await waitForReply(sent.n).catch(() => null);
}

/**
 * Sends a command, written as in redis-cli, and resolves with its reply. `to` names a server or a client. If
 * it is empty, the client of the key field sends the command.
 */
export async function sendCommand(line: string, to: string): Promise<CommandReply> {
  const argv = splitText(line.trim());
  if (!argv) throw new Error('the quotes do not match');
  if (argv.length === 0) throw new Error('expected a command such as GET foo');
  const recipient = to || chooseFieldSender(useStore.getState(), useLive.getState().clients);
  const { id } = resolveServerNames({ type: 'command', id: recipient, argv }) as Extract<
    Action,
    { type: 'command' }
  >;
  const lines = await sendToEngine(() => controls.typeCommand(id, argv));
  const sent = lines.findLast(({ type }) => type === 'sent');
  if (!sent) throw new Error('the scene was closed');
  const { from, reply } = await waitForReply(sent.n);
  // The texts of COMMAND DOCS and HELP are lazy loaded: they are 14 kB, and no figure needs them at its
  // start.
  const fullReply = (await import('../../runs/commandDocs')).withDocuments(reply);
  const text = formatReply(fullReply, argv).replace(/\n$/, '');
  return {
    from,
    text: toText(text) ?? text,
    value: toReplyValue(fullReply),
    isError: reply.type === 'error',
  };
}

/**
 * Resolves with the reply to the command whose `sent` note has this number. Rejects if the client gives up,
 * or if the run is replaced or rewound.
 */
function waitForReply(command: number): Promise<{ readonly from: string; readonly reply: Reply }> {
  const { opened } = useStore.getState();
  return new Promise((resolve, reject) => {
    let isFirst = true; // the first frame is from before the command
    const stop = frames.subscribe(({ reset }) => {
      const state = useStore.getState();
      const endNote = state.notes.findLast(
        ({ type, causes }) => (type === 'reply' || type === 'gaveUp') && causes.some((n) => n === command),
      );
      const isGone =
        state.opened !== opened || (reset && !isFirst && !state.notes.some(({ n }) => n === command));
      isFirst = false;
      if (!endNote && !isGone) return;
      queueMicrotask(() => stop());
      if (isGone) reject(new Error('the run has left this command behind'));
      else if (endNote?.type === 'reply') resolve(endNote);
      else if (endNote?.type === 'gaveUp') reject(new Error(`no reply: ${endNote.why}`));
    });
  });
}

/** Decodes a byte string as UTF-8. If it is not valid UTF-8, each byte stays one character. */
const decodeBytes = (bytes: string): string => toText(bytes) ?? bytes;

function toReplyValue(reply: Reply): ReplyValue {
  switch (reply.type) {
    case 'simple':
    case 'error':
    case 'verbatim':
    case 'double':
    case 'bigNumber':
      return decodeBytes(reply.text);
    case 'integer':
      return reply.digits ?? reply.value;
    case 'bulk':
      return reply.value === null ? null : decodeBytes(reply.value);
    case 'boolean':
      return reply.value;
    case 'array':
    case 'set':
    case 'push':
      return reply.items?.map(toReplyValue) ?? null;
    case 'map':
      return reply.pairs.flat().map(toReplyValue);
    case 'null':
    case 'documents':
    case 'help':
      return null;
  }
}
