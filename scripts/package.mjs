// Builds what the npm package has besides a few files of src/api: dist/package, with the programs for Node, their types, and
// the site. Boundary: package.json says what a package contains, and pack.mjs makes one.
import { spawn } from 'node:child_process';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './install.mjs';

const folder = join(root, 'dist/package');
const site = join(folder, 'site');

/** The programs share most of their code, so they are built together. */
const programs = {
  cli: 'src/node/cli/main.ts',
  bridge: 'src/node/bridge/index.ts',
  engine: 'src/api/index.ts',
};

const typed = ['src/node/bridge/served.ts', 'src/api/stepped.ts', 'src/web/player/main.ts'];

/**
 * Constants stay constants in programs for Node. As `var`, which Vite makes of them, Node 20 loads and checks them at each use: a
 * thousand simulated nodes took a seventh longer.
 */
export const topLevelVar = false;

const declarations =
  '--ignoreConfig --declaration --emitDeclarationOnly --target es2023 --lib es2023,dom,dom.iterable --module esnext --moduleResolution bundler --strict --rootDir src'.split(
    ' ',
  );

export async function buildPackage() {
  rmSync(folder, { recursive: true, force: true });
  await Promise.all([
    buildPrograms(),
    run('typescript/bin/tsc', [...declarations, '--outDir', join(folder, 'types'), ...typed]),
    buildSite(),
  ]);
}

async function buildPrograms() {
  const { build } = await import('vite');
  await build({
    root,
    configFile: false,
    publicDir: false,
    logLevel: 'warn',
    build: {
      ssr: true,
      outDir: folder,
      emptyOutDir: false,
      target: 'node20',
      minify: true,
      rolldownOptions: {
        input: programs,
        output: {
          entryFileNames: '[name].mjs',
          chunkFileNames: '[name]-[hash].mjs',
          comments: false,
          topLevelVar,
          minify: { compress: false, mangle: true, codegen: { removeWhitespace: true } }, // compressed, a const becomes a let
        },
      },
    },
  });
}

async function buildSite() {
  const vite = (/** @type {string} */ mode) =>
    run('vite/bin/vite.js', ['build', '--mode', mode, '--outDir', site, '--logLevel', 'error']);
  await vite('production');
  await vite('player');
}

/**
 * Runs a program of an installed package. What it prints goes to stderr, since `npm run package` prints a path.
 * @param {string} program
 * @param {readonly string[]} given
 * @returns {Promise<void>}
 */
function run(program, given) {
  const path = join(root, 'node_modules', program);
  const env = { ...process.env, NODE_ENV: 'production' }; // whatever the project that installs us has set
  const child = spawn(process.execPath, [path, ...given], { cwd: root, env, stdio: ['ignore', 2, 2] });
  return new Promise((done, failed) => {
    child.on('error', failed);
    child.on('close', (code) => (code === 0 ? done() : failed(new Error(`${program} ended with ${code}`))));
  });
}
