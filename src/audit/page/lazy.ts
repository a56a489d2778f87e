// Loads the audit's code together with its texts in the page's language.
import { importWithTexts } from '../../web/ui/loading/languageLoading.ts';
import { loadTranslation } from './translations.ts';

export const importAuditControls = () => importWithTexts(() => import('./controls.ts'), loadTranslation);
export const importAuditTool = () => importWithTexts(() => import('./YourClusterTool.tsx'), loadTranslation);
