// The program `hashslot`: reads its arguments, runs one command, sets the exit code.
// Boundary: Node only. Each command has a file of its own; nothing here knows the engine.
import { isMainThread, workerData } from 'node:worker_threads';
import { bench } from './bench/benchmarks';
import { version } from '../../../package.json';
import { check } from './check';
import { lesson } from './lesson';
import { open } from './open';
import { parseArguments, UsageError } from './options';
import { run } from './run';
import { serve } from './serve';
import { study } from './study/study';
import { answerTasks } from './study/threads';
import { answerSeeds, swarm } from './swarm/swarm';

const USAGE = `usage: hashslot run FILE [--seed N] [--json] [--ledger CSV] [--seeds A..B] [--encoding E]
       hashslot lesson FILE [--seeds A..B] [--encoding E]
       hashslot check FILE [--lesson FILE] [--numbers A..B] [--json | --csv] [--encoding E]
       hashslot study FILE [--runs N] [--vary NAME=A,B] [--fail "lost > 0"] [--json | --csv] …
       hashslot study --from NODES --lose NAME,… · study --merge SHARD …
       hashslot swarm [--seeds N] [--from N] [--limit SECONDS]
       hashslot serve [--deployment WORLD] [--masters N] [--replicas N] [--port N] [--control PORT] …
       hashslot open
       hashslot bench [--json]
       hashslot --version

run     runs a transcript (- is standard input) and prints it with its results
        --seed N      uses this seed instead of the transcript's
        --json        prints one JSON object for each note, and one at the end of the run
        --encoding E  reads FILE as cp949, latin1 or another encoding; UTF-8 and UTF-16 need no name
        --ledger CSV  writes all acknowledged writes, and what became of them, to this file
        --seeds A..B  runs it once for each of these seeds
lesson  lives through a lesson, and prints each answer and goal in it that is wrong, with its line
        --seeds A..B  uses these seeds (1..40)
check   replays the runs that a class has handed in, and prints a row for each link in FILE
        --lesson FILE    judges by your own lesson
        --numbers A..B   names runs with another number than these
        --json, --csv    prints JSON objects, or a table for a spreadsheet
study   runs a transcript under many seeds, and prints how long it was down, what was lost and who took over
        --runs N, --from-seed N  how many seeds (1000), and the first (1)
        --vary NAME=A,B  compares values of a setting of the first line, under the same seeds
        --from F --lose NAME,…  loses servers or a zone of the cluster that F describes: what CLUSTER NODES prints, or
                      redis://[user:password@]host:port; --zones az-* says how names tell the zone
                      --user U --pass P (or REDISCLI_AUTH) --tls --cacert FILE --insecure
        --fail LIMIT  ends with 1 if a run matches, such as "outage > 20s", and prints the worst one as a transcript
        --json, --csv  prints a JSON object for each run and one at the end, or a table for a spreadsheet
        --threads N   number of threads (all cores)
        --keep FILE   keeps each finished run there; the same command goes on where it was stopped
        --shard 3/16  does a sixteenth of the runs, and prints them for --merge FILE …
swarm   makes a random world, faults and operations from each seed, and checks that the world recovers
        --seeds N     number of seeds (100)
        --from N      first seed (1)
        --limit S     time limit for each seed, in seconds of real time (120)
serve   runs a simulated Redis in real time behind real TCP ports, one for each server, until Ctrl-C
        --deployment  cluster (default), standalone, replication or sentinel
        --port N      port of the first server (7000); sentinels listen from 26379 on
        --control N   port for POST /act, GET /state, /notes and /timeline (--port + 100)
        --host H      address that servers listen on (127.0.0.1); 0.0.0.0 and :: mean all addresses
        --ip A        address that servers announce to clients (the host; for 0.0.0.0 and ::, this machine)
        --servers FILE  the servers that a transcript lists, or that the output of a real cluster names
        --join IP:PORT  n1 joins the real cluster of this node; bus ports are real, too (--port + 10000)
        --NAME VALUE  any other setting of a transcript's first line: --masters 3 --replicas 1 --seed 7
                      --formed no --spares 2 --cluster-node-timeout 2000 (or --node-timeout) --appendonly yes …
open    serves the page on a free port of this machine, and prints its address
bench   measures speed and size, and prints one figure a line

Exit code: 0, 1 if a run of the swarm failed, a run matches --fail, a lesson does not hold or the simulation broke, 2 for a file
that cannot be read or wrong arguments.
`;

async function main(argv: readonly string[]): Promise<number> {
  const [command, ...rest] = argv;
  if (
    command === undefined ||
    command === 'help' ||
    argv.some((word) => word === '-h' || word === '--help')
  ) {
    (command === undefined ? process.stderr : process.stdout).write(USAGE);
    return command === undefined ? 2 : 0;
  }
  if (command === 'version' || command === '--version' || command === '-v' || command === '-V') {
    process.stdout.write(`hashslot ${version}\n`);
    return 0;
  }
  switch (command) {
    case 'run':
      return run(
        parseArguments(rest, { files: 1, flags: ['json'], values: ['seed', 'seeds', 'ledger', 'encoding'] }),
      );
    case 'check':
      return check(
        parseArguments(rest, {
          files: 1,
          flags: ['json', 'csv'],
          values: ['lesson', 'numbers', 'encoding'],
        }),
      );
    case 'lesson':
      return lesson(parseArguments(rest, { files: 1, flags: [], values: ['seeds', 'encoding'] }));
    case 'study':
      return study(rest);
    case 'swarm':
      return swarm(parseArguments(rest, { files: 0, flags: [], values: ['seeds', 'from', 'limit'] }));
    case 'serve':
      return serve(rest);
    case 'open':
      parseArguments(rest, { files: 0, flags: [], values: [] });
      return open();
    case 'bench':
      return bench({
        json: parseArguments(rest, { files: 0, flags: ['json'], values: [] }).flags.has('json'),
      });
    default:
      throw new UsageError(`there is no command ${command}; see hashslot --help`);
  }
}

// A reader such as head or less may close the pipe early, which is no error.
process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  process.exit(error.code === 'EPIPE' ? 0 : 1);
});

if (!isMainThread && workerData) answerTasks(workerData.study);
else if (!isMainThread) answerSeeds();
else
  try {
    process.exitCode = await main(process.argv.slice(2));
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    process.stderr.write(`hashslot: ${error.message}\n`);
    process.exitCode = 2;
  }
