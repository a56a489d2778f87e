// The texts of the figure maker. Both languages are lazy loaded with the component.
import { figure as en } from '../../../i18n/en/figure';
import type { FigureTexts } from '../../../i18n/texts/pages/figure';
import { figure as ko } from '../../../i18n/ko/figure';
import { useWords } from '../../ui/words';

export const useFigureTexts = (): FigureTexts => ({ en, ko })[useWords().language];
