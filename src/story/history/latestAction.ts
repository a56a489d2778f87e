// Finds the user's latest action among the notes of a run. Pure.
import { isAction } from '../../engine/actions/notes.ts';
import { ALL_SERVERS } from '../../engine/names.ts';
import { OPERATOR } from '../../i18n/formatting/wire.ts';
import { presetNamed } from '../../runs/scenarios/presets.ts';
import { actorOf, scriptedInstants } from './scripted.ts';
import { historyOf } from './history.ts';
import type { RunFacts } from '../state/facts.ts';
import type { Note } from '../state/run.ts';

/**
 * The kind of an action, which is the type of its note with these exceptions. A command to all servers, such
 * as a setting, is a `broadcast`, and a run of redis-cli --cluster is a `job`. A terminal's line is a
 * `command` once a server has answered it, and otherwise `typed`.
 */
export type ActionKind = Note['type'] | 'broadcast' | 'job';

export interface UserAction {
  readonly kind: ActionKind;
  readonly note: Note;
  /** Set for a command from a scenario's script. Its outcome only describes how it was routed. */
  readonly isScripted: boolean;
}

function kindOf({ type, process }: Note): ActionKind {
  if (type !== 'command') return type;
  return process === OPERATOR ? 'job' : process === ALL_SERVERS ? 'broadcast' : 'command';
}

/**
 * Returns the user's latest action, or null if there is none, or one of chaos or of the scenario has followed it.
 * A run of redis-cli --cluster becomes the latest action again when it succeeds. A scripted command on a key in
 * a cluster counts as the user's once the scenario has opened, since the user is meant to watch it.
 */
export function findLatestAction({ notes, run }: Pick<RunFacts, 'notes' | 'run'>): UserAction | null {
  const note = latestActionAmong(notes, (each) => isAction(each) || isJobEnd(each));
  if (!note) return null;
  const actor = actorOf(note, scriptedInstants(run));
  const opensAt = (run.preset === null ? null : presetNamed(run.preset)?.from) ?? Infinity;
  const isScripted = actor === 'world' && note.context?.slot !== undefined && note.at >= opensAt;
  return actor === 'you' || isScripted ? { kind: kindOf(note), note, isScripted } : null;
}

/**
 * Returns the action behind the latest note that `counts`. For the end of a run of redis-cli --cluster, that is
 * the command that started the run. For the settings that the page repeats for a server that starts, it is the
 * note of that start.
 */
export function latestActionAmong(given: readonly Note[], counts: (note: Note) => boolean): Note | undefined {
  const { notes, actions } = historyOf(given);
  const note = notes.findLast((each) => each.type !== 'hungUp' && counts(each));
  if (note && isJobEnd(note)) return actions.findLast((each) => kindOf(each) === 'job');
  if (!note || kindOf(note) !== 'broadcast') return note;
  return (
    actions.findLast(({ type, at }) => (type === 'added' || type === 'restarted') && at === note.at) ?? note
  );
}

const isJobEnd = (note: Note): boolean =>
  note.type === 'operatorDone' && note.process === OPERATOR && note.ok;
