import { useWords } from '../../web/ui/words.tsx';
import { designTextsOf } from '../texts/index.ts';
import type { DesignTexts } from '../texts/types.ts';

export const useDesignTexts = (): DesignTexts => designTextsOf(useWords());
