// The page that the service worker answers with when a written page is neither saved nor reachable.
import type { Language } from '../../runs/languages.ts';

const texts: Readonly<Record<Language, { readonly title: string; readonly advice: string }>> = {
  en: {
    title: 'This page is not saved for use offline',
    advice:
      'To save the English pages, open the playground in English once with a network. Until then, go back to the previous page.',
  },
  ko: {
    title: '오프라인용으로 저장되지 않은 페이지',
    advice:
      '네트워크에 연결한 뒤 플레이그라운드를 한국어로 한 번 열면 한국어 페이지가 저장됩니다. 지금은 이전 페이지로 돌아가세요.',
  },
};

export function notSavedPage(language: Language): Response {
  const { title, advice } = texts[language];
  const html = `<!doctype html><html lang="${language}">
<meta name="viewport" content="width=device-width, initial-scale=1" /><meta name="color-scheme" content="light dark" />
<title>${title} · Hashslot</title>
<main style="font: 1rem/1.5 -apple-system, BlinkMacSystemFont, Segoe UI, Roboto, Noto Sans, system-ui, sans-serif; max-width: 40rem; margin: 2rem auto; padding: 0 1rem"><h1>${title}</h1><p>${advice}</p></main>`;
  return new Response(html, { status: 503, headers: { 'content-type': 'text/html; charset=utf-8' } });
}
