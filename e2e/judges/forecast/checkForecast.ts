// The judge of the forecast. It runs a copy of the world on untouched, and compares heir, time and lost writes.
import type { Instant, Note } from '../../../src/engine/index.ts';
import type { Forecast, ServerView } from '../../../src/engine/survey/view.ts';
import type { Finding } from '../claims/checkClaims.ts';
import { transcriptOf } from '../runs/randomRun.ts';
import type { RandomRun } from '../runs/randomRun.ts';
import { fork } from '../runs/screens.ts';

/** The time between two questions, µs. */
const EVERY = 300_000;

function whyWrong(run: RandomRun, master: ServerView, forecast: Forecast): string | null {
  const { outcome, heirs, notBefore, keepsWrites } = forecast;
  const { config, now } = run.simulation;
  const { simulation, waitFor } = fork({ run });
  const isCluster = config.deployment === 'cluster';
  const timeout = 1000 * config[isCluster ? 'cluster-node-timeout' : 'down-after-milliseconds'];
  const patience = 60_000_000 + (isCluster ? 0 : 6000 * config['failover-timeout']);
  function replaces(note: Note): boolean {
    if (note.type !== 'promoted') return note.type === '+promoted-slave';
    const slot = Number.parseInt(note.slots, 10);
    return master.slots.some(([first, last]) => first <= slot && slot <= last);
  }
  const note = waitFor(replaces, outcome === 'none' ? 4 * timeout + 6_000_000 : patience);
  if (!note) return outcome === 'none' ? null : 'no replica takes over';
  const heir = note.type === '+promoted-slave' ? note.about : note.process;
  if (outcome === 'none') return `${heir} takes over at ${note.at} µs`;
  // A sentinel knows a server that has moved only by its address.
  if (!heirs.includes(heir) && !heir.includes(':')) return `${heir} takes over`;
  if (note.at < notBefore) return `${heir} takes over at ${note.at} µs`;
  if (!keepsWrites || heir.includes(':')) return null;
  const rows = simulation.wholeLedger().filter((row) => row.by === master.name && row.failed === null);
  const known = new Set(run.simulation.wholeLedger().flatMap(({ number, lost }) => (lost ? number : [])));
  const numbers = new Set(rows.map(({ number }) => number));
  simulation.runUntil((Math.max(now, note.at) + 2_000_000) as Instant);
  const lost = simulation
    .wholeLedger()
    .find(
      (row) =>
        numbers.has(row.number) &&
        !known.has(row.number ?? 0) &&
        (row.lost !== null || (row.on.length > 0 && !row.on.includes(heir) && row.on.includes(master.name))),
    );
  return lost ? `${heir} lacks write ${lost.number}` : null;
}

/** Returns the first wrong forecast of a run. `reached` counts the different forecasts by their outcome. */
export function checkForecast(run: RandomRun, reached: Map<string, number>): Finding[] {
  const { simulation, timeline } = run;
  if (!['cluster', 'sentinel'].includes(simulation.config.deployment)) return [];
  const count = (kind: string): void => void reached.set(kind, (reached.get(kind) ?? 0) + 1);
  const asked = new Set<string>();
  for (let next = EVERY; run.step(next);) {
    if (simulation.now < next) continue;
    next += EVERY;
    for (const master of simulation.survey().nodes) {
      const { forecast, name } = master;
      const said = `${name} ${JSON.stringify(forecast)}`;
      if (!forecast || asked.has(`${timeline.length} ${said}`)) continue;
      asked.add(`${timeline.length} ${said}`);
      count(forecast.outcome);
      if (forecast.outcome === 'unsure') continue;
      if (forecast.notBefore > simulation.now) count('timed');
      if (forecast.outcome === 'takeover' && forecast.keepsWrites) count('keepsWrites');
      const why = whyWrong(run, master, forecast);
      if (why)
        return [
          {
            kind: forecast.outcome,
            transcript: transcriptOf(run, `seed ${simulation.seed}: ${said}, but ${why}`),
          },
        ];
    }
  }
  return [];
}
