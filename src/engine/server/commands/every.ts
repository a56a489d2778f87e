// The simulated commands of a plain server. Boundary: lookup.ts knows which of them a version has, and stands in for the others.
import * as catalogue from './catalogue';
import type { Library } from './table';

export const everyCommand: Readonly<Library> = new Map(
  Object.values(catalogue)
    .flat()
    .map((each) => [each.name, each] as const),
);
