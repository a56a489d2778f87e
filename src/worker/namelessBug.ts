// A bug without the names, addresses and secrets of somebody's own servers. Boundary: bugReport.ts prints it.
import type { Instant } from '../engine/record';
import { ALL_IDS, createHider } from '../runs/share/nameless';
import { hasNames } from '../runs/share/privateNames';
import type { Bug, ReportedBug } from './bugReport';

export function namelessBug(bug: Bug): ReportedBug {
  const { error, message } = bug;
  const run = bug.run ?? (message.type === 'open' ? { ...message, end: message.from as Instant } : null);
  if (run === null || !hasNames({ config: run.config, timeline: run.timeline })) return bug;
  const hider = createHider(run.config, ALL_IDS);
  const timeline = run.timeline.map(({ at, action }) => ({ at, action: hider.action(action) }));
  return {
    error: hider.text(error),
    message: { type: message.type, ...(message.type === 'act' && { action: hider.action(message.action) }) },
    run: { config: hider.config, seed: run.seed, timeline, end: run.end },
  };
}
