// How redis-cli is started for a server. A command may follow on the same line.
export function openingLine({ address }: { readonly address: string }, follows = false): string {
  const colon = address.lastIndexOf(':');
  const ip = address.slice(0, colon);
  const options = [...(follows ? ['-c'] : []), ...(ip === '127.0.0.1' ? [] : ['-h', ip])];
  return ['redis-cli', ...options, '-p', address.slice(colon + 1)].join(' ');
}
