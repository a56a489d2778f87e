// Whose rules make the verdicts, and for which deployments they hold.
// Boundary: the texts of the page import this, so it takes only types from the audit, and the first visit loads no model.
import { versionedIn } from '../../engine/config';
import type { Config } from '../../engine/config';
import { versionNames } from '../../engine/versions';
import type { Topology } from '../read';

/** The versions whose rules make the verdict: Valkey 9.1, or Redis 7.0 + Valkey 9.1. */
export const rulesOf = ({ config }: { readonly config: Config }): string => versionNames(versionedIn(config));

/** A provider's own failover takes the place of these rules, so the result says nothing about its servers. */
export const applies = (
  { topology }: { readonly topology: Topology },
  { rule }: { readonly rule: string },
): boolean => topology.managed === null || rule === 'served' || rule === 'minReplicas';
