// The entry point of index.html. It starts the services, opens the run that the URL names, and mounts the
// page.
import { createRoot } from 'react-dom/client';
import './styles.css';
import { followMarks } from '../store/marks';
import { startOffline } from '../store/offline';
import { lessons } from '../ui/lessons';
import { openFrom } from './open';
import { Page } from './Page';

lessons.load = () => import('../panels/learn');
startOffline();
followMarks();
const root = document.getElementById('root');
void openFrom(location).then((opened) => root && createRoot(root).render(<Page {...opened} />));
