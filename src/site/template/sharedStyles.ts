// The CSS with which the style sheet of every written page begins: the site's fonts and controls, then its colours and text.
import fonts from '../../scene/draw/fonts.css?raw';
import controls from '../../web/ui/styles/controls.css?raw';
import prose from './prose.css?raw';

export const sharedStyles = fonts + controls + prose;
