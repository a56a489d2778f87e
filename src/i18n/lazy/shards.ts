// The texts of the Shards view, in all languages. They load with it.
import { byLanguage } from '../catalogue';
import type { ShardsTexts } from '../texts/stage/shards';
import { shards as en } from '../en/shards';
import { shards as ko } from '../ko/shards';

export const shardsTextsOf = byLanguage<ShardsTexts>({ en, ko });
