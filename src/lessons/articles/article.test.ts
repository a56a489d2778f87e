// A written lesson as text: what a reader without JavaScript gets.
import { expect, test } from 'vitest';
import { parseLesson } from '../format/parse.ts';
import { isMistake } from '../../runs/transcript/index.ts';
import { blocksHtml } from '../format/markupHtml.ts';
import { articlePage } from './article.ts';
import type { Article, StepFigure } from './article.ts';
import { contentsPage } from './contents.ts';
import type { SiteConfig } from '../../site/template/pageTemplate.ts';
import { english } from '../../i18n/index.ts';
import { articles as koreanTexts } from '../../i18n/ko/articles.ts';
import { articleTextsOf } from '../../i18n/lazy/articles.ts';

const unknown: SiteConfig = { address: null, icon: '<link rel="icon" href="data:," />' };

function lessonOf(text: string): Article['lesson'] {
  const lesson = parseLesson(text);
  if (isMistake(lesson)) throw new Error(lesson.message);
  return lesson;
}

const lesson = lessonOf(`# A <b>master</b> & "its" replica (8 minutes)

What \`SET a <b>\` does.

\`\`\`world
cluster masters=3 replicas=1 seed=7
\`\`\`

Read **this** & that.

---

? Who is master?
- n1 <old>
- * n4 \`new\` {n4 master}

\`\`\`do Kill n1
kill n1
run for=1s
\`\`\`

That is <why>.

3. See [slots].
4. [Quoted](./a"b 'c"d')

## Your turn

Stop n1.

[slots]: ?lesson=slots

\`\`\`goal
n1 dead
\`\`\`

hint: Use \`kill\`.

\`\`\`solution
kill n1
\`\`\``);

const figure: StepFigure = {
  step: 2,
  view: 'flow',
  headline: 'n4 is "new" & <master>',
  line: 'Since 2 s.',
  seen: 'n1: dead. n4: master.',
  wide: '',
  narrow: '',
  run: 'd1:4.abcd',
  until: '8s',
};

const article: Article = {
  language: 'en',
  texts: articleTextsOf(english),
  name: 'lost',
  lesson,
  opening: { seen: 'n1: master.', wide: '', narrow: '' },
  figures: [figure],
  solutions: [[], [], [{ text: 'Type:', lines: ['redis-cli -p 7000 SHUTDOWN'] }]],
  place: 2,
  count: 3,
  before: { name: 'moved', title: 'Moved' },
  next: { name: 'night', title: 'A night & a day' },
};
const page = articlePage(article, unknown);
const linksIn = (html: string) => [...html.matchAll(/(?:href|src)="([^"]+)"/g)].map(([, address]) => address);

test('text stays text, and code and bold words are marked', () => {
  expect(blocksHtml(['`**a**` **b <i>** & `c`'], {})).toBe(
    '<p><code>**a**</code> <strong>b &lt;i&gt;</strong> &amp; <code>c</code></p>',
  );
  expect(page).toContain(
    '<title>A &lt;b&gt;master&lt;/b&gt; &amp; &quot;its&quot; replica · Redis simulator · Hashslot</title>',
  );
  expect(page).toContain('<meta name="description" content="What SET a &lt;b&gt; does." />');
  expect(page).not.toMatch(/<b>master|<old>|<why>|<master>/);
});

test('the story is told in its order: question, what is done, picture, why', () => {
  const order = ['Read', 'Who is master?', 'n1 &lt;old&gt;', 'Show the answer', 'Kill n1'];
  const later = ['2.svg', 'That is', 'Your turn', 'Your goal', 'Stop n1.', 'Hint 1', 'Show a solution'];
  const places = [...order, ...later].map((text) => page.indexOf(text, page.indexOf('<main>')));
  expect(places).toEqual(places.toSorted((a, b) => a - b));
  expect(places).not.toContain(-1);
  expect(page).not.toContain('run for=');
  expect(page).toContain('<summary>Show the answer</summary><p>n4 <code>new</code></p>');
});

test('the starting world stands under the title, and the goal is not code', () => {
  expect(page).toMatch(/<\/h1>\n<div class="opening"><picture>.*?<img src="0\.svg"[^>]* alt="n1: master\."/s);
  expect(page).not.toContain('n1 dead');
});

test('the picture of a result, its caption and its explanation are folded away with the answer', () => {
  const unfolded = page.replaceAll(/<details>.*?<\/details>/gs, '');
  expect(unfolded).toContain('Who is master?');
  expect(unfolded).not.toMatch(/2\.svg|n4 is|That is/);
});

test('lists and links are formatted, and relative links start at the root of the site', () => {
  expect(page).toContain('<ol start="3"><li>See <a href="../../?lesson=slots">slots</a>.</li>');
  expect(page).toContain('<a href="../.././a&quot;b" title="c&quot;d">Quoted</a>');
  expect(page).not.toContain('[slots]');
});

test('headings are in order, and there is one title', () => {
  expect([...page.matchAll(/<h(\d)/g)].map(([, level]) => level)).toEqual(['1', '2']);
});

test('the figure has a picture for readers without JavaScript', () => {
  expect(page).toMatch(/<hashslot-player run="d1:4.abcd" until="8s" view="flow" lang="en" loading="click"/);
  expect(page).toContain('alt="n1: dead. n4: master."');
  expect(page).toContain('title="n4 is &quot;new&quot; &amp; &lt;master&gt;"');
});

test('links lead to the lesson, its steps, its neighbours and its translation', () => {
  expect(linksIn(page)).toEqual(
    expect.arrayContaining([
      '../../?lesson=lost',
      '../../?lesson=lost&amp;step=2',
      '../../?lesson=lost&amp;step=3',
      '../moved/',
      '../night/',
      '../../learn/ko/lost/',
    ]),
  );
  const korean = articlePage({ ...article, language: 'ko', texts: koreanTexts }, unknown);
  expect(korean).toContain('<html lang="ko">');
  expect(linksIn(korean)).toEqual(
    expect.arrayContaining(['../../../?lesson=lost&amp;lang=ko', '../../../learn/lost/']),
  );
});

test('absolute addresses and the preview picture need the address of the site', () => {
  expect(page).not.toMatch(/https?:|og:image|og:url|canonical/);
  const known = articlePage(article, { ...unknown, address: 'https://your.site/hashslot/' });
  expect(known).toContain('<link rel="canonical" href="https://your.site/hashslot/learn/lost/" />');
  expect(known).toContain(
    '<meta property="og:image" content="https://your.site/hashslot/previews/lost-write.png" />',
  );
  expect(known).toContain('hreflang="ko" href="https://your.site/hashslot/learn/ko/lost/"');
});

test('the table of contents has title, length and summary of each lesson', () => {
  const contents = contentsPage(english, [{ name: 'lost', lesson }], unknown);
  expect(contents).toMatch(
    /<a href="lost\/">A &lt;b&gt;.*8 minutes.*What <code>SET a &lt;b&gt;<\/code> does\./,
  );
});
