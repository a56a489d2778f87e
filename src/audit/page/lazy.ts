// The playground's only way into the audit. Each function loads a part of it, with its texts in the page's language.
import { importWithTexts } from '../../web/ui/loading/languageLoading.ts';
import { loadTranslation } from './translations.ts';

export const importAuditControls = () => importWithTexts(() => import('./controls.ts'), loadTranslation);
export const importAuditTool = () => importWithTexts(() => import('./YourClusterTool.tsx'), loadTranslation);

export type { AuditExports } from './auditExports.ts';

// Share calls these only while an audit is shown, so the texts are there.
export const importAuditStage = () => import('./stage/stage.ts');
export const importAuditExports = () => import('./auditExports.ts');
export const importLogStoryShareDialog = () => import('./logs/LogStoryShareDialog.tsx');
