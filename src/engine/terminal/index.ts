// A terminal: redis-cli in a window, as a process inside the simulation. It exists from the first line that is typed in it:
// `terminal t1 redis-cli -c -p 7000` is an action like any other. What its screen shows are notes (prompted, typed, answered,
// printed), from which src/runs/rediscli/screen.ts makes the lines. e2e/redis/terminal has recorded sessions of the real redis-cli,
// with which a unit test and a browser test compare ours.
export { terminal } from './shell';
