// Which parameters of redis.conf in a line are accepted and change nothing. Source: SPEC X3. Boundary: directives.ts reads and
// refuses them; the terminal needs only this.
import { isIdleDirective } from '../../engine/directives';

/** Parameters whose value is several words. */
export const lists =
  /^(?:bind|save|shutdown-on-sig(?:int|term)|client-output-buffer-limit|latency-tracking-info-percentiles|oom-score-adj-values)$/;

/**
 * Converts a value from a transcript's spelling to that of redis.conf. Lists have commas
 * (`save=3600,1,300,100`); `save=no` and two quotes are the empty value.
 */
export function textOf(name: string, value: string): string {
  if (value === '""' || value === "''" || (name === 'save' && value === 'no')) return '';
  return lists.test(name) ? value.replaceAll(',', ' ') : value;
}

/** Whether `name=value` is a parameter of redis.conf that is accepted but changes nothing. */
export function isIdlePair(pair: string): boolean {
  const [, name = '', value = ''] = /^([\w-]+)=(.*)$/.exec(pair) ?? [];
  return isIdleDirective(name, textOf(name, value));
}
