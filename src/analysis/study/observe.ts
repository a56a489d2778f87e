// What one run comes to: how long some slot was not served, which writes are lost, when all agreed again, who took over.
// Boundary: looks at a run while somebody else carries it out, and changes nothing in it.
import { service } from '../../engine';
import type { Simulation } from '../../engine';
import { answer } from '../../engine';
import type { Instant, Note } from '../../engine/record';
import { promotionIn } from './trial';
import type { Outcome } from './trial';

export interface Result extends Outcome {
  /** µs from the first loss until all that run agreed again on who serves what. Null if they did not. */
  readonly agreement: number | null;
}

export interface Observer {
  hear(note: Note): void;
  /** To be called after each event and each action, when the states are complete. */
  look(): void;
  /** All agree, and have done so for that long, µs. */
  settledFor(): number;
  result(): Result;
}

const losses: ReadonlySet<string> = new Set(['killed', 'unplugged', 'frozen', 'cut', 'exited']);

/** Notes after which some process may think differently of who serves what. */
const turns: ReadonlySet<string> = new Set([
  ...losses,
  'thawed',
  'restarted',
  'healed',
  'clusterUp',
  'clusterDown',
  'promoted',
  'demoted',
  'replicates',
  'becameMaster',
  'becameReplica',
  'slotsUpdated',
  'slotsAssigned',
  'slotsReleased',
  'slotsFound',
  'forgotten',
  'nodeReset',
  'met',
  '+switch-master',
  '+monitor',
  '-monitor',
  '+reset-master',
]);

export function observe(simulation: Simulation): Observer {
  const elected: string[] = [];
  const promotion = promotionIn(simulation.config);
  /** Nodes that hold the cluster to be down: while there is one, nobody needs to compare tables. */
  const down = new Set<string>();
  let turned = true;
  let lostAt: number | null = null;
  let partedAt: number | null = null;
  let agreedAt: number | null = null;
  const look = (): void => {
    if (!turned) return;
    turned = false;
    const isAgreed = down.size === 0 && agree(simulation);
    if (isAgreed) agreedAt ??= simulation.now;
    else {
      agreedAt = null;
      partedAt ??= simulation.now;
    }
  };
  return {
    hear({ type, process, at }) {
      if (!turns.has(type)) return;
      turned = true;
      if (type === promotion) elected.push(process);
      if (losses.has(type)) lostAt ??= at;
      if (type === 'clusterDown') down.add(process);
      else if (type === 'clusterUp' || losses.has(type)) down.delete(process);
    },
    look,
    settledFor: () => (agreedAt === null ? -1 : simulation.now - agreedAt),
    result() {
      look();
      const { missing, since } = simulation.read(service);
      const writesLost = simulation.ledger().acknowledged === 0 ? 0 : lostIn(simulation);
      const from = lostAt ?? partedAt ?? 0;
      return {
        seed: simulation.seed,
        outage: since === null ? missing : null,
        writesLost,
        agreement: agreedAt === null ? null : Math.max(0, agreedAt - from),
        elected,
      };
    },
  };
}

/** A survey takes its time, and without writes there is nothing to look for. */
function lostIn(simulation: Simulation): number {
  const { writesLost, writesAtRisk } = simulation.survey().totals;
  return writesLost + writesAtRisk;
}

/** Every slot is served, and all processes that run have the same idea of by whom. */
function agree(simulation: Simulation): boolean {
  if (simulation.read(service).since !== null) return false;
  const { deployment } = simulation.config;
  if (deployment === 'cluster') {
    const seen = simulation.read((run) => answer({ kind: 'disputes' }, { ...run, notes: [] }));
    return (
      seen?.kind === 'disputes' &&
      seen.disputes.every(({ topic }) => topic !== 'slots' && topic !== 'clusterState')
    );
  }
  if (deployment !== 'sentinel') return true;
  const { nodes, sentinels } = simulation.survey();
  const [master, ...others] = nodes.filter(({ process, role }) => process === 'up' && role === 'master');
  const isFollowed = sentinels.every(({ process, follows }) => process !== 'up' || follows === master?.name);
  return master !== undefined && others.length === 0 && isFollowed;
}

/**
 * The same run, looked at after each event. `isOver` is given the number of actions so far, and says when the rest would change
 * nothing: time then stands still.
 */
export function observed(
  simulation: Simulation,
  observer: Observer,
  isOver: (acted: number) => boolean,
): Simulation {
  let acted = 0;
  const step = (until?: Instant): boolean => {
    const isDone = simulation.step(until);
    observer.look();
    return isDone;
  };
  return {
    ...simulation,
    // A copy of these would stay as it is now.
    get now() {
      return simulation.now;
    },
    get processes() {
      return simulation.processes;
    },
    get state() {
      return simulation.state;
    },
    act(action) {
      const refusal = simulation.act(action);
      acted++;
      observer.look();
      return refusal;
    },
    step,
    runUntil(until) {
      while (!isOver(acted) && step(until));
      if (!isOver(acted)) simulation.runUntil(until);
    },
  };
}
