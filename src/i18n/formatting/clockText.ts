// Writes a number of seconds as a clock shows them, in every language.

const twoDigits = (count: number): string => String(count).padStart(2, '0');

/** Returns a time such as 4:05 or 1:00:00. */
export function clockText(seconds: number): string {
  const [hours, minutes] = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60];
  return `${hours > 0 ? `${hours}:${twoDigits(minutes)}` : minutes}:${twoDigits(seconds % 60)}`;
}
