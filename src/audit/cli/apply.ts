// The command line that runs the script of a fix with the login of this audit. Boundary: it never prints a password.
import type { Fix } from '../fix/index.ts';
import { isAddress, placeIn } from './live/place.ts';
import type { Arguments } from '../../node/cli/options.ts';

const quote = (word: string): string =>
  /^[\w./:@-]+$/.test(word) ? word : `'${word.replaceAll("'", String.raw`'\''`)}'`;

export function howToApply(
  script: string,
  { steps }: Pick<Fix, 'steps'>,
  args: Arguments,
): readonly string[] {
  const address = args.files.find(isAddress);
  const { user = null, password = null, tls = null } = address === undefined ? {} : placeIn(address, args);
  const [cacert, cert, key = cert, sni] = ['cacert', 'cert', 'key', 'sni'].map((name) =>
    args.values.get(name),
  );
  const options = [
    ...(tls ? ['--tls'] : []),
    ...(tls?.insecure ? ['--insecure'] : []),
    ...Object.entries({ cacert, cert, key, sni, user }).flatMap(([name, value]) =>
      value ? [`--${name}`, value] : [],
    ),
  ];
  const variable = options.length > 0 ? `CLI_OPTIONS=${quote(options.join(' '))} ` : '';
  return [
    `To apply it: ${variable}sh ${quote(script)}`,
    password !== null && 'Export the password of the servers as REDISCLI_AUTH first.',
    options.some((word) => /\s/.test(word)) && 'CLI_OPTIONS is split at spaces, so use paths without any.',
    steps.some(({ argv }) => argv[0] === 'SENTINEL') &&
      'CLI_OPTIONS and REDISCLI_AUTH are for the servers. If the sentinels have another login, set SENTINEL_OPTIONS and SENTINEL_AUTH, too; empty for none.',
  ].flatMap((line) => line || []);
}
