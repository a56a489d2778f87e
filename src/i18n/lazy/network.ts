// The texts of the network forms, in all languages. They load with the panels that show them.
import { byLanguage } from '../catalogue';
import type { NetworkTexts } from '../texts/panels/network';
import { network as en } from '../en/network';
import { network as ko } from '../ko/network';

export const networkTextsOf = byLanguage<NetworkTexts>({ en, ko });
