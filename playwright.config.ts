// The tests that Playwright runs, on the last build. No test is retried. The fixtures serve the site on two origins.
import { defineConfig } from '@playwright/test';
import { findChromium, testBrowserEnv } from './scripts/chromium.mjs';
import './src/node/fromSources.ts';

const { REPORTS } = process.env;
const executablePath = (await findChromium()) ?? undefined;
const isRoot = process.getuid?.() === 0;

export default defineConfig({
  projects: [
    { name: 'quick', testDir: 'e2e/browser', grep: /@quick/ },
    { name: 'journeys', testDir: 'e2e/browser', grepInvert: /@quick|@nightly/ },
    { name: 'screens', testDir: 'e2e/screens', grepInvert: /@nightly/ },
    { name: 'nightly', testDir: 'e2e', testIgnore: 'bench/*', grep: /@nightly/ },
  ],
  testMatch: '*.spec.ts',
  build: { external: [`${import.meta.dirname}/src/**`] }, // Node loads the engine much sooner than Playwright's compiler
  fullyParallel: true,
  workers: '100%',
  retries: 0,
  forbidOnly: Boolean(process.env.CI),
  timeout: 180_000, // only a test that hangs should reach these limits
  expect: { timeout: 60_000 },
  reporter: REPORTS ? [['list'], ['junit', { outputFile: `${REPORTS}/${process.pid}.xml` }]] : 'list',
  use: {
    actionTimeout: 60_000, // names what was waited for
    viewport: { width: 1440, height: 900 },
    locale: 'en-US',
    colorScheme: 'light',
    contextOptions: { reducedMotion: 'reduce' }, // drawing is most of the work: `test.use(moving)` where motion is the matter
    screenshot: 'only-on-failure',
    launchOptions: {
      executablePath,
      env: testBrowserEnv,
      args: [
        ...(isRoot ? ['--no-sandbox'] : []), // Chromium's own sandbox refuses to start as root
        '--disable-background-networking',
        '--disable-component-update',
        '--disable-gpu', // without a graphics card, emulating one takes a fifth of the time
        '--disable-quic',
        '--disable-sync',
        '--no-first-run',
      ],
    },
  },
});
