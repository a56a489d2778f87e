// Builds dist/package: a copy of the built site, the programs for Node, and their types.
// Boundary: package.json says what a package contains, and pack.mjs makes one.
import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { cp } from 'node:fs/promises';
import { dirname, join, relative } from 'node:path';
import { root } from './install.mjs';
import { dist, siteEntries, viteBuild } from './site.mjs';

const folder = join(dist, 'package');
const libraries = { bridge: 'src/api/bridge.ts', engine: 'src/api/engine.ts' };
const pluginEntries = { remark: 'src/api/remark.ts', 'markdown-it': 'src/api/markdownIt.ts' };
const typed = { ...libraries, player: 'src/figures/page/player/main.ts' };
/** A plugin is the default export, or what `require` returns. This is where its function is declared. */
const plugins = [
  { name: 'remark', source: 'src/figures/codeBlock/remark.ts', plugin: 'remarkHashslot' },
  { name: 'markdown-it', source: 'src/figures/codeBlock/markdownIt.ts', plugin: 'markdownItHashslot' },
];

export async function buildPackage() {
  rmSync(folder, { recursive: true, force: true });
  // Pages name their link previews only if they know the site's address.
  for (const name of siteEntries().filter((each) => process.env.SITE || each !== 'previews'))
    await cp(join(dist, name), join(folder, 'site', name), { recursive: true });
  removeLinksToManual(join(folder, 'site'));
  await cp(join(dist, 'hashslot.js'), join(folder, 'player.cjs'));
  await buildTypes();
  await buildPrograms('cjs', libraries);
  // Node can require an ES module. A second build of the plugins would add 1.4 MB.
  for (const { name } of plugins)
    writeFileSync(join(folder, `${name}.cjs`), `module.exports = require('./${name}.mjs').default;\n`);
  await buildPrograms('mjs', { ...libraries, ...pluginEntries, cli: 'src/node/cli/main.ts' }); // last, because the built cli shows that the build is complete
}

/**
 * The package has the manual only as Markdown.
 * @param {string} site
 */
function removeLinksToManual(site) {
  /** @type {typeof import('../src/runs/urls/siteFiles.ts').MANUAL_LINK} */
  const mark = 'data-manual';
  const pages = readdirSync(site, { recursive: true, encoding: 'utf8' }).filter((name) =>
    name.endsWith('.html'),
  );
  for (const page of pages.map((name) => join(site, name)))
    writeFileSync(page, readFileSync(page, 'utf8').replace(new RegExp(`^.* ${mark}>.*\n`, 'gm'), ''));
}

/**
 * Removes the white space of the command line, the plugins and their texts. The libraries stay readable in a debugger.
 * @type {import('vite').Plugin}
 */
const compactTools = {
  name: 'hashslot:compact-tools',
  async generateBundle(_, bundle) {
    const { minifySync } = await import('vite');
    for (const chunk of Object.values(bundle)) {
      if (chunk.type !== 'chunk' || chunk.isEntry) continue;
      if (chunk.moduleIds.some((id) => /src[\\/](?:engine[\\/]kernel|node[\\/]bridge)/.test(id))) continue;
      const credits = chunk.code.match(/^\/\/ \S*node_modules\/.*\n/gm) ?? []; // which libraries are in it
      const { code } = minifySync(chunk.fileName, chunk.code, { compress: false, mangle: false });
      chunk.code = credits.join('') + code;
    }
  },
};

/**
 * @param {'mjs' | 'cjs'} extension
 * @param {Record<string, string>} input
 */
const buildPrograms = (extension, input) =>
  viteBuild({
    configFile: false,
    publicDir: false,
    plugins: extension === 'mjs' ? [compactTools] : [],
    ssr: { noExternal: true }, // the package has no dependencies
    build: {
      ssr: true,
      outDir: folder,
      emptyOutDir: false,
      target: 'node26',
      minify: false,
      license: { fileName: 'NOTICE' },
      rolldownOptions: {
        input,
        checks: { bundlerTimings: false },
        output: {
          format: extension === 'cjs' ? 'cjs' : 'es',
          strict: extension === 'cjs',
          entryFileNames: `[name].${extension}`,
          chunkFileNames: `[name]-[hash].${extension}`,
          topLevelVar: false, // V8 may load and check a `var` at each use, which slows down large runs
          // CommonJS is a second copy of the engine. Its functions keep their names, for stack traces.
          ...(extension === 'cjs' && {
            minify: { compress: false, mangle: { toplevel: false }, codegen: { removeWhitespace: true } },
          }),
          comments: { jsdoc: false }, // the declarations have them
        },
      },
    },
  });

/** Keeps the declarations that the entries refer to. They are CommonJS, which both kinds of module can import. */
async function buildTypes() {
  const all = join(folder, 'all-types');
  const emit = '--declaration --emitDeclarationOnly --stripInternal --noCheck --rootDir .'.split(' ');
  const sources = [...Object.values(typed), ...plugins.map(({ source }) => source)];
  tsc(...emit, '--outDir', all, ...sources);
  const entries = sources.map((source) => join(all, source.replace(/ts$/, 'd.ts')));
  for (const file of tsc('--listFilesOnly', '--noLib', ...entries)
    .trim()
    .split(/\r?\n/))
    copyDeclarations(file, join(folder, 'types', relative(join(all, 'src'), file)));
  rmSync(all, { recursive: true });
  writeFileSync(join(folder, 'types/package.json'), '{ "type": "commonjs" }\n');
  for (const [name, source] of Object.entries(typed))
    for (const extension of ['mts', 'cts'])
      writeFileSync(join(folder, `${name}.d.${extension}`), `export * from '${typesOf(source)}';\n`);
  for (const { name, source, plugin } of plugins) {
    const imported = `import { ${plugin} } from '${typesOf(source)}';\n`;
    writeFileSync(join(folder, `${name}.d.mts`), `${imported}export default ${plugin};\n`);
    writeFileSync(join(folder, `${name}.d.cts`), `${imported}export = ${plugin};\n`);
  }
}

/**
 * Imports get the extension `.js`, which every version of TypeScript resolves.
 * @param {string} from
 * @param {string} to
 */
function copyDeclarations(from, to) {
  mkdirSync(dirname(to), { recursive: true });
  writeFileSync(
    to,
    readFileSync(from, 'utf8').replaceAll(/(?<=(?:from |import\()['"]\.[^'"]*)\.ts(?=['"])/g, '.js'),
  );
}

/** @param {string} source */
const typesOf = (source) => source.replace(/^src(.*)ts$/, './types$1js');

/** @param {string[]} args */
function tsc(...args) {
  const program = join(root, 'node_modules/typescript/bin/tsc');
  const options = '--ignoreConfig --strict --target es2023 --module preserve'.split(' ');
  return execFileSync(process.execPath, [program, ...options, ...args], { cwd: root, encoding: 'utf8' });
}
