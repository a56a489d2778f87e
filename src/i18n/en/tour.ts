// The texts around a tour, in English.
import type { TourTexts } from '../tour';

export const tour: TourTexts = {
  door: 'New here? A 3-minute tour',
  skip: 'Skip',
  forward: 'Fast-forward',
  playground: 'Try it in the playground',
  lessons: 'Lessons',
  puzzles: 'Puzzles',
  app: 'your app',
  server: 'Redis server',
  yes: 'yes',
  no: 'no',
};
