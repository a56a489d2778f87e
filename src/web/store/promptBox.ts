// Where the suggested button lies on the stage, so that the picture can put its replies elsewhere.
import { createStore } from 'zustand';
import type { Box } from '../../scene/diagram/geometry';

export const promptBox = createStore<Box | null>(() => null);

export function setPromptBox(box: Box | null): void {
  if (JSON.stringify(box) !== JSON.stringify(promptBox.getState())) promptBox.setState(box, true);
}
