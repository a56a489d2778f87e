// Runs a script beside the steps before its own, on the processor time that those leave.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, openSync, readFileSync, rmSync } from 'node:fs';
import { constants, setPriority } from 'node:os';
import { root } from './install.mjs';

/**
 * Starts a script with this Node, at a low priority. The result waits for it, prints its output, and returns its exit code.
 * @param {readonly string[]} args
 * @param {string} log a file for the output until then
 * @returns {() => Promise<number | null>}
 */
export function inBackground(args, log) {
  const output = openSync(log, 'w');
  const child = spawn(process.execPath, args, { cwd: root, stdio: ['ignore', output, output] });
  closeSync(output);
  const ended = once(child, 'exit');
  if (child.pid !== undefined) setPriority(child.pid, constants.priority.PRIORITY_BELOW_NORMAL);
  return async () => {
    await ended;
    process.stdout.write(readFileSync(log));
    rmSync(log);
    return child.exitCode;
  };
}
