// Saves one value and reads it back. Source: SPEC D16; rdbLoadObject.
import type { Parameters } from '../config/parameters';
import type { Entry } from '../keyspace/dataset';
import { readValue } from './read';
import { writeObject } from './write';

export const readBack = ({ value, encoding }: Entry, parameters: Parameters): Entry['value'] =>
  readValue({ text: writeObject({ value, encoding }), at: 0 }, parameters);
