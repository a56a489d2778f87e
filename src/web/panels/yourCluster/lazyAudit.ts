// Loads the audit's code together with its texts in the page's language.
import { importWithTexts } from '../../ui/languageLoading';
import { loadTranslation } from './translations';

export const importAuditControls = () => importWithTexts(() => import('./controls'), loadTranslation);
export const importAuditTool = () => importWithTexts(() => import('./YourClusterTool'), loadTranslation);
