// `npm run bench -- [NAME …] [--json] [--against ENGINE]`. `hashslot bench` runs all benchmarks.
import { parseArgs } from 'node:util';
import { bench, benchmarks } from './benchmarks';

function readOptions() {
  try {
    const options = { json: { type: 'boolean' }, against: { type: 'string' } } as const;
    const { values, positionals: only } = parseArgs({ options, allowPositionals: true });
    const unknown = only.find((name) => !Object.hasOwn(benchmarks, name));
    if (unknown) throw new Error(`expected one of ${Object.keys(benchmarks).join(', ')}, not ${unknown}`);
    return { ...values, only };
  } catch (error) {
    process.stderr.write(`bench: ${(error as Error).message}\n`);
    process.exit(2);
  }
}

process.exitCode = await bench(readOptions());
