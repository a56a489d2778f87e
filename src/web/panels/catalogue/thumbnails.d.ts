// scripts/vite/thumbnails.ts makes this module.
declare module 'virtual:thumbnails' {
  // oxlint-disable-next-line typescript/consistent-type-imports -- an ambient module cannot have a relative import statement
  export const thumbnails: import('../../../export/thumbnails').Thumbnails;
}
