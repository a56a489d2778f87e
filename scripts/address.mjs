// `npm run address -- OWNER/NAME [SITE]`: writes the addresses of the repository and the site into package.json and
// the README of the current folder. It is a step of docs/publishing.md, and may be repeated after a move.
import { readFileSync, writeFileSync } from 'node:fs';
import { siteAddress } from './articles.mjs';

const USAGE = `usage: npm run address -- OWNER/NAME [SITE]

Writes the addresses of the repository and the site into package.json and README.md.

  OWNER/NAME  the repository on GitHub
  SITE        the site, such as https://your.site/hashslot/ (the repository's address on GitHub Pages)`;

const CLONE_LINE = /^git clone .*$/m;
/** The start of the README's row of links, with the link to the site if it has one. */
const SITE_LINK = /^(?:\*\*\[Try it.*?\*\* · )?(?=\[Tutorial\])/m;

/**
 * @param {string} message
 * @returns {never}
 */
function fail(message) {
  console.error(message);
  process.exit(2);
}

const [repository = '', given, ...others] = process.argv.slice(2);
const [, owner, name] = /^([a-z\d][\w-]*)\/([\w.-]+?)(?:\.git)?$/i.exec(repository) ?? [];
if (!owner || !name || others.length > 0 || (given && !/^https?:$/.test(URL.parse(given)?.protocol ?? '')))
  fail(USAGE);

const host = `${owner.toLowerCase()}.github.io`;
// A repository with the name of its host is served at the root.
const homepage = siteAddress(given) ?? `https://${host}/${name.toLowerCase() === host ? '' : `${name}/`}`;
const url = `https://github.com/${owner}/${name}.git`;

const readme = readFileSync('README.md', 'utf8');
if (!CLONE_LINE.test(readme) || !SITE_LINK.test(readme))
  fail('README.md needs a line that begins with "git clone", and one that begins with "[Tutorial]".');
const manifest = {
  ...JSON.parse(readFileSync('package.json', 'utf8')),
  repository: { type: 'git', url: `git+${url}` },
  homepage,
};

writeFileSync('package.json', `${JSON.stringify(manifest, null, 2)}\n`);
writeFileSync(
  'README.md',
  readme
    .replace(CLONE_LINE, `git clone ${url} hashslot`)
    .replace(SITE_LINK, () => `**[Try it in your browser](${homepage})** · `),
);
console.log(`package.json and README.md name the repository ${url} and the site ${homepage}`);
