// Exports the generators of all static pages, for scripts/write.mjs.
export { drawThumbnails } from '../../figures/thumbnails/index.ts';
export { writeArticles, writeTopicPictures } from '../../lessons/articles/write.ts';
export { writeGallery } from '../../figures/gallery/write.ts';
export { writeExample } from './example.ts';
export { writeManual } from './write.ts';
export { writeGlossaryAndIndex } from './writeGlossaryAndIndex.ts';
