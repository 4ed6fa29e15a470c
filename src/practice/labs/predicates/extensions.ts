// Predicates on the objects and files of add-ons: VerticalPodAutoscalers, CSI drivers and NGINX.
import type { ObjectMeta } from '#kubernetes/apimachinery/object.ts';
import type { CSINode } from '#kubernetes/apis/types.ts';
import { listNginxStatements } from '#node/containers/index.ts';

type ResourceAmounts = Record<string, string | number>;

interface ContainerPolicy {
  containerName?: string;
  mode?: 'Auto' | 'Off';
  controlledResources?: string[];
  controlledValues?: string;
  minAllowed?: ResourceAmounts;
  maxAllowed?: ResourceAmounts;
}

interface VerticalPodAutoscaler {
  spec: { resourcePolicy?: { containerPolicies?: ContainerPolicy[] } };
}

/** The policy with the container's name replaces the one for `*` entirely. A container that is `Off` has no resources. */
export function getContainerPolicy(
  { spec }: VerticalPodAutoscaler,
  container: string,
): Required<Omit<ContainerPolicy, 'containerName' | 'mode'>> {
  const policies = spec.resourcePolicy?.containerPolicies ?? [];
  const policy =
    policies.find(({ containerName }) => containerName === container) ??
    policies.findLast(({ containerName }) => containerName === '*');
  return {
    controlledResources: policy?.mode === 'Off' ? [] : (policy?.controlledResources ?? ['cpu', 'memory']).toSorted(),
    controlledValues: policy?.controlledValues ?? 'RequestsAndLimits',
    minAllowed: policy?.minAllowed ?? {},
    maxAllowed: policy?.maxAllowed ?? {},
  };
}

export const listDriverNodes = (nodes: readonly CSINode[], driver: string): string[] =>
  nodes.filter(({ spec }) => spec.drivers?.some(({ name }) => name === driver)).map(({ metadata }) => metadata.name);

export const isDefaultClass = ({ metadata: { annotations } }: { metadata: ObjectMeta }): boolean =>
  ['', 'beta.'].some((stage) => annotations?.[`storageclass.${stage}kubernetes.io/is-default-class`] === 'true');

/** Removes comments, quotes and redundant spaces. The directives of a block follow the one that opens it. */
export const listNginxDirectives = (text: string): string[] =>
  listNginxStatements(text).map(({ words }) => words.join(' '));
