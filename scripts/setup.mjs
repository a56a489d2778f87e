// Installs what all tests need, for continuous integration. System packages are installed only for root on Debian.
import { findOrInstallChromium } from './chromium.mjs';
import { ensureInstalled } from './install.mjs';
import { installNewerServers, installRedis } from './redis.mjs';
import { installBrowsers } from './browsers.mjs';

ensureInstalled();
await findOrInstallChromium();
installRedis();
installNewerServers();
installBrowsers();
