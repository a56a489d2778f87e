// Throttles seeks. Dragging over the timeline requests instants faster than they can be shown, so only one
// seek is in flight at a time, and only the newest waiting one is sent after it.
// Boundary: the caller supplies the function that sends.

interface Seeking {
  want(at: number): void;
  /** Reports that the frame for the seek in flight has arrived, and sends the waiting seek. */
  onArrival(): void;
  /** Sends the waiting seek now, so that the next message does not overtake it. */
  hurry(): void;
  /** Drops all seeks, because another run has been opened. */
  forget(): void;
  isUnderWay(): boolean;
}

export function createSeeking(ask: (at: number) => void): Seeking {
  let isAsked = false;
  let wanted: number | null = null;
  function hurry(): void {
    if (wanted !== null) ask(wanted);
    wanted = null;
  }
  return {
    want(at) {
      if (isAsked) wanted = at;
      else ask(at);
      isAsked = true;
    },
    onArrival() {
      isAsked = wanted !== null;
      hurry();
    },
    hurry,
    forget() {
      isAsked = false;
      wanted = null;
    },
    isUnderWay: () => isAsked,
  };
}
