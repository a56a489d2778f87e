// Worlds without slots, in English.
import type { SlotlessTexts } from '../../texts/stage/slotless';
import { labels } from './labels';
import { situations } from './situations';
import { stage } from './stage';
import type { RoleNoun } from '../roleNoun';

export const slotless = (roleNoun: RoleNoun): SlotlessTexts => ({
  labels: labels(roleNoun),
  situations: situations(roleNoun),
  stage: stage(roleNoun),
});
