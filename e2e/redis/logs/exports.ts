// Writes recorded logs again, in the forms in which people export them. Boundary: it shares no code with the reader.

export type Files = readonly (readonly [name: string, text: string])[];

interface Row {
  readonly who: string;
  /** A line without a stamp has the time and the pid of the line above. */
  readonly at: number;
  readonly pid: string;
  readonly text: string;
  readonly message: string;
}

const STAMP = /^(\d+):[MSCX] (\d\d \w{3} \d{4} \S+) . ?/;

function rowsOf([who, log]: Files[number]): Row[] {
  let at = 0;
  let pid = '';
  return log
    .trimEnd()
    .split('\n')
    .map((text) => {
      const [stamp = '', own, time] = STAMP.exec(text) ?? [];
      if (own) [at, pid] = [Date.parse(`${time} UTC`), own];
      return { who, at, pid, text, message: text.slice(stamp.length) };
    });
}

const iso = ({ at }: Row): string => new Date(at).toISOString();
const bsd = (row: Row): string =>
  new Date(row.at).toUTCString().replace(/^\w+, (\d+) (\w+) \d+ (\S+).*/, '$2 $1 $3');
const quoted = (text: string): string => `"${text.replaceAll('"', '""')}"`;
const cell = (text: string): string => (/[",;\n]/.test(text) ? quoted(text) : text);
const lines = (rows: readonly Row[], print = ({ text }: Row) => text): string =>
  `${rows.map((row) => print(row)).join('\n')}\n`;
const scrambled = (number: number): number => Math.imul(number % 1e9, 0x9e_37_79_b1) >>> 0;
const json = JSON.stringify;

type Form = (files: Files) => Files;
type Print = (rows: readonly Row[]) => string;

const each =
  (print: Print): Form =>
  (files) =>
    files.map((file) => [file[0], print(rowsOf(file))]);

/** All in one file, by time. In its container, each server has pid 1. */
const merged =
  (print: Print): Form =>
  (files) => {
    const rows = files.flatMap(rowsOf).toSorted((a, b) => a.at - b.at);
    const servers = new Set(rows.flatMap(({ text }) => /^(\d+):[MSX]/.exec(text)?.[1] ?? []));
    const contained = (text: string): string =>
      text.replace(/^\d+(?=:)/, (pid) => (servers.has(pid) ? '1' : pid));
    return [['export', print(rows.map((row) => ({ ...row, text: contained(row.text) })))]];
  };

const fluent = (row: Row) => ({
  log: `${row.text}\n`,
  stream: 'stdout',
  kubernetes: { host: 'node-a', container_name: 'redis', pod_name: row.who },
});

/** The log formats that keep all that a line says. */
export const wholeForms: Readonly<Record<string, Form>> = {
  'CR alone': each((rows) => lines(rows).replaceAll('\n', '\r')),
  CRLF: each((rows) => lines(rows).replaceAll('\n', '\r\n')),
  'copied from a ticket': each((rows) => lines(rows).replaceAll(' ', '\u00a0').replaceAll("'", '’')),
  'newest first': each((rows) => lines(rows.toReversed())),
  'sorted by a spreadsheet, newest first': merged((rows) =>
    lines(
      rows.toSorted((a, b) => b.at - a.at),
      (row) => `${iso(row)}\t${row.who}\t${row.text}`,
    ),
  ),
  'the later half first': each((rows) => {
    const middle = rows[rows.length >> 1]?.at ?? 0;
    return lines(rows.toSorted((a, b) => Number(a.at < middle) - Number(b.at < middle)));
  }),
  'in no order': merged((rows) =>
    lines(
      rows.toSorted((a, b) => scrambled(a.at) - scrambled(b.at)),
      (row) => `${row.who}  | ${row.text}`,
    ),
  ),
  'CSV with quotes': merged(
    (rows) =>
      `"time","pod","message"\n${lines(rows, (row) => [iso(row), json(row.who), row.text].map(quoted).join())}`,
  ),
  'CSV of CloudWatch': merged(
    (rows) =>
      `timestamp,message,logStreamName\n${lines(rows, (row) => [row.at, cell(row.text), row.who].join())}`,
  ),
  'CSV with a title, semicolons and Korean headings': merged(
    (rows) =>
      `장애 로그\n\n시각;서버;내용\n${lines(rows, (row) => [iso(row), row.who, cell(`${row.text}\n`)].join(';'))}`,
  ),
  'CSV with labels in one cell': merged(
    (rows) =>
      `labels,Line\n${lines(rows, ({ who, text }) => [json({ app: 'redis', pod: who }), text].map(quoted).join())}`,
  ),
  'JSON in CSV': merged(
    (rows) => `@timestamp,@message\n${lines(rows, (row) => `${iso(row)},${quoted(json(fluent(row)))}`)}`,
  ),
  'JSON lines': merged((rows) => lines(rows, (row) => json(fluent(row)))),
  "Docker's file": each((rows) =>
    lines(rows, (row) => json({ log: `${row.text}\n`, stream: 'stdout', time: iso(row) })),
  ),
  'JSON of Grafana': merged((rows) =>
    json(
      rows
        .toReversed()
        .map(({ text, at, who }) => ({ line: text, timestamp: `${at}`, fields: { pod: who } })),
    ),
  ),
  'JSON of CloudWatch': each((rows) =>
    json({ events: rows.map(({ at, text }) => ({ timestamp: at, message: text })) }, null, 4),
  ),
  'JSON of Logs Insights': merged((rows) =>
    json({
      results: rows.map((row) =>
        Object.entries({ '@message': row.text, '@logStream': row.who }).map(([field, value]) => ({
          field,
          value,
        })),
      ),
    }),
  ),
  'JSON of Elasticsearch': merged((rows) =>
    json(
      {
        hits: {
          hits: rows.map(({ text, who }, i) => ({
            _id: `x${i}`,
            _source: { event: { original: text }, message: text, host: { name: who } },
          })),
        },
      },
      null,
      1,
    ),
  ),
  'JSON of Loki': (files) => {
    const result = files.map((file) => ({
      stream: { pod: file[0] },
      values: rowsOf(file)
        .toReversed()
        .map(({ at, text }) => [`${at}000000`, text]),
    }));
    return [['export', json({ status: 'success', data: { result } })]];
  },
  logcli: merged((rows) =>
    lines(rows.toReversed(), (row) => `${iso(row)} {container="redis", pod="${row.who}"} ${row.text}`),
  ),
  journald: merged((rows) =>
    lines(rows, (row) => `${bsd(row)} ${row.who} redis-server[${row.pid}]: ${row.text}`),
  ),
  'no year': each((rows) => lines(rows, ({ text }) => text.replace(/^(\S+ \d\d \w{3}) \d{4}/, '$1'))),
};

/** The log formats that lose the role of the writer. */
export const formsWithoutRoles: Readonly<Record<string, Form>> = {
  Windows: each((rows) => lines(rows, ({ text }) => text.replace(/^(\d+):. (\d\d \w{3}) \d{4}/, '[$1] $2'))),
  rsyslog: merged((rows) => lines(rows, (row) => `${iso(row)} ${row.who} redis[${row.pid}]: ${row.message}`)),
  'RFC 5424': merged((rows) =>
    lines(rows, (row) => `<133>1 ${iso(row)} ${row.who} cache ${row.pid} - - ${row.message}`),
  ),
  'JSON of journald': merged((rows) =>
    lines(rows, ({ at, who, pid, message }) =>
      json({
        __REALTIME_TIMESTAMP: `${at}000`,
        _HOSTNAME: who,
        SYSLOG_IDENTIFIER: 'redis',
        _PID: pid,
        MESSAGE: message,
      }),
    ),
  ),
};

/** The log formats that lose the order of lines that are close in time. */
export const roughForms: Readonly<Record<string, Form>> = {
  syslog: merged((rows) => lines(rows, (row) => `${bsd(row)} ${row.who} redis[${row.pid}]: ${row.message}`)),
  shuffled: each((rows) =>
    lines(
      [...rows.entries()].toSorted(([a], [b]) => scrambled(a ** 2) - scrambled(b ** 2)).map(([, row]) => row),
    ),
  ),
};
