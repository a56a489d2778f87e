// IP addresses as getaddrinfo reads and prints them. Source: inet_aton, inet_pton, inet_ntop.

/** The address in its usual form; null when the text is a name, or nothing. */
export const numericHost = (host: string): string | null => (host.includes(':') ? ipv6 : ipv4)(host);

/**
 * Parses an IPv4 address of up to four numbers, each decimal, octal or hexadecimal. The last one fills all
 * bytes that are left.
 */
function ipv4(host: string): string | null {
  const parts = host.split('.');
  if (parts.length > 4 || !parts.every((part) => /^(?:0x[\da-f]+|0[0-7]*|[1-9]\d*)$/i.test(part)))
    return null;
  const numbers = parts.map((part) => (/^0\d/.test(part) ? Number.parseInt(part, 8) : Number(part)));
  const rest = numbers.pop() ?? 0;
  if (numbers.some((number) => number > 255) || rest >= 256 ** (4 - numbers.length)) return null;
  const bytes = [3, 2, 1, 0].map((place) => Math.floor(rest / 256 ** place) % 256);
  return [...numbers, ...bytes.slice(numbers.length)].join('.');
}

/**
 * Returns an IPv6 address in its usual form, without its longest row of zeros. Zones (`fe80::1%lo`) do not
 * exist here.
 */
function ipv6(given: string): string | null {
  const host = given.toLowerCase();
  if (/^::ffff:\d+\.\d+\.\d+\.\d+$/.test(host)) {
    const low = ipv4(host.slice('::ffff:'.length));
    return low && `::ffff:${low}`;
  }
  const halves = host.split('::').map((half) => (half === '' ? [] : half.split(':')));
  const [before = [], after = []] = halves;
  const left = 8 - before.length - after.length;
  if (halves.length > 2 || (halves.length === 2 ? left < 1 : left !== 0)) return null;
  if (![...before, ...after].every((group) => /^[\da-f]{1,4}$/.test(group))) return null;
  const groups = [...before, ...Array<string>(left).fill('0'), ...after];
  const text = groups.map((group) => Number.parseInt(group, 16).toString(16)).join(':');
  const [longest] = (text.match(/(?:^|:)0(?::0)+(?::|$)/g) ?? []).toSorted((a, b) => b.length - a.length);
  return longest === undefined ? text : text.replace(longest, '::');
}
