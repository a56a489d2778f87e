// The texts of the dialogs for sharing, in all languages. They load with them.
import { byLanguage } from '../catalogue.ts';
import type { ShareDialogTexts } from '../texts/panels/shareDialog.ts';
import { shareDialog as en } from '../en/shareDialog.ts';
import { shareDialog as ko } from '../ko/shareDialog.ts';

export const shareDialogTextsOf = byLanguage<ShareDialogTexts>({ en, ko });
