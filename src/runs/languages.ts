// The languages of the page. Each row has a folder of texts in src/i18n and one of lessons in src/lessons, named after its code.
export const languages = {
  en: { name: 'English', locale: 'en_US' },
  ko: { name: '한국어', locale: 'ko_KR' },
} as const;

export type Language = keyof typeof languages;

export const languageCodes = Object.keys(languages) as readonly Language[];

export const isLanguage = (code: string): code is Language => Object.hasOwn(languages, code);
