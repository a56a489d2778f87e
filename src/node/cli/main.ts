// The program `hashslot`: reads its arguments, runs one command, sets the exit code.
// Boundary: Node only. Each command has a file of its own; nothing here knows the engine.
import manifest from '../../../package.json' with { type: 'json' };
import '../fromSources.ts';
import { argumentsOf, helpOf } from './command.ts';
import { commands } from './commands.ts';
import { UsageError, withoutSecret } from './options.ts';
import type { Arguments } from './options.ts';
import { continueAfterBrokenPipe, warn, watchOutput } from './output.ts';

type Name = keyof typeof commands;

/** The function of each command. It is loaded lazily, so that the help needs no engine. */
const handlers: Readonly<Record<Name, (args: Arguments) => Promise<number>>> = {
  run: async (args) => (await import('./run.ts')).run(args),
  figure: async (args) => (await import('../../figures/cli/figure.ts')).figure(args),
  lesson: async (args) => (await import('../../lessons/cli/lesson.ts')).lesson(args),
  check: async (args) => (await import('../../lessons/cli/check.ts')).check(args),
  study: async (args) => (await import('./study/study.ts')).study(args),
  score: async (args) => (await import('../../design/cli/score.ts')).score(args),
  audit: async (args) => (await import('../../audit/cli/audit.ts')).audit(args),
  swarm: async (args) => (await import('./swarm/swarm.ts')).swarm(args),
  serve: async (args) => (await import('./serve.ts')).serve(args),
  open: async (args) => (await import('./open.ts')).open(args),
  site: async (args) => (await import('./site.ts')).site(args),
  bench: async ({ flags }) => (await import('./bench/benchmarks.ts')).bench({ json: flags.has('json') }),
};

/** The commands whose exit code is a result, so they run to their end even if the output is closed. */
const checks: readonly string[] = ['lesson', 'audit', 'swarm'];

const FOOTER = `
hashslot COMMAND -h prints the help of one command, and hashslot --version the version.
Exit code: 0; 1 if a run of the swarm failed, a run matches --fail, an audit fails, a lesson does not hold or the simulation broke;
2 for wrong arguments or a file that cannot be read; 3 if an audit cannot be judged; 130 if a study was interrupted.
The manual begins at docs/README.md in the package.
`;

const isCommand = (word: string): word is Name => Object.hasOwn(commands, word);

function help(topic = ''): string {
  if (isCommand(topic)) return helpOf([[`hashslot ${topic}`, commands[topic]]]);
  return helpOf(Object.entries(commands).map(([name, command]) => [`hashslot ${name}`, command])) + FOOTER;
}

async function main(argv: readonly string[]): Promise<number> {
  const [name, ...rest] = argv;
  if (name === undefined) {
    process.stderr.write(help());
    return 2;
  }
  if (checks.includes(name)) continueAfterBrokenPipe();
  if (name === 'help' || argv.includes('-h') || argv.includes('--help'))
    process.stdout.write(help(argv.find(isCommand)));
  else if (['version', '--version', '-v', '-V'].includes(name))
    process.stdout.write(`hashslot ${manifest.version}\n`);
  else if (isCommand(name)) return handlers[name](argumentsOf(commands[name], rest));
  else throw new UsageError(`there is no command ${withoutSecret(name)}; see hashslot --help`);
  return 0;
}

watchOutput();

try {
  process.exitCode = await main(process.argv.slice(2));
} catch (error) {
  if (!(error instanceof UsageError)) throw error;
  warn([error.message]);
  process.exitCode = 2;
}
