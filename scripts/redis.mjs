// Finds the real servers for the nightly tests, and installs them for continuous integration.
import { spawnSync } from 'node:child_process';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { aptInstall, mayInstall } from './apt.mjs';

export const isLinux = process.platform === 'linux';
export const NEEDS_LINUX = 'needs Linux, where all of 127.x.y.z is loopback';
const SETUP = 'or run node scripts/setup.mjs --nightly';
export const NEEDS_REDIS = `needs redis-server 7.0 on Linux: install it, name it in REDIS_SERVER, ${SETUP}`;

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

/** Each is found by its variable, or in a folder of its own, where conda-forge's package is installed. */
const newerServers = {
  'redis-8.8': { variable: 'REDIS_8_SERVER', program: 'redis-server', number: '8.8' },
  'valkey-9.1': { variable: 'VALKEY_SERVER', program: 'valkey-server', number: '9.1' },
};

export const newerVersions = /** @type {const} */ (['redis-8.8', 'valkey-9.1']);

/** @param {'redis-7.0' | keyof typeof newerServers} version */
export function needsServer(version) {
  if (version === 'redis-7.0') return NEEDS_REDIS;
  const { program, number, variable } = newerServers[version];
  return `needs ${program} ${number} on Linux: name it in ${variable}, ${SETUP} (with micromamba)`;
}

/** @param {string} version */
const folderOf = (version) => join(homedir(), '.cache', 'hashslot', version);

/**
 * The program of a simulated version, or null.
 * @param {'redis-7.0' | keyof typeof newerServers} version
 */
export function findServer(version) {
  if (version === 'redis-7.0') return findRedis();
  const { variable, program, number } = newerServers[version];
  const path = process.env[variable] ?? join(folderOf(version), 'bin', program);
  const { status, stdout } = spawnSync(path, ['--version'], { encoding: 'utf8' });
  return isLinux && status === 0 && stdout.includes(` v=${number}.`) ? path : null;
}

/** Without micromamba nothing is installed, and the tests of these versions are skipped. */
export function installNewerServers() {
  for (const version of newerVersions) {
    if (!isLinux || findServer(version)) continue;
    const { program, number } = newerServers[version];
    const words = [
      'create',
      '-y',
      '-q',
      '-p',
      folderOf(version),
      '-c',
      'conda-forge',
      `${program}=${number}`,
    ];
    spawnSync('micromamba', words, { stdio: 'inherit' });
  }
}
