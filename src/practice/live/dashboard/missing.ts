// Finds missing control plane Pods and workloads that have fewer Pods than desired.
import type { Json } from '#lib/json.ts';
import type { ApiGetter } from './table.ts';

/** Static Pods expected on every node that runs kube-apiserver as a static Pod. */
const expectedComponents = ['kube-controller-manager', 'kube-scheduler'];

function findMissingComponents(pods: readonly Json[]): string[] {
  const names = new Set(
    pods.filter(({ metadata }) => metadata.namespace === 'kube-system').map(({ metadata }) => metadata.name),
  );
  const hosts = [...names].flatMap((name) => /^kube-apiserver-(.+)/.exec(name)?.[1] ?? []);
  return hosts
    .flatMap((host) => expectedComponents.map((program) => `${program}-${host}`))
    .filter((name) => !names.has(name));
}

/** Lists workloads with too few Pods, as in `deployment web 0/2` (existing/desired). */
function findIncompleteWorkloads(apiGet: ApiGetter): string[] {
  return ['deployment', 'statefulset'].flatMap((kind) =>
    apiGet(`/apis/apps/v1/${kind}s`).items.flatMap(({ metadata, spec, status }: Json) => {
      const made = status?.replicas ?? 0;
      const wanted = spec.replicas ?? 1;
      return made < wanted ? [`${kind} ${metadata.name} ${made}/${wanted}`] : [];
    }),
  );
}

export const findMissingPods = (apiGet: ApiGetter, pods: readonly Json[]): string[] => [
  ...findMissingComponents(pods),
  ...findIncompleteWorkloads(apiGet),
];
