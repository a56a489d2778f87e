// An embedded figure, in English.
import type { EmbedTexts } from '../texts/pages/embed';
import { lossOf } from './said';

export const embed: EmbedTexts = {
  replay: 'Replay',
  loss: lossOf,
  wrongTranscript: 'This figure’s transcript cannot be run',
  mistake: (line, column, why) => `Line ${line}, column ${column}: ${why}.`,
  mistakeIn: (attribute, line, column, why) => `In “${attribute}”, line ${line}, column ${column}: ${why}.`,
};
