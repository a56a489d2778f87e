// The playground's only way into the figures. Each function loads a part of them.
export type { Thumbnails } from '../thumbnails/index.ts';
export type { PictureName } from '../thumbnails/signs.ts';
export type { FigureInput, Options } from './maker/options.ts';

export const importFigureMaker = () => import('./maker/FigureInShare.tsx');
export const importScreenPicture = () => import('./screenPicture.ts');
export const importFormatDetection = () => import('./detectFormat.ts');
