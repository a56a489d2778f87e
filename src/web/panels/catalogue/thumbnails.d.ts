// scripts/vite/thumbnails.ts makes this module.
declare module 'virtual:thumbnails' {
  export const thumbnails: import('../../../export/thumbnails').Thumbnails;
}
