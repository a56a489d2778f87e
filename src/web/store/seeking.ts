// Dragging over the timeline asks for instants faster than they can be shown. Each waits until the one before is there, and only
// the last of those that wait is sent. Boundary: sends nothing by itself.

interface Seeking {
  want(at: number): void;
  /** A frame has come with the instant that was asked for. */
  onArrival(): void;
  /** Sends the instant that waits, because another message is to follow. */
  hurry(): void;
  /** Another run is shown. */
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
