// The ledger as tiles: for each server its writes, the same write in the same column. Source: SPEC W16.
// Boundary: reads only, on request. It keeps no account of its own.
import type { Write } from '../../checkers/write';
import type { Config } from '../../config';
import type { RunState } from '../../kernel/state';
import { eachAtRiskOf, ledgerOf } from '../observers';
import type { ServerView, TileRow, TilesView, TilesWanted } from '../view';
import { catchUpsIn } from './catchUp';
import { columnsOf } from './columns';
import { holdersOf } from './holders';
import { migratedIn } from './migrated';
import { sequencesOf, writesIn } from './places';
import type { UnpackedBlockCache } from './places';
import { shardOf } from './shard';
import type { Troubles } from './shard';
import { stripOf } from './strip';

/** A function that reads the tiles of a run. `views` must come from a survey of the same instant. */
export type TileReader = (
  run: RunState,
  views: readonly ServerView[],
  wanted: TilesWanted,
  config: Config,
) => TilesView;

/** The most writes a second on one master that an eye can follow. */
const FEW_PER_SECOND = 3;
/** How many consecutive writes, per master, are used to measure whether the pace is a `surge`. */
const SAMPLE = 40;

function paceOf({ rate, reads, masters }: Config, writes: readonly Write[]): TilesView['pace'] {
  if (rate * (1 - reads) > FEW_PER_SECOND * masters) return 'many';
  const surgeUs = (SAMPLE * 1e6) / (2 * FEW_PER_SECOND);
  const endsSurge = ({ at }: Write, index: number): boolean =>
    index >= SAMPLE * masters - 1 && at - (writes[index + 1 - SAMPLE * masters] as Write).at < surgeUs;
  return writes.some(endsSurge) ? 'surge' : 'few';
}

const longestKeyOf = (writes: readonly Write[]): string =>
  writes.reduce((longest, { key }) => (key.length > longest.length ? key : longest), '');

function troublesIn(run: RunState): Troubles {
  const atRisk = new Map<number, string>();
  const atRiskOn = new Map<string, number>();
  eachAtRiskOf(run, ({ number }, name, count) => {
    if (!atRisk.has(number)) atRisk.set(number, name);
    atRiskOn.set(name, (atRiskOn.get(name) ?? 0) + count);
  });
  return { atRisk, atRiskOn };
}

export function createTileReader(): TileReader {
  const unpacked: UnpackedBlockCache = new WeakMap();
  return (run, views, { servers, keys }, config) => {
    const ledger = ledgerOf(run);
    const isCluster = run.processes.some(({ kind }) => kind === 'node');
    const groupOf = ({ shard }: ServerView): number => (isCluster ? shard : 0);
    const groups = new Set(views.filter(({ name }) => servers.includes(name)).map(groupOf));
    const troubles = troublesIn(run);
    const writes = writesIn(ledger.rows, unpacked);
    const { arrivals, homes } = migratedIn(run, ledger, views, isCluster ? writes : []);
    // A write that is lost or at risk has one tile only.
    const arrived = arrivals.filter(
      ({ number }) => !troubles.atRisk.has(number) && !ledger.rows.losses.has(number),
    );
    const sequences = sequencesOf(writes.concat(arrived));
    const pace = paceOf(config, writes);
    const rows = [...groups].flatMap((group) => {
      const members = views.filter((view) => groupOf(view) === group);
      const holders = holdersOf(run, members, !isCluster && views.length === 1);
      const shard = shardOf({ ledger, now: run.now, troubles }, holders, sequences);
      const catchUps = catchUpsIn(run, shard, pace === 'few');
      const { starts, news } = columnsOf(shard.span, catchUps, pace === 'few');
      return holders
        .filter(({ name }) => servers.includes(name))
        .map((holder): TileRow => ({
          name: holder.name,
          isDisk: holder.isDisk,
          tiles: stripOf({ ledger, troubles, shard, homes, starts, keys }, holder),
          news,
          ...catchUps.get(holder),
        }));
    });
    return {
      rows,
      pace,
      longestKey: pace === 'many' ? '' : longestKeyOf(writes),
      hasInitialKeys: ledger.preloaded.shares.length > 0,
      hasWorkload: config.rate * (1 - config.reads) > 0,
      isPartial: ledger.rows.foldedRows > 0,
    };
  };
}
