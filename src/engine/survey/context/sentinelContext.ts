// What was true when a sentinel made a note. Boundary: reads only, and comes with the optional part `sentinel`.
import { addressText, listenerAt } from '../../kernel/state.ts';
import type { RunState } from '../../kernel/state.ts';
import { toMs } from '../../kernel/time.ts';
import type { Note, NoteContext, ReplicaChoice, UnfitReplica } from '../../record.ts';
import { promotedOf } from '../../sentinel/currentMaster.ts';
import type { SentinelProcess } from '../../sentinel/index.ts';
import { linkOf } from '../../sentinel/linkState.ts';
import { unfitness } from '../../sentinel/select.ts';
import { instancesOf } from '../../sentinel/state.ts';
import type { AnyInstance, Master, Replica } from '../../sentinel/state.ts';
import { whySilent } from '../failover/silence.ts';
import { census } from './census.ts';
import { stateOf } from './reader.ts';
import type { Reader, Readers } from './reader.ts';

const nameAt = (run: RunState, { address }: AnyInstance): string =>
  run.processes[listenerAt(run, address)]?.name ?? addressText(address);

/** The sentinel's state and clock, and the group whose master the note is about. */
function watcher(run: RunState, { process, about, at }: Note & { readonly about: string }) {
  const { sentinel, server } = stateOf(run, process) as SentinelProcess;
  const master = [...sentinel.masters.values()].find((each) => nameAt(run, each) === about);
  return { sentinel, master, now: server.startTimeMs + toMs(at) };
}

function quorums({ processes }: RunState, master: Master | undefined): NoteContext {
  const differs = ({ sentinel }: SentinelProcess): boolean =>
    (sentinel.masters.get(master?.name ?? '')?.quorum ?? master?.quorum) !== master?.quorum;
  return processes.some(({ kind, state }) => kind === 'sentinel' && differs(state as SentinelProcess))
    ? { quorumsDiffer: true }
    : {};
}

function otherVerdicts(run: RunState, about: string): NoteContext {
  const agrees = ({ sentinel }: SentinelProcess): boolean =>
    [...sentinel.masters.values()].some((each) => each.sdown && nameAt(run, each) === about);
  return run.processes.some(
    ({ kind, status, state }) => kind === 'sentinel' && status === 'up' && agrees(state as SentinelProcess),
  )
    ? { othersAgree: true }
    : {};
}

const subjectivelyDown: Reader<'+sdown'> = (run, note) => {
  const { sentinel, master, now } = watcher(run, note);
  const instance = [...sentinel.masters.values()]
    .flatMap(instancesOf)
    .find((each) => !each.sdown && nameAt(run, each) === note.about);
  if (!instance) return {};
  // In the lab no server moves, so none has been started there.
  if (listenerAt(run, instance.address) < 0) return { symptom: run.machine ? 'silence' : 'oldAddress' };
  const { pongAt } = linkOf(sentinel, instance);
  const answers = now - pongAt <= instance.downAfter;
  const isReplica = master?.roleReported === 'slave';
  return {
    ...(answers
      ? { symptom: isReplica ? 'isReplica' : 'error' }
      : whySilent(run, note.process, listenerAt(run, instance.address))),
    ...(instance.role !== 'master' && instance.role !== 'sentinel' && { isListedAsReplica: true }),
    ...(master && { quorum: master.quorum, ...quorums(run, master), ...otherVerdicts(run, note.about) }),
  };
};

/**
 * Reads whether SDOWN has ended although the instance is still silent, as when down-after-milliseconds is
 * raised.
 */
const noLongerDown: Reader<'-sdown'> = (run, note) => {
  const { sentinel } = watcher(run, note);
  const instance = [...sentinel.masters.values()]
    .flatMap(instancesOf)
    .find(({ sdownNote }) => note.causes.includes(sdownNote));
  return instance && linkOf(sentinel, instance).pongAt < instance.sdownSince ? { symptom: 'silence' } : {};
};

const unfitReplicas: Reader<'-failover-abort-no-good-slave'> = (run, note) => {
  const { sentinel, master, now } = watcher(run, note);
  if (!master) return {};
  const unfit = [...master.replicas.values()].map((replica): UnfitReplica => {
    const why = unfitness(sentinel, master, replica, now);
    return { node: nameAt(run, replica), why: why === 'priority' || why === 'linkDown' ? why : 'silent' };
  });
  return { unfit };
};

/** Q8. Returns the rule that set the chosen replica apart from its closest rivals, as the sentinel knew them. */
const sentinelChoice: Reader<'+selected-slave'> = (run, note) => {
  const { sentinel, now } = watcher(run, note);
  const isChosen = (replica: Replica): boolean => nameAt(run, replica) === note.about;
  const master = [...sentinel.masters.values()].find(({ replicas }) => [...replicas.values()].some(isChosen));
  const replicas = [...(master?.replicas.values() ?? [])];
  const chosen = replicas.find(isChosen);
  if (!master || !chosen) return {};
  const others = replicas.filter((replica) => replica !== chosen);
  const fit = others.filter((replica) => unfitness(sentinel, master, replica, now) === null);
  const samePriority = fit.filter(({ priority }) => priority === chosen.priority);
  const closestFirst: readonly (readonly [ReplicaChoice['why'], readonly Replica[]])[] = [
    ['runId', samePriority.filter(({ offset }) => offset === chosen.offset)],
    ['offset', samePriority],
    ['priority', fit],
    ['priorityZero', others.filter((replica) => unfitness(sentinel, master, replica, now) === 'priority')],
  ];
  const [why, rivals = []] = closestFirst.find(([, level]) => level.length > 0) ?? [];
  return why ? { choice: { why, rivals: rivals.map((replica) => nameAt(run, replica)) } } : {};
};

export const sentinelReaders: Readers = {
  '+sdown': subjectivelyDown,
  '+odown': (run, note) => quorums(run, watcher(run, note).master),
  '-sdown': noLongerDown,
  '+try-failover': (run, note) => {
    const { master } = watcher(run, note);
    return { isManual: master?.coordinated === false && !note.causes.includes(master.odownNote) };
  },
  '+elected-leader': (run, note) => ({ isManual: watcher(run, note).master?.forced === true }),
  '+failover-state-reconf-slaves'(run, note) {
    const { master } = watcher(run, note);
    const promoted = master && promotedOf(master);
    return promoted ? { ...census(run), master: nameAt(run, promoted) } : {};
  },
  '+selected-slave': sentinelChoice,
  '-failover-abort-no-good-slave': unfitReplicas,
  '+switch-master': census,
};
