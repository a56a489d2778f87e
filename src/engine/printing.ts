// Replies as redis-cli prints them, for code outside the engine. Boundary: a door; the formats are the terminal's.
export { formatPush, formatReply } from './terminal/format';
export type { Output } from './terminal/outputs';
export { cliVersion } from './operator/words';
