import { expect, test } from 'vitest';
import { escapeHtml } from './escapeHtml.ts';

test('a text cannot open a tag, end an attribute or form an entity', () => {
  expect(escapeHtml(`<a b="c" d='e'>&lt; 한`)).toBe('&lt;a b=&quot;c&quot; d=&#39;e&#39;&gt;&amp;lt; 한');
});
