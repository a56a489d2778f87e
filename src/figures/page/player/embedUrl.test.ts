import { describe, expect, test } from 'vitest';
import { embedPageUrl } from './embedUrl.ts';

const base = 'https://docs.example/redis/';

describe('the site of an element', () => {
  test.each([
    ['https://your.site', 'https://your.site/embed.html'],
    ['https://your.site/hashslot', 'https://your.site/hashslot/embed.html'],
    ['https://your.site/hashslot/', 'https://your.site/hashslot/embed.html'],
    ['https://your.site/hashslot/hashslot.js', 'https://your.site/hashslot/embed.html'],
    ['https://your.site/hashslot/index.html?lang=ko#d1:x', 'https://your.site/hashslot/embed.html'],
    ['https://your.site/v1.2/hashslot/', 'https://your.site/v1.2/hashslot/embed.html'],
    ['/hashslot/embed.htm', 'https://docs.example/hashslot/embed.htm'],
    ['/hashslot', 'https://docs.example/hashslot/embed.html'],
  ])('%s has the frame %s', (place, frame) => {
    expect(embedPageUrl(place, base)?.href).toBe(frame);
  });

  test.each([null, 'https://', 'javascript:alert(1)', 'data:text/html,hello'])('is not at %s', (place) => {
    expect(embedPageUrl(place, base)).toBeNull();
  });
});
