// Parameters of redis.conf in a line, both ways: save=3600,1,300,100. Source: the transcript format; redis.conf 7.0.
// Boundary: the engine says which values are valid.
import { wrongDirective } from '../../engine/directives';
import { lists, textOf } from './idle';
import { TranscriptSyntaxError } from './script';
import { printValue } from './settings';

const NOT_SIMULATED = 'not simulated'; // the engine's own refusals begin with this

export function parseDirective(name: string, value: string, column: number): string {
  const text = textOf(name, value);
  const wrong = wrongDirective({ [name]: text });
  if (wrong?.allowed.startsWith(NOT_SIMULATED))
    throw new TranscriptSyntaxError(column, `${name}: ${value} is ${wrong.allowed}`);
  if (wrong) throw new TranscriptSyntaxError(column, `${name}: ${wrong.allowed}, not ${value}`);
  return text;
}

export const printDirective = ([name, text]: readonly [string, string]): string =>
  `${name}=${name === 'save' && text === '' ? 'no' : lists.test(name) ? text.replaceAll(' ', ',') : printValue(text)}`;
