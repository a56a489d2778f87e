// The part of gifenc that is used. It comes without types.
declare module 'gifenc' {
  export type Color = readonly number[];

  interface FrameOptions {
    /** Of the first frame, it is the palette of all. */
    readonly palette?: readonly Color[];
    /** ms */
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
