// Whether a text is an IP address.

/** Accepts addresses as inet_ntop writes them. */
export const isAddress = (text: string): boolean => (text.includes(':') ? isV6(text) : isV4(text));

const isV4 = (text: string): boolean =>
  /^(?:\d{1,3}\.){3}\d{1,3}$/.test(text) &&
  text.split('.').every((part) => String(Number(part)) === part && Number(part) < 256);

/** Whether a text is an IPv6 address: eight groups, where one `::` replaces the missing ones. */
function isV6(text: string): boolean {
  const halves = text.split('::');
  const groups = halves.flatMap((half) => (half === '' ? [] : half.split(':')));
  return (
    (halves.length === 1 ? groups.length === 8 : halves.length === 2 && groups.length < 8) &&
    groups.every((group) => /^(?:0|[1-9a-f][\da-f]{0,3})$/.test(group))
  );
}
