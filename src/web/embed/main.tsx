// The entry point of embed.html, which shows a figure inside an iframe of another page.
import { createRoot } from 'react-dom/client';
import './styles.css';
import { EmbedPage } from './EmbedPage';
import { openFrom } from '../app/open';
import type { Opened } from '../app/open';
import { controls } from '../store';
import { watchHash } from './author';
import { awaitHost } from './host';
import { reopen } from '../app/reopen';
import { watchSight } from './seen';
import { arriveInFigure } from './transcript';

const place = document.getElementById('root');
const root = place && createRoot(place);

function mount(opened: Opened): Opened {
  if (opened.refusal) controls.pause(); // stops the previous run
  root?.render(<EmbedPage {...opened} search={location.search} />);
  return opened;
}

watchSight();
watchHash();

const first = openFrom(location, 'one', arriveInFigure).then(mount);
let shown = first;
awaitHost({
  first,
  show: (address) => (shown = shown.then((before) => reopen(address, before, arriveInFigure)).then(mount)),
});
