// The type of the virtual module with the catalogue's thumbnails, which scripts/vite/thumbnails.ts generates.
declare module 'virtual:thumbnails' {
  // oxlint-disable-next-line typescript/consistent-type-imports -- an ambient module cannot have a relative import statement
  export const thumbnails: import('../../../figures/page/lazy.ts').Thumbnails;
}
