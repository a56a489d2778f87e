// The texts of a class, in all languages. They load with the panels that show them.
import { byLanguage } from '../catalogue';
import type { ClassTexts } from '../texts/panels/class';
import { classTexts as en } from '../en/class';
import { classTexts as ko } from '../ko/class';

export const classTextsOf = byLanguage<ClassTexts>({ en, ko });
