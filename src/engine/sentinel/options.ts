// The names of a group's options, in SENTINEL SET and in sentinel.conf. Source: SPEC Q20.
import { traitsOf } from '../versions';
import type { Turn } from './turn';

/** In lower case, and under the name that it has in 7.0. */
export function optionNamed({ process }: Turn, word: string): string {
  const name = word.toLowerCase();
  return name === traitsOf(process.server).rebootOption ? 'master-reboot-down-after-period' : name;
}
