// Installs redis-server for continuous integration, if that runs as root and has none. e2e/redis checks the version, and
// knows what to do without a server.
import { spawnSync } from 'node:child_process';
import { aptInstall, mayInstall } from './apt.mjs';

const isThere = () => spawnSync('redis-server', ['--version']).status === 0;

/** The package starts a service, which is not wanted here. */
export function installRedis() {
  if (isThere() || !mayInstall()) return;
  aptInstall(['redis-server']);
  spawnSync('service', ['redis-server', 'stop'], { stdio: 'ignore' });
}
