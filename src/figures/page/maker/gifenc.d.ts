// Type declarations for the functions of gifenc that are used. The package has none.
declare module 'gifenc' {
  export type Color = readonly number[];

  interface FrameOptions {
    /** The colour palette. The first image's is the global one. */
    readonly palette?: readonly Color[];
    /** How long the image is shown, in ms. */
    readonly delay: number;
    readonly transparent: boolean;
    readonly transparentIndex: number;
    readonly dispose: number;
  }

  export function GIFEncoder(): {
    writeFrame(indexes: Uint8Array, width: number, height: number, options: FrameOptions): void;
    finish(): void;
    bytes(): Uint8Array<ArrayBuffer>;
  };
  export function quantize(rgba: Uint8Array, most: number): Color[];
  export function nearestColorIndex(palette: readonly Color[], color: Color): number;
}
