// The texts of the figure maker. Both languages are lazy loaded with the component.
import { figure as en } from '../../../i18n/en/figure.ts';
import type { FigureTexts } from '../../../i18n/texts/pages/figure.ts';
import { figure as ko } from '../../../i18n/ko/figure.ts';
import { useWords } from '../../../web/ui/words.tsx';

export const useFigureTexts = (): FigureTexts => ({ en, ko })[useWords().language];
