// The texts of the lessons' pages, in all languages. Only the build needs them.
import { byLanguage } from '../catalogue.ts';
import type { ArticleTexts } from '../texts/pages/articles.ts';
import { articles as en } from '../en/articles.ts';
import { articles as ko } from '../ko/articles.ts';

export const articleTextsOf = byLanguage<ArticleTexts>({ en, ko });
