// Exports the generators of all static pages, so that scripts/write.mjs can bundle them once.
export { writeArticles } from '../articles/write';
export { writeGallery } from '../gallery/write';
export { writeExample } from './example';
export { writeManual } from './write';
export { writeGlossaryAndIndex } from './writeGlossaryAndIndex';
