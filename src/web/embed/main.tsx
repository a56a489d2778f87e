// The entry point of embed.html, which shows a figure inside an iframe of another page.
import { createRoot } from 'react-dom/client';
import './styles.css';
import { EmbedPage } from './EmbedPage';
import { startFromUrl } from '../app/open';
import type { StartupResult } from '../app/open';
import { controls } from '../store';
import { watchHashMismatch } from './author';
import { listenForHostPort } from './host';
import { navigateEmbed } from '../app/reopen';
import { watchVisibility } from './seen';
import { loadFigureFromHash } from './transcript';

const container = document.getElementById('root');
const root = container && createRoot(container);

function mount(opened: StartupResult): StartupResult {
  if (opened.refusal) controls.pause(); // stops the previous run
  root?.render(<EmbedPage {...opened} search={location.search} />);
  return opened;
}

watchVisibility();
watchHashMismatch();

const firstFigure = startFromUrl(location, 'one', loadFigureFromHash).then(mount);
let latestFigure = firstFigure;
listenForHostPort({
  first: firstFigure,
  show: (address) =>
    (latestFigure = latestFigure
      .then((before) => navigateEmbed(address, before, loadFigureFromHash))
      .then(mount)),
});
