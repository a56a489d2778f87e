// The editor's entry point, which lazy loads everything. An entry's static imports count as start-up code
// (vite.config.ts), and would add to the playground's first download.
import './styles.css';

const root = document.getElementById('root');
import('./start.tsx').then(({ start }) => root && start(root)).catch(reportError);
