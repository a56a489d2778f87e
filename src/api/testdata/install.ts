// For the test of the package: installs it into empty folders, from the file that `npm run package` makes and from a git address.
// Boundary: temporary folders; npm's own scripts run nowhere but in this package.
import { execFile } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { promisify } from 'node:util';
import { root } from '../../../scripts/install.mjs';

export const run = promisify(execFile);

const shell = process.platform === 'win32'; // npm is a script there

async function npmInstall(folder: string, address: string): Promise<string> {
  mkdirSync(folder);
  writeFileSync(join(folder, 'package.json'), '{}');
  const options = ['--prefer-offline', '--ignore-scripts=false', '--no-audit', '--no-fund'];
  await run('npm', ['install', ...options, address], { cwd: folder, shell });
  symlinkSync(join(root, 'node_modules/ioredis'), join(folder, 'node_modules/ioredis'), 'junction');
  return folder;
}

/** Returns the folder of a project that has installed the file. */
export async function installFile(inside: string): Promise<string> {
  const { stdout } = await run(process.execPath, [join(root, 'scripts/pack.mjs'), inside]);
  return npmInstall(join(inside, 'from-file'), stdout.trim());
}

/** npm installs these for every package that it builds from a git address, although they only test and check. It takes longest. */
const tools =
  '@axe-core/playwright @playwright/test fast-check ioredis oxlint oxlint-tsgolint prettier redis'.split(' ');

/** Returns the folder of a project that has installed a repository with the present sources, but without `tools`. */
export async function installFromGit(inside: string): Promise<string> {
  const repository = join(inside, 'repository');
  const left = new Set(['.git', 'node_modules', 'dist', 'test-results']);
  cpSync(root, repository, { recursive: true, filter: (path) => !left.has(relative(root, path)) });
  const manifest = join(repository, 'package.json');
  const given = JSON.parse(readFileSync(manifest, 'utf8')) as { devDependencies: Record<string, string> };
  for (const tool of tools) delete given.devDependencies[tool];
  writeFileSync(manifest, JSON.stringify(given));
  const git = (...words: string[]) =>
    run('git', ['-c', 'user.name=a', '-c', 'user.email=a@example.org', ...words], { cwd: repository });
  await git('init', '--quiet');
  await git('add', '--all');
  await git('commit', '--quiet', '--no-gpg-sign', '--message', 'Present sources');
  return npmInstall(join(inside, 'from-git'), `git+file://${repository}`);
}
