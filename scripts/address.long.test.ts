// `npm run address` on copies of the real README and package.json, whether or not they have addresses already.
import { spawnSync } from 'node:child_process';
import { copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { tempFolder } from '../src/node/cli/testdata/program.ts';
import { root } from './install.mjs';

const cwd = tempFolder();
const FILES = ['README.md', 'package.json'];
const read = (name: string, folder = cwd): string => readFileSync(join(folder, name), 'utf8');
const address = (...args: string[]) =>
  spawnSync(process.execPath, [join(root, 'scripts/address.mjs'), ...args], { cwd, encoding: 'utf8' });

beforeEach(() => {
  for (const name of FILES) copyFileSync(join(root, name), join(cwd, name));
});

test('it fills in the clone command, the link to the site and the manifest', () => {
  expect(address('Owner/name').status).toBe(0);
  const readme = read('README.md');
  expect(readme).toContain('\ngit clone https://github.com/Owner/name.git hashslot\n');
  expect(readme).toContain('\n**[Try it in your browser](https://owner.github.io/name/)** · [Tutorial]');
  expect(readme).not.toContain('ADDRESS');
  expect(JSON.parse(read('package.json'))).toEqual({
    ...JSON.parse(read('package.json', root)),
    repository: { type: 'git', url: 'git+https://github.com/Owner/name.git' },
    homepage: 'https://owner.github.io/name/',
  });
});

test.each([
  [['owner/owner.github.io'], 'https://owner.github.io/'],
  [['owner/name.git', 'https://your.site/hashslot'], 'https://your.site/hashslot/'],
])('%j replaces earlier addresses, with the site %s', (args, site) => {
  address('earlier-owner/name');
  address(...args);
  expect(read('README.md').match(/(?<=\[Try it in your browser\]\().*?(?=\))/g)).toEqual([site]);
  expect(FILES.map((name) => read(name)).join()).not.toContain('earlier-owner');
});

test.each([[[]], [['--help']], [['https://github.com/owner/name']], [['owner/name', 'your.site']]])(
  '%j prints the usage, and changes nothing',
  (args) => {
    expect(address(...args)).toMatchObject({ status: 2, stderr: expect.stringMatching(/^usage: /) });
    for (const name of FILES) expect(read(name)).toBe(read(name, root));
  },
);

test('it changes nothing if the README has lost its places for the addresses', () => {
  writeFileSync(join(cwd, 'README.md'), '# Hashslot\n');
  expect(address('owner/name')).toMatchObject({ status: 2, stderr: expect.stringContaining('git clone') });
  expect(read('package.json')).toBe(read('package.json', root));
});
