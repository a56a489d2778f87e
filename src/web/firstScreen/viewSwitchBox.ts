// The room for the page's view switch, which the live stage and the prerendered first screens both keep free.
import type { Box } from '../../scene/diagram/geometry';

/** The box that `.view-switch` covers, in px from the top left corner of the stage. */
export const viewSwitchBox: Box = { left: 0, right: 250, top: 0, bottom: 24 };
