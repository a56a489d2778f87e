// The tests that Vitest runs. CONTRIBUTING.md says which project a test belongs to.
import { defineConfig } from 'vitest/config';
import type { TestProjectInlineConfiguration } from 'vitest/config';
import { thumbnails } from './scripts/vite/thumbnails.ts';

const folders = '{src,scripts,e2e}/**';
const long = `${folders}/*.long.test.ts`;
const nightly = `${folders}/*.nightly.test.ts`;
const components = 'e2e/components/**/*.test.ts';
const oracle = 'e2e/redis/oracle.nightly.test.ts';
const otherBrowsers = 'e2e/crossBrowser/*.nightly.test.ts';

/**
 * Node loads these itself, except in watch mode. Vitest would look up their imports at every use, and
 * simulations would take twice as long. A test cannot mock them.
 */
const external = [
  /\/src\/(?:engine|runs|worker|lessons(?!\/versions|\/lazy)|i18n|story|offers|scene|export|figures|design|audit)\/(?!page\/|cli\/).*(?<!\.test)\.ts$/,
  /\/e2e\/(?:judges|redis)\/(?!needs).*(?<!\.test)\.ts$/,
];

const project = (name: string, test: TestProjectInlineConfiguration['test']) =>
  ({ extends: true, test: { name, ...test } }) as const;

const { REPORTS } = process.env;

export default defineConfig({
  plugins: [thumbnails()],
  test: {
    projects: [
      project('unit', { include: [`${folders}/*.test.ts`], exclude: [long, nightly, components] }),
      project('long', { include: [long] }),
      project('components', {
        include: [components],
        environment: 'happy-dom',
        environmentOptions: {
          happyDOM: { width: 1440, height: 900, settings: { device: { prefersReducedMotion: 'reduce' } } },
        },
        setupFiles: 'e2e/components/setup.ts',
      }),
      project('nightly', { include: [nightly], exclude: [oracle, otherBrowsers] }),
      project('oracle', { include: [oracle], sequence: { groupOrder: 1 } }), // real servers need the processor on time
      project('other-browsers', { include: [otherBrowsers] }),
    ],
    reporters: REPORTS
      ? ['default', ['junit', { outputFile: `${REPORTS}/${process.pid}.xml` }]]
      : ['default'],
    setupFiles: 'scripts/vite/setup.ts',
    server: { deps: { external: process.argv.includes('run') ? external : [] } },
    isolate: false, // the engine keeps no state between runs, so one copy of it serves every file
    testTimeout: 180_000, // only a test that hangs should reach it
    css: { include: [/\?raw$/] }, // style sheets that are read as text
    maxWorkers: '100%', // also the last core: a test that starts a program waits for it
    execArgv: [
      `--import=${import.meta.resolve('./src/node/fromSources.ts')}`,
      '--max-semi-space-size=64', // simulations make many short-lived objects
      '--no-experimental-webstorage', // Node's own sessionStorage would be shared by all files
    ],
  },
});
