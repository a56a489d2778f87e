// The version in the label of a node, in a world that has several. Pure.
import { versionName } from '../../engine/versions';
import type { NodeView } from './stage';

const numberOf = ({ version }: NodeView): string => versionName(version).replace(/^\S+ /, '');

/** On a lower stage (px), a long label would reach the buttons in its corners. */
const LOW = 300;

/** The longest wording first. */
export const rolesWithVersion = (role: string, node: NodeView, height: number): readonly string[] => [
  ...(height < LOW ? [] : [`${role} · ${versionName(node.version)}`]),
  versionName(node.version),
  numberOf(node),
];
