// `hashslot/remark`: for Docusaurus, Astro, MDX and remark itself.
// oxlint-disable-next-line import/no-default-export -- plugins are default exports by convention
export { remarkHashslot as default } from '../export/codeBlock/remark';
