// `hashslot/markdown-it`: for VitePress and markdown-it itself.
// oxlint-disable-next-line import/no-default-export -- plugins are default exports by convention
export { markdownItHashslot as default } from '../export/codeBlock/markdownIt';
