// The sizes at which each screen is judged.
export const devices = [
  { name: 'phone', width: 390, height: 720, smallestFontPx: 12, largestFontPx: 21.6 },
  { name: 'laptop', width: 1440, height: 900, smallestFontPx: 12, largestFontPx: 21.6 },
  { name: 'present', width: 1280, height: 720, smallestFontPx: 22, largestFontPx: 28.6 },
] as const;

export type Device = (typeof devices)[number];
