// Writes a shared or a saved run as JSON.
// Boundary: run.ts and kept.ts read it. The page must be able to save at any time, but loads those on demand.
import { configAtStart } from '../../engine/config';
import { printServer } from '../transcript/printSettings';
import { printTimed } from '../transcript/timed';
import { printAuthored } from './authored';
import { base } from './base';
import type { KeptRun } from './kept';
import { limits } from './refusal';
import type { SharedRun } from './run';
import { readView } from './sharedView';

/**
 * Whether the run's JSON may fit into `bytes`. This is a quick check that does not print the run, since a
 * real program's commands can have many megabytes.
 */
export const mayFit = ({ timeline }: SharedRun, bytes: number): boolean =>
  timeline.length <= limits.actions &&
  timeline.reduce((sum, { action }) => sum + ('argv' in action ? action.argv.join('').length : 0), 0) <=
    bytes;

export function printRun(run: SharedRun): Readonly<Record<string, unknown>> {
  const { rules, config, seed, timeline, at, hash, view, beside } = run;
  const chosen = Object.entries(configAtStart(config)).filter(
    ([field, value]) => field !== 'servers' && value !== base[field],
  );
  const { parameters, ...fields } = Object.fromEntries(chosen);
  const hasParameters = Object.keys(parameters as object).length > 0;
  const servers = config.servers.map(printServer);
  return {
    rules,
    config: { ...fields, ...(hasParameters && { parameters }), ...(servers.length > 0 && { servers }) },
    seed,
    timeline: timeline.map(printTimed),
    at,
    hash,
    view,
    ...printAuthored(run),
    ...(beside && { beside: printRun(beside) }),
  };
}

export function printKept({ preset, current, given, branches, actedAt, beside, ...kept }: KeptRun): string {
  const run = printRun({ ...kept, timeline: [], view: readView(null) });
  const printed = branches.map((branch) => ({ ...branch, own: branch.own.map(printTimed) }));
  return JSON.stringify({
    actedAt,
    ...run,
    preset,
    current,
    given,
    branches: printed,
    comparedWith: beside && printKept(beside),
  });
}
