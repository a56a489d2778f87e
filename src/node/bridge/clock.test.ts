// The run's time against the machine's, on clocks that a test moves: a busy machine may stop the process between any two readings.
import { expect, onTestFinished, test } from 'vitest';
import { create } from '../../engine';
import { catchUp, follow, startClock, stopClock } from './clock';

const EPOCH = 1_767_225_600_000;

function machine(lateMs = 0) {
  /** `stalls` are the milliseconds that pass after each of the next readings. */
  const time = { ms: lateMs, stalls: [] as number[] };
  const read = (): number => {
    const { ms } = time;
    time.ms += time.stalls.shift() ?? 0;
    return ms;
  };
  const simulation = create({ rate: 0 }, 7);
  const clocks = { steadyMs: read, unixMs: () => EPOCH + Math.floor(read()) };
  const clock = startClock(simulation, { epoch: EPOCH, afterTurn() {}, onPanic() {} }, clocks);
  onTestFinished(() => stopClock(clock));
  return { time, clock, runMs: () => simulation.now / 1000 };
}

test.each([6.3, 1500])('a command has the time of its arrival, also if the process stops for %d ms', (ms) => {
  for (let reading = 0; reading < 10; reading++) {
    const { time, clock, runMs } = machine();
    Object.assign(time, { ms: 300.5, stalls: [...Array.from({ length: reading }, () => 0), ms] });
    catchUp(clock);
    expect(runMs()).toBeGreaterThanOrEqual(300.5);
    expect(runMs()).toBeLessThan(time.ms + 0.05);
    time.ms += 0.1;
    catchUp(clock);
    expect(runMs()).toBeCloseTo(time.ms, 1);
  }
});

test('a start that takes long does not leave the servers behind', () => {
  const { clock, runMs } = machine(1500);
  catchUp(clock);
  expect(runMs()).toBeCloseTo(1500, 1);
});

test('a run that cannot keep up still leaves the sockets their turns', () => {
  const { time, clock } = machine();
  Object.assign(time, { ms: 60_000, stalls: Array.from({ length: 1000 }, () => 1) });
  const took = [catchUp, catchUp, follow].map((call) => {
    const began = time.ms;
    call(clock);
    return time.ms - began;
  });
  expect(took.map((ms) => ms < 20)).toEqual([false, true, true]);
  expect(took[0]).toBeLessThan(100);
});
