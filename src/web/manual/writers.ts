// Exports the generators of all static pages, so that scripts/write.mjs can bundle them once.
export { drawThumbnails } from '../../export/thumbnails';
export { writeArticles, writeTopicPictures } from '../articles/write';
export { writeGallery } from '../gallery/write';
export { writeExample } from './example';
export { writeManual } from './write';
export { writeGlossaryAndIndex } from './writeGlossaryAndIndex';
