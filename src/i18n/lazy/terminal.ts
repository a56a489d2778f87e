// The texts of the terminal, in all languages. They load with the panels that show them.
import { byLanguage } from '../catalogue';
import type { TerminalTexts } from '../texts/panels/terminal';
import { terminal as en } from '../en/terminal';
import { terminal as ko } from '../ko/terminal';

export const terminalTextsOf = byLanguage<TerminalTexts>({ en, ko });
