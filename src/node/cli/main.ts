// The program `hashslot`: reads its arguments, runs one command, sets the exit code.
// Boundary: Node only. Each command has a file of its own; nothing here knows the engine.
import { isMainThread, workerData } from 'node:worker_threads';
import { audit } from './audit/audit';
import { bench } from './bench/benchmarks';
import { version } from '../../../package.json';
import { check } from './check';
import { argumentsOf, helpOf } from './command';
import { commands } from './commands';
import { figure } from './figure';
import { lesson } from './lesson';
import { open } from './open';
import { UsageError, withoutSecret } from './options';
import type { Arguments } from './options';
import { outliveReader, warn, watchOutput } from './output';
import { run } from './run';
import { serve } from './serve';
import { site } from './site';
import { study } from './study/study';
import { answerTasks } from './study/threads';
import { answerSeeds, swarm } from './swarm/swarm';

type Name = keyof typeof commands;

const handlers: Readonly<Record<Name, (args: Arguments) => number | Promise<number>>> = {
  run,
  figure,
  lesson,
  check,
  study,
  audit,
  swarm,
  serve,
  open,
  site,
  bench: ({ flags }) => bench({ json: flags.has('json') }),
};

/** Their exit code is a result. */
const checks: readonly string[] = ['lesson', 'audit', 'swarm'];

const FOOTER = `
hashslot COMMAND -h prints the help of one command, and hashslot --version the version.
Exit code: 0; 1 if a run of the swarm failed, a run matches --fail, an audit fails, a lesson does not hold or the simulation broke;
2 for wrong arguments or a file that cannot be read; 3 if an audit cannot be judged; 130 if a study was interrupted.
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
  if (checks.includes(name)) outliveReader();
  if (name === 'help' || argv.includes('-h') || argv.includes('--help'))
    process.stdout.write(help(argv.find(isCommand)));
  else if (['version', '--version', '-v', '-V'].includes(name)) process.stdout.write(`hashslot ${version}\n`);
  else if (isCommand(name)) return handlers[name](argumentsOf(commands[name], rest));
  else throw new UsageError(`there is no command ${withoutSecret(name)}; see hashslot --help`);
  return 0;
}

watchOutput();

if (!isMainThread && workerData) answerTasks(workerData.study);
else if (!isMainThread) answerSeeds();
else
  try {
    process.exitCode = await main(process.argv.slice(2));
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    warn([error.message]);
    process.exitCode = 2;
  }
