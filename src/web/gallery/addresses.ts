// Where the gallery is, from the root of the site. Pure.
import type { Language } from '../../runs/share/languages';
import { inLanguage } from '../../runs/share/sitePaths';

export const GALLERY = 'editor/gallery/';

export const galleryFolder = (language: Language): string => inLanguage(GALLERY, language);

export const stillPath = (name: string, language: Language): string => `${GALLERY}${language}/${name}.svg`;

/** The editor, with an example open. */
export const editorPath = (name: string, language: Language): string =>
  `editor/?example=${name}${language === 'en' ? '' : `&lang=${language}`}`;
