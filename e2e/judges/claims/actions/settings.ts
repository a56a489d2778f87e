// The claims about a setting and about a change of load: the servers have it, and the figures are right.
import { isAction } from '../../../../src/engine/actions/notes.ts';
import type { Note } from '../../../../src/engine/index.ts';
import { workloadIn } from '../../../../src/engine/client/observe.ts';
import { listenerAt } from '../../../../src/engine/kernel/state.ts';
import { memoryUse } from '../../../../src/engine/server/index.ts';
import type { MemoryUse } from '../../../../src/i18n/texts/story/actionOutcomes.ts';
import type { LoadOutcome } from '../../../../src/story/facts/actions/loadOutcome.ts';
import type { SettingOutcome } from '../../../../src/story/facts/actions/settingOutcome.ts';
import { fork } from '../../runs/screens.ts';
import type { Screen } from '../../runs/screens.ts';
import { indexOf, isAllServed, serverOf } from '../headlines/truth.ts';
import type { Clauses } from '../headlines/truth.ts';
import { serverNames } from '../load/truth.ts';

const SECOND = 1_000_000;
const MEASURED_SECONDS = 3;

function memoryClauses(memory: MemoryUse | null, screen: Screen): Clauses {
  if (!memory) return {};
  const server = serverOf(screen, memory.node);
  return {
    'that is its limit': server.parameters.maxmemory === memory.limit,
    'it uses so much': Math.abs((100 * memoryUse(server).total) / memory.limit - memory.percent) <= 5,
  };
}

/** Whether replica migration is allowed again right after a CLUSTER FAILOVER for which it was turned off. */
function isPutBack(sent: Note | undefined, notes: readonly Note[]): boolean {
  const lines = notes.filter((note) => isAction(note) && note.process === sent?.process);
  const last = lines.slice(-3).map((note) => ('argv' in note ? note.argv.join(' ') : note.type));
  const isAlone = notes.every(
    (note) => !isAction(note) || note.type === 'command' || note.n < (lines.at(-3)?.n ?? 0),
  );
  return isAlone && /migration no,CLUSTER FAILOVER,CONFIG SET \S+migration yes$/.test(last.join());
}

export function settingClauses(outcome: SettingOutcome, screen: Screen): Clauses {
  const { pairs, nodes, total, areSentinels, refusal, memory } = outcome;
  const { notes, simulation } = screen.run;
  const sent = notes.findLast(
    (note) => 'argv' in note && /^(?:config|sentinel),set,/i.test(note.argv.join()),
  );
  const words = sent && 'argv' in sent ? sent.argv.join(' ').toLowerCase() : '';
  const hasNumber = (node: string, [parameter, value]: SettingOutcome['pairs'][number]): boolean => {
    const actual = new Map(Object.entries(serverOf(screen, node).parameters)).get(parameter);
    return typeof actual !== 'number' || !/^\d+$/.test(value) || actual === Number(value);
  };
  const isLaterRewrite = (note: (typeof notes)[number]): boolean =>
    'argv' in note && note.n > (sent?.n ?? 0) && /^config,rewrite$/i.test(note.argv.join());
  const sentinels = simulation.state.processes.filter(({ kind }) => kind === 'sentinel');
  const hasRefused = (node: string): boolean =>
    notes.some((note) => note.type === 'reply' && note.from === node && note.reply.type === 'error');
  return {
    'that was sent last': words.endsWith(pairs.flat().join(' ').toLowerCase()),
    'they have it': areSentinels || nodes.every((node) => pairs.every((pair) => hasNumber(node, pair))),
    'the world has so many': total === (areSentinels ? sentinels : serverNames(screen)).length,
    'no switch of masters has used it meanwhile': !isPutBack(sent, notes),
    'it is not saved': !outcome.isUnsaved || !notes.some(isLaterRewrite),
    'they have refused it': refusal?.nodes.every(hasRefused) ?? true,
    ...memoryClauses(memory, screen),
  };
}

export function loadClauses(outcome: LoadOutcome, screen: Screen): Clauses {
  const client = workloadIn(screen.run.simulation.state);
  const workload = client?.workload;
  const capacityOf = (node: string): number =>
    Math.round(SECOND / serverOf(screen, node).serviceTime.command);
  function isInEffect(): boolean {
    switch (outcome.change) {
      case 'more':
      case 'less':
        return workload?.rate === outcome.amount;
      case 'keys':
        return workload?.keys === outcome.amount;
      case 'valueSize':
        return workload?.valueSize === outcome.amount;
      case 'hot':
        return workload?.distribution === 'hot';
      case 'even':
        return workload?.distribution === 'uniform';
      case 'readFrom':
        return client?.readFrom === outcome.source;
      case 'speed':
        return (outcome.node ? [outcome.node] : serverNames(screen)).every(
          (node) => capacityOf(node) === outcome.amount,
        );
    }
  }
  return {
    'the change is in effect': isInEffect(),
    'it can answer so many': !outcome.demand || capacityOf(outcome.demand.node) === outcome.demand.capacity,
    ...memoryClauses(outcome.memory, screen),
  };
}

/** Counts the requests that the master answers in the next seconds, if nothing keeps it from answering. */
export function demandClauses({ demand }: LoadOutcome, screen: Screen): Clauses {
  const { nodes, cuts, sentinels } = screen.look;
  const isSteady =
    isAllServed(screen) &&
    cuts.length === 0 &&
    sentinels.every(({ failover }) => failover === null) &&
    nodes.every(
      ({ process, role, linkUp, relations }) =>
        process === 'up' &&
        (role === 'master' || linkUp) &&
        relations.slowTo.length === 0 &&
        !relations.operated,
    );
  if (!demand || !isSteady || demand.requests > 0.7 * demand.capacity) return {};
  const { simulation, waitFor } = fork(screen);
  const answered = (): number =>
    (workloadIn(simulation.state)?.nodes ?? [])
      .filter((link) => listenerAt(simulation.state, link) === indexOf(screen, demand.node))
      .reduce((sum, link) => sum + link.answered, 0);
  // Clients take a moment to find the replicas.
  waitFor(() => false, 1.5 * SECOND);
  const before = answered();
  const trouble = waitFor(
    ({ type }) => ['clientError', 'gaveUp', 'promoted'].includes(type),
    MEASURED_SECONDS * SECOND,
  );
  const expected = demand.requests * MEASURED_SECONDS;
  const tolerance = 0.2 * expected + 4 * Math.sqrt(expected);
  return {
    'it gets about so many': trouble !== null || Math.abs(answered() - before - expected) <= tolerance,
  };
}
