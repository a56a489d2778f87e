// Composition root of the page: makes the parts, connects them and mounts them. Holds no logic of its own.
import { createRoot } from 'react-dom/client';
import './styles.css';
import { lessons } from './panels/page/lessons';
import { openFrom } from './panels/page/open';
import { Page } from './panels/page/Page';

lessons.load = () => import('./panels/learn');
const root = document.getElementById('root');
void openFrom(location).then((opened) => root && createRoot(root).render(<Page {...opened} />));
