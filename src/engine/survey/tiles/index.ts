// The ledger as tiles: for each server its latest writes, the same write in the same column. Source: SPEC W16.
// Boundary: reads only, on request. It keeps no account of its own.
import { rowAt, rowCount } from '../../checkers/rows';
import type { ClientState } from '../../client/state';
import type { RunState } from '../../kernel/state';
import { eachAtRiskOf, ledgerOf } from '../observers';
import type { ServerView, TilesView, TilesWanted } from '../view';
import { columnsOf, scaleFor } from './columns';
import type { Scale } from './columns';
import { holdersOf } from './holders';
import { sequencesIn } from './places';
import type { Unpacked } from './places';
import { shardOf } from './shard';
import type { Troubles } from './shard';
import { stripOf } from './strip';

/** `views` are those of a survey of the same instant. With `isPlaying`, the scale may depend on the last readings. */
export type TileReader = (
  run: RunState,
  views: readonly ServerView[],
  wanted: TilesWanted,
  isPlaying: boolean,
) => TilesView;

/** An eye can follow so many new tiles in a second. */
const TILES_PER_SECOND = 3;
/** A coarse scale stays for so long after it was needed, µs. Otherwise a lag that varies would make the strips flicker. */
const KEEP_SCALE_US = 6_000_000;
/** The rate of real programs is measured over so many writes. */
const SAMPLE = 100;

/** Writes a second: what the workload is set to, or what real programs have sent lately. */
function rateOf(run: RunState): number {
  const { rows } = ledgerOf(run);
  const sampled = rowAt(rows, Math.max(0, rowCount(rows) - SAMPLE));
  const measured = sampled?.sender
    ? (Math.min(SAMPLE, rowCount(rows)) * 1e6) / Math.max(2e6, run.now - sampled.at)
    : 0;
  return run.processes.reduce((sum, { kind, status, state }) => {
    const workload = kind === 'workload' && status === 'up' ? (state as ClientState).workload : null;
    return sum + (workload ? workload.rate * (1 - workload.reads) : 0);
  }, measured);
}

function troublesIn(run: RunState): Troubles {
  const [atRisk, atRiskOn] = [new Map<number, string>(), new Map<string, number>()];
  eachAtRiskOf(run, ({ number }, name, count) => {
    if (!atRisk.has(number)) atRisk.set(number, name);
    atRiskOn.set(name, (atRiskOn.get(name) ?? 0) + count);
  });
  return { atRisk, atRiskOn };
}

export function createTileReader(): TileReader {
  const unpacked: Unpacked = new WeakMap();
  let kept: (Scale & { readonly at: number }) | null = null;
  return (run, views, wanted, isPlaying) => {
    const { now } = run;
    const ledger = ledgerOf(run);
    const isCluster = run.processes.some(({ kind }) => kind === 'node');
    const groupOf = ({ shard }: ServerView): number => (isCluster ? shard : 0);
    const groups = new Set(views.filter(({ name }) => wanted.servers.includes(name)).map(groupOf));
    const [troubles, sequences] = [troublesIn(run), sequencesIn(ledger.rows, unpacked)];
    const shards = [...groups].map((group) => {
      const members = views.filter((view) => groupOf(view) === group);
      return shardOf(
        { ledger, now, troubles },
        holdersOf(run, members, !isCluster && views.length === 1),
        sequences,
      );
    });
    const owners = Math.max(1, views.filter(({ slots }) => slots.length > 0).length);
    const spans = shards.map(({ span }) => span);
    const needed = scaleFor(spans, rateOf(run) / owners / TILES_PER_SECOND, wanted);
    const isKept = isPlaying && kept && kept.perTile > needed.perTile && now - kept.at < KEEP_SCALE_US;
    const scale = isKept && kept ? kept : (kept = { ...needed, at: now });
    const rows = shards.flatMap((shard) => {
      const reading = {
        ledger,
        troubles,
        shard,
        starts: columnsOf(shard.span, scale, wanted),
        keys: wanted.keys,
      };
      return shard.holders.flatMap((holder) =>
        wanted.servers.includes(holder.name) ? stripOf(reading, holder) : [],
      );
    });
    return { rows, perTile: scale.perTile, isNamed: scale.isNamed, isPartial: ledger.rows.foldedRows > 0 };
  };
}
