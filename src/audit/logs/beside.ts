// Logs beside the output of servers: where a log names the reason for a finding, it replaces the list of usual causes.
// Boundary: only sentences change. The verdict is that of the output, which is the newer fact.
import type { Server } from '../read';
import type { FindingTexts } from '../texts/findings';
import type { OutcomeKind } from './kinds';
import { sentenceOf } from './texts';
import type { LogTexts } from './texts/shape';
import type { Outcome, Story } from './types';

const refsOf = ({ id, ip, hostname, port }: Server): string[] =>
  [id, ip && `${ip}:${port}`, hostname && `${hostname}:${port}`].flatMap((ref) => ref || []);

/** A log that does not say whose it is belongs to the only replica of the master that it names. */
function isAbout(
  story: Story,
  { names, other }: Outcome,
  server: Server,
  servers: readonly Server[],
): boolean {
  const processOf = (name: string | null | undefined) => story.processes.find((one) => one.name === name);
  const is = (name: string | null | undefined, one: Server): boolean =>
    refsOf(one).some((ref) => processOf(name)?.refs.includes(ref));
  if (servers.some((one) => is(names[0], one))) return is(names[0], server);
  const port = processOf(names[0])?.port ?? server.port;
  const master = servers.find((one) => is(other, one));
  const possible = servers.filter(
    (one) => one.port === port && (other === null || one.master === master?.name),
  );
  return possible.length === 1 && possible[0] === server;
}

export function withLoggedReasons(
  findings: FindingTexts,
  { story, servers }: { readonly story: Story; readonly servers: readonly Server[] },
  texts: LogTexts,
): FindingTexts {
  /** Null unless the logs have a reason for each of these servers. */
  function reasonFor(names: readonly string[], kinds: readonly OutcomeKind[]): string | null {
    const reasons = names.map((name) => {
      const server = servers.find((one) => one.name === name);
      return story.outcomes
        .filter((one) => server && kinds.includes(one.kind) && isAbout(story, one, server, servers))
        .flatMap(({ evidence }) => evidence)
        .findLast(({ cause, detail }) => cause !== null || detail !== '');
    });
    const known = reasons.filter((told) => told !== undefined);
    if (known.length === 0 || known.length < names.length) return null;
    return [texts.logsSay, ...new Set(known.map((told) => sentenceOf(told, texts)))].join(' ');
  }
  const ofLink = (names: readonly string[]) => reasonFor(names, ['refused', 'cannotCopy', 'unlinked']);
  return {
    ...findings,
    say: (steps) =>
      steps
        .map((step) => {
          if (typeof step === 'string') return findings.say([step]);
          if (step[0] === 'readReplicaLog') return ofLink([step[1]]) ?? findings.say([step]);
          const reason = step[0] === 'waitForLink' ? ofLink(step[1]) : null;
          return reason === null ? findings.say([step]) : `${reason} ${texts.beforeRepair}`;
        })
        .join(' '),
    of: {
      ...findings.of,
      refusesWrites(finding) {
        const row = findings.of.refusesWrites(finding);
        const reason = finding.cause === 'saveFailed' ? reasonFor(finding.servers, ['cannotSave']) : null;
        return reason === null ? row : { ...row, todo: `${reason} ${texts.afterRepair}` };
      },
    },
  };
}
