// What the texts of chapters are put together with, in English.
import { MOST_NAMES } from '../chapters';
import { list } from './format';

export const some = (names: readonly string[]): string =>
  list(names.length > MOST_NAMES ? [...names.slice(0, 3), 'others'] : names);
