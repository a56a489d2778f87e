// Installs what `npm test` and `npm run test:long` need, and with `--nightly` the real servers and the other browsers.
// System packages are installed only for root on Debian.
import { installBrowsers } from './browsers.mjs';
import { findOrInstallChromium } from './chromium.mjs';
import { ensureInstalled } from './install.mjs';
import { installNewerServers, installRedis } from './redis.mjs';

const isNightly = process.argv.includes('--nightly');
ensureInstalled();
await findOrInstallChromium();
installBrowsers({ all: isNightly });
if (isNightly) {
  installRedis();
  installNewerServers();
}
