// The program behind `npm run bench`; `hashslot bench` does the same.
import { bench } from './benchmarks';
import { parseArguments } from '../options';

process.exitCode = bench(parseArguments(process.argv.slice(2), { files: 0, flags: ['json'], values: [] }));
