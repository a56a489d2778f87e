// The CSS with which the style sheet of every written page begins: the site's controls, then its colours and text.
import controls from '../../web/ui/styles/controls.css?raw';
import prose from './prose.css?raw';

export const sharedStyles = controls + prose;
