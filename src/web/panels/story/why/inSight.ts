// An answer arrives in parts, after the click. Each part brings the question and what is there of the answer into sight.
export const intoSight = (part: HTMLElement | null): void =>
  part?.closest('.note, .why-replica')?.scrollIntoView({ block: 'nearest' });
