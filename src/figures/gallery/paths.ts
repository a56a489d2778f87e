// The paths of the gallery's pages and pictures, relative to the root of the site. Pure.
import type { Language } from '../../runs/languages.ts';
import { inLanguage } from '../../runs/urls/sitePaths.ts';

export const GALLERY_PATH = 'editor/gallery/';

export const galleryFolder = (language: Language): string => inLanguage(GALLERY_PATH, language);

export const stillPath = (name: string, language: Language): string =>
  `${GALLERY_PATH}${language}/${name}.svg`;

/** Returns the path that opens an example in the editor. */
export const editorPath = (name: string, language: Language): string =>
  `editor/?example=${name}${language === 'en' ? '' : `&lang=${language}`}`;
