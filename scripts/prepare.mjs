// Package managers run `prepare` before they pack this folder, or install it from git or as a folder. It builds the package.
// It builds after `npm install` in a checkout, too: that is how pnpm prepares an install from git.
import { existsSync } from 'node:fs';
import { join, relative } from 'node:path';
import { ensureInstalled, root } from './install.mjs';
import { buildPackage } from './package.mjs';
import { buildSite } from './site.mjs';

const { npm_command: command, npm_config_local_prefix: project } = process.env;
const isOwnProject = project !== undefined && relative(root, project) === '';
const isOwnInstall = command === 'ci' && isOwnProject;
// npm sets this variable only for the install in its temporary clone of a git address. A checkout's pages must not change.
const isTemporaryClone = isOwnProject && '_PACOTE_NO_PREPARE_' in process.env;
const isRepeatedNpx = command === 'exec' && existsSync(join(root, 'dist/package/cli.mjs'));

if (!isOwnInstall && !isRepeatedNpx) {
  // These are meant for the project that installs Hashslot, or for the command that packs it.
  const foreign =
    /^(?:SITE|npm_execpath|npm_config_(?:dry_run|global|location|omit|workspaces?|allow_scripts))$/i;
  for (const name of Object.keys(process.env)) if (foreign.test(name)) delete process.env[name];
  ensureInstalled();
  await buildSite();
  await buildPackage();
  if (isTemporaryClone) (await import('./packedDocs.ts')).rewritePackedDocs(root);
}
