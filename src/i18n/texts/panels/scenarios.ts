// The texts of the scenarios. Boundary: types only; runs/scenarios has their rows.
import type { PresetName } from '../../../runs/scenarios/index.ts';
import type { OpeningText } from '../story/chapters.ts';

interface ScenarioText {
  readonly title: string;
  /** One line for the catalogue and the search, which says what the scenario shows. */
  readonly summary: string;
  /**
   * The first paragraph of the story. Without one, the story opens with the general paragraph for the kind of
   * deployment.
   */
  readonly opening?: OpeningText;
}

export type ScenarioTexts = Readonly<Record<PresetName, ScenarioText>>;
