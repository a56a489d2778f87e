// The entry point of embed.html, which shows a figure inside an iframe of another page.
import { createRoot } from 'react-dom/client';
import './styles.css';
import { EmbedPage } from './EmbedPage.tsx';
import { startFromUrl } from '../../../web/app/startup.ts';
import type { StartupResult } from '../../../web/app/startup.ts';
import { ignoreSecondTaps } from '../../../web/ui/browser/doubleTap.ts';
import { controls } from '../../../web/store/index.ts';
import { pageAddress } from '../../../web/store/browserHistory.ts';
import { watchHashMismatch } from './authorWarnings.ts';
import { listenForHostPort } from './hostHandshake.ts';
import { navigateEmbed } from '../../../web/app/navigateEmbed.ts';
import { watchVisibility } from './visibility.ts';
import { loadFigureFromHash } from './figureHash.ts';

const container = document.getElementById('root');
const root = container && createRoot(container);

function mount(opened: StartupResult): StartupResult {
  if (opened.refusal) controls.pause(); // stops the previous run
  root?.render(<EmbedPage {...opened} search={pageAddress().search} />);
  return opened;
}

/** Refuses a figure whose opening has thrown. A rejection would stay in the queue, and block all later figures. */
function refuseAfterError(error: unknown, before: StartupResult): StartupResult {
  reportError(error);
  return { ...before, refusal: { why: 'unreadable' } };
}

watchVisibility();
watchHashMismatch();
ignoreSecondTaps(window);

const firstFigure = startFromUrl(location, 'one', loadFigureFromHash).then(mount);
let latestFigure = firstFigure;
listenForHostPort({
  first: firstFigure,
  show: (address) =>
    (latestFigure = latestFigure
      .then((before) =>
        navigateEmbed(address, before, loadFigureFromHash).catch((error) => refuseAfterError(error, before)),
      )
      .then(mount)),
});
