// Throttles seeks. Dragging over the timeline requests instants faster than they can be shown, so only one
// seek is in flight at a time, and only the newest waiting one is sent after it.
// Boundary: the caller supplies the function that sends.

interface SeekThrottle {
  request(at: number): void;
  /** Reports that the frame for the seek in flight has arrived, and sends the waiting seek. */
  onArrival(): void;
  /** Sends the waiting seek now, so that the next message does not overtake it. */
  flush(): void;
  /** Drops all seeks. Call it when another run has been opened. */
  reset(): void;
  isPending(): boolean;
}

export function createSeekThrottle(sendSeek: (at: number) => void): SeekThrottle {
  let isInFlight = false;
  let waitingAt: number | null = null;
  function flush(): void {
    if (waitingAt !== null) sendSeek(waitingAt);
    waitingAt = null;
  }
  return {
    request(at) {
      if (isInFlight) waitingAt = at;
      else sendSeek(at);
      isInFlight = true;
    },
    onArrival() {
      isInFlight = waitingAt !== null;
      flush();
    },
    flush,
    reset() {
      isInFlight = false;
      waitingAt = null;
    },
    isPending: () => isInFlight,
  };
}
