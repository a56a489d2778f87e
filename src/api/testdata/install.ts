// For the test of the package: installs it into empty projects, from a packed file, from git and from a folder.
// Boundary: everything is built in temporary copies of the sources, since other tests read this checkout's dist/.
import { exec, execFile } from 'node:child_process';
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { cp } from 'node:fs/promises';
import { join, relative } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { root } from '../../../scripts/install.mjs';

export const run = promisify(execFile);

/** The environment for npm in another folder, without what `npm test` says about this checkout. */
export const npmEnvironment = {
  ...Object.fromEntries(
    Object.entries(process.env).filter(
      ([name]) => !/^npm_config_(?:local_prefix|ignore_scripts)$/i.test(name),
    ),
  ),
  npm_config_ignore_scripts: 'false',
  npm_config_prefer_offline: 'true',
  npm_config_audit: 'false',
};

/** Through a shell, since npm is a script on Windows. */
export const shell = (cwd: string, command: string) => promisify(exec)(command, { cwd, env: npmEnvironment });

/** Makes a project with `npm install --save-dev ARGS`, and returns its folder. `npmrc` is the text of its .npmrc. */
export async function install(folder: string, args: string, npmrc = ''): Promise<string> {
  mkdirSync(folder);
  writeFileSync(join(folder, 'package.json'), '{}');
  writeFileSync(join(folder, '.npmrc'), npmrc);
  await shell(folder, `npm install --save-dev ${args}`);
  symlinkSync(join(root, 'node_modules/ioredis'), join(folder, 'node_modules/ioredis'), 'junction');
  return folder;
}

/** The present sources as a fresh clone has them. */
export async function copySources(folder: string): Promise<void> {
  const isMade = /^(?:\.git|node_modules|dist|test-results)$/;
  await cp(root, folder, { recursive: true, filter: (path) => !isMade.test(relative(root, path)) });
}

export async function installFromGit(inside: string): Promise<string> {
  const repository = join(inside, 'repository');
  await copySources(repository);
  const git = (...words: string[]) =>
    run('git', ['-c', 'user.name=a', '-c', 'user.email=a@example.org', ...words], { cwd: repository });
  await git('init', '--quiet');
  await git('add', '--all');
  await git('commit', '--quiet', '--no-gpg-sign', '--message', 'Present sources');
  return install(join(inside, 'from-git'), `"git+${pathToFileURL(repository).href}"`, 'allow-git=root\n');
}

/** These are no devDependencies: each first `npm start` and each install from git would fetch their hundreds of packages. */
export const installTools = (folder: string): Promise<string> =>
  install(folder, '--ignore-scripts jest@30.5.2 publint@0.3.25 @arethetypeswrong/cli@0.18.5');
