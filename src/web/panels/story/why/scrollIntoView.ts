// A ref callback that scrolls a "Why?" question and its answer into view. The answer arrives in pieces after
// the click, so each piece calls it.
export const scrollAnswerIntoView = (part: HTMLElement | null): void =>
  part?.closest('.note, .why-replica')?.scrollIntoView({ block: 'nearest' });
