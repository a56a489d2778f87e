// A bug without passwords, and without the names of somebody's own servers. Boundary: bugReport.ts prints it.
import type { Action, Instant } from '../engine/record.ts';
import { ALL_IDS, createHider } from '../runs/privacy/nameless.ts';
import { createPasswordHider } from '../runs/privacy/passwords/hider.ts';
import { hasNames } from '../runs/privacy/privateNames.ts';
import type { Bug, ReportedBug } from './bugReport.ts';

export function namelessBug(bug: Bug): ReportedBug {
  const { error, message } = bug;
  const run = bug.run ?? (message.type === 'open' ? { ...message, end: message.from as Instant } : null);
  if (run === null) return { error, message: { type: message.type }, run };
  const actions = run.timeline.map(({ action }) => action);
  const pressed = message.type === 'act' ? [message.action] : [];
  const passwords = createPasswordHider({ configs: [run.config], actions: [...actions, ...pressed] });
  const config = passwords.config(run.config);
  const names = hasNames({ config }) ? createHider(config, ALL_IDS) : null;
  const hide = (action: Action): Action =>
    names?.action(passwords.action(action)) ?? passwords.action(action);
  const timeline = run.timeline.map(({ at, action }) => ({ at, action: hide(action) }));
  return {
    error: names?.text(passwords.text(error)) ?? passwords.text(error),
    message: { type: message.type, ...(message.type === 'act' && { action: hide(message.action) }) },
    run: { config: names?.config ?? config, seed: run.seed, timeline, end: run.end },
  };
}
