// The check that every built-in task gets for the cluster's safeguards. It is not part of the lab format.
import type { CheckSpec } from '../kind.ts';

export const safeguardGroups = [
  'components',
  'kubeconfigs',
  'file-modes',
  'bindings',
  'webhooks',
  'taints',
  'corefile',
] as const;

export type SafeguardGroup = (typeof safeguardGroups)[number];

export interface SafeguardsSpec extends CheckSpec {
  /** The safeguards that a correct answer turns off. */
  mayDisable?: readonly SafeguardGroup[];
}

export const createSafeguardsCheck = (mayDisable?: readonly SafeguardGroup[]): SafeguardsSpec => ({
  id: 'cluster-safeguards',
  kind: 'safeguards',
  title: "The cluster's safeguards are intact",
  why: 'A setting that protects the cluster must stay in effect, even if the task does not mention it.',
  weight: 0,
  items: [],
  ...(mayDisable && { mayDisable }),
});

/** This check earns no points, and has a result only if it fails. */
export const isSafeguardsCheck = ({ kind }: Pick<CheckSpec, 'kind'>): boolean => kind === 'safeguards';
