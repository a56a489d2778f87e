// The editor's entry. What an entry imports statically counts as the beginning of a page (vite.config.ts), and would weigh on
// the first visit of the playground. So this imports everything later.
import './styles.css';

const root = document.getElementById('root');
import('./start').then(({ start }) => root && start(root)).catch(reportError);
