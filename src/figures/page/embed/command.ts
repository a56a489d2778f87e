// Implements the element's act() and command() inside the iframe: performs a line, and returns the reply or
// throws the reason for a refusal.
import { refusalText } from '../../../engine/actions/refusals.ts';
import type { Action } from '../../../engine/record.ts';
import { formatReply } from '../../../runs/rediscli/index.ts';
import type { Reply } from '../../../runs/rediscli/index.ts';
import { toText } from '../../../runs/transcript/bytes.ts';
import { withMasters } from '../../../runs/transcript/masterOf.ts';
import { isMistake } from '../../../runs/transcript/script.ts';
import { parseActionLine } from '../../../runs/transcript/timed.ts';
import { splitText } from '../../../runs/transcript/words.ts';
import { chooseFieldSender } from '../../../story/commands/sender.ts';
import type { AppliedPress, PressRefusal } from '../../../worker/protocol.ts';
import type { CommandReply, ReplyValue } from '../player/types.ts';
import { controls, frames, useLive, useStore } from '../../../web/store/index.ts';
import type { PressResult } from '../../../web/store/actions/presses.ts';

const pageRefusals: Readonly<Record<Extract<PressRefusal, string>, string>> = {
  partMissing: 'a part of the simulation could not be loaded',
  cancelled: 'the reader has cancelled it',
  noRun: 'the scene was closed',
  stillAdding: 'the previous server is still being added',
};

/** Resolves when a press of the host page has been applied, or throws the reason why it was refused. */
async function applied(press: Promise<PressResult>): Promise<AppliedPress> {
  const result = await press;
  if (result.refusal === null) return result;
  const { refusal } = result;
  if (typeof refusal === 'string') throw new Error(pageRefusals[refusal]); // the reader may be able to help
  controls.dismissProblem(); // the host page gets the error, not the reader
  throw new Error(refusalText(refusal));
}

/** Replaces each reference to a master in an action with the name of that server. Throws if there is none. */
function resolveServerNames(written: Action): Action {
  const { run, nodes } = useStore.getState();
  const action = withMasters(written, () => ({ nodes, deployment: run?.config.deployment ?? 'cluster' }));
  if (typeof action === 'string') throw new Error(action);
  return action;
}

/** Parses one line of a transcript into an action for the current run. Throws if the line is invalid. */
function parseLine(line: string): Action {
  const serverNames = useStore.getState().run?.config.servers.map(({ name }) => name);
  const parsed = parseActionLine(line, serverNames);
  if (isMistake(parsed)) throw new Error(parsed.message);
  return parsed;
}

export async function performLine(line: string): Promise<void> {
  await applied(controls.press([resolveServerNames(parseLine(line))]));
}

const isAwaited = (action: Action): boolean => action.type === 'command' && action.wait !== false;

/**
 * Performs the lines of a <hashslot-link>, and plays. As in a transcript, a line waits for the reply to the
 * command before it. The lines up to each such command are one press, and a refusal ends them all. It is not
 * thrown, because the figure shows it to the reader.
 */
export async function performLinkLines(lines: readonly string[]): Promise<void> {
  const actions = lines.map(parseLine);
  while (actions.length > 0) {
    const pressed = actions.splice(0, actions.findIndex(isAwaited) + 1 || actions.length);
    const pending = controls.press(pressed.map(resolveServerNames), actions);
    controls.play();
    const result = await pending;
    if (result.refusal !== null) return;
    if (pressed.some(isAwaited)) await waitForReply(result.note).catch(() => null);
  }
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
  const { note } = await applied(controls.typeCommand(id, argv));
  const { from, reply } = await waitForReply(note);
  const fullReply = await withDocuments(reply);
  const text = formatReply(fullReply, argv).replace(/\n$/, '');
  return {
    from,
    text: toText(text) ?? text,
    value: toReplyValue(fullReply),
    isError: reply.type === 'error',
  };
}

const hasDocuments = (reply: Reply): boolean =>
  reply.type === 'documents' ||
  reply.type === 'help' ||
  ('items' in reply && (reply.items ?? []).some(hasDocuments));

/** Fills in the texts of COMMAND DOCS and HELP. They are 14 kB, so only a reply that has them waits for that download. */
const withDocuments = async (reply: Reply): Promise<Reply> =>
  hasDocuments(reply) ? (await import('../../../runs/commandDocs/index.ts')).withDocuments(reply) : reply;

/**
 * Resolves with the reply to the command whose note has this number. Rejects if the client gives up,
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
