// The tables of docs/reference/audit.md. The compiler asks for each new field of the report, and audit.long.test.ts for those inside.
import type { Report } from '../../src/audit/cli/report.ts';
import { clusterParameters, serverParameters } from '../../src/audit/cli/live/parameters.ts';
import { codes, described, table } from './markdown.ts';
import type { Regions } from './markdown.ts';

const fields: Readonly<Record<keyof Report, string>> = {
  format: '`"hashslot audit"`',
  version: '`1`',
  by: 'the release of Hashslot',
  rules: 'the versions whose rules apply, such as `Redis 7.0 + Redis 8.8`',
  deployment: '`cluster`, `sentinel` or `replication`',
  managed: 'the name of a managed service, or null',
  exitCode: 'the [exit code](../your-cluster.md#fail-the-build)',
  failures: 'the reasons for code 1, as sentences',
  notJudged: 'what could not be judged, as sentences',
  verdict:
    '`type` (`downNow`, `failingOver`, `reportedDown`, `unreached`, `twoMasters`, `unexplained`, `managed`, `fatal`, `survives`), `title`, `text`, `guess`',
  placed: '`hosts` and `zones`: whether they are known for every server',
  servers:
    'each with `name`, `role`, `master`, `ip`, `port`, `host`, `zone`, `down`, and `standIn` for a substitute that only the simulation has; unknown values are null',
  losses:
    'each with `of` (`master`, `replica`, `sentinel`, `host`, `zone`, `pair`), `cases` (each a `place` and its `servers`), `end` (`down`, `lost` if an empty replica takes over, `back`, `fine`, `unknown`), `rule`, `title`, `text`, `reason`, `runs`, `stuck` (runs that stayed down), and `outage`: null without runs, else `median`, `low`, `high` and `worst` in microseconds, null for never',
  findings:
    'each with `type`, `severity` (`down`, `risk`, `hint`), `label`, `title`, `text`, `todo`, `commands`, and `afterwards`: the end of `todo` that follows the commands',
  fix: '`outcome` (`needless`, `complete`, `partial`, `impossible`, `down`, `openSlot`, `managed`, `blocked`), `text`, `commands` (each with a `text`), and the sentences `stillFatal` and `missing`',
  assumptions:
    'each with `key`, `value`, `text`, `servers`, `guess`, `decides`, `answered`, `allowed` (values for `--assume`), `ask` (a command) and `shell` (lines that collect all versions)',
  ignored: 'facts that no result uses, each with `what` and `name`',
  unread: 'lines that were not understood, each with `place` and `why`',
  refused: 'commands that the server refused',
  logs: 'null without [logs](../your-cluster.md#read-your-logs), else `open` (they end in trouble), `outcomes`, `remarks`, `processes`, `events` (those with a time), `lines` and `unknown`',
};

export const audit: Regions = {
  parameters: table(
    ['server', 'parameters'],
    [
      ['of a cluster', codes(clusterParameters)],
      ['all but sentinels', codes(serverParameters)],
    ],
  ),
  json: described(['field', 'value'], fields),
};
