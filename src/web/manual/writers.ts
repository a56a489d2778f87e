// The writers of all written pages, as one program for scripts/write.mjs.
export { writeArticles } from '../articles/write';
export { writeGallery } from '../gallery/write';
export { writeExample } from './example';
export { writeManual } from './write';
export { writeSite } from './writeSite';
