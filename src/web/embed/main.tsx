// Composition root of the embedded page: only stage, sentence and transport, in a frame of another page.
import { createRoot } from 'react-dom/client';
import './styles.css';
import { EmbedPage } from './EmbedPage';
import { openFrom } from '../app/open';
import type { Opened } from '../app/open';
import { controls } from '../store';
import { awaitHost } from './host';
import { reopen } from '../app/reopen';

const place = document.getElementById('root');
const root = place && createRoot(place);

function mount(opened: Opened): Opened {
  root?.render(<EmbedPage {...opened} />);
  return opened;
}

// Time stands still in a figure that is scrolled out of sight.
new IntersectionObserver((seen) => controls.sleep(!seen.at(-1)?.isIntersecting)).observe(
  document.documentElement,
);

const first = openFrom(location, 'one').then(mount);
awaitHost({
  first,
  show: async (address) => mount(await reopen(address, await first)),
});
