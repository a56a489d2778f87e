// Finds the real redis-server for the long tests, and installs one for continuous integration.
import { spawnSync } from 'node:child_process';
import { aptInstall, mayInstall } from './apt.mjs';

export const isLinux = process.platform === 'linux';
export const NEEDS_LINUX = 'needs Linux, where all of 127.x.y.z is loopback';
export const NEEDS_REDIS = 'needs redis-server 7.0 on Linux';

/** The program's name, or null where there is none of the simulated version: a later one answers differently. */
export function findRedis() {
  const program = process.env.REDIS_SERVER ?? 'redis-server';
  const { status, stdout } = spawnSync(program, ['--version'], { encoding: 'utf8' });
  return isLinux && status === 0 && /\bv=7\.0\.\d+\b/.test(stdout) ? program : null;
}

/** The package starts a service, which is not wanted here. */
export function installRedis() {
  if (findRedis() || !mayInstall()) return;
  aptInstall(['redis-server']);
  spawnSync('service', ['redis-server', 'stop'], { stdio: 'ignore' });
}
