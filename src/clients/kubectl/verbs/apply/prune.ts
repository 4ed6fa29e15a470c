// --prune: deletes previously applied objects that are no longer in the files.
import type { Json } from '#lib/json.ts';
import { hasLength } from '#lib/tuples.ts';
import { CommandError, type KubectlCall } from '../../call.ts';
import { buildResourcePath, type RestMapping } from '../../factory.ts';
import { logLine } from '../../log.ts';
import { getDryRunStrategy, operationPrinter } from '../../printers/index.ts';
import { cascadePolicy } from '../delete/index.ts';
import { lastAppliedAnnotation } from '../lastApplied.ts';

/** The kinds that are pruned unless --prune-allowlist is given (upstream: pkg/cmd/util/prune). */
const defaultKinds = [
  'core/v1/ConfigMap',
  'core/v1/Endpoints',
  'core/v1/PersistentVolumeClaim',
  'core/v1/Pod',
  'core/v1/ReplicationController',
  'core/v1/Secret',
  'core/v1/Service',
  'batch/v1/Job',
  'batch/v1/CronJob',
  'networking.k8s.io/v1/Ingress',
  'apps/v1/DaemonSet',
  'apps/v1/Deployment',
  'apps/v1/ReplicaSet',
  'apps/v1/StatefulSet',
  'core/v1/Namespace',
  'core/v1/PersistentVolume',
];

const deprecationWarning =
  'Deprecated: kubectl apply will no longer prune non-namespaced resources by default when used with the --namespace flag in a future release. To preserve the current behaviour, list the resources you want to target explicitly in the --prune-allowlist flag.';

function parseKind(text: string): { apiVersion: string; kind: string } {
  const parts = text.split('/');
  if (!hasLength(parts, 3))
    throw new CommandError(`invalid GroupVersionKind format: ${text}, please follow <group/version/kind>`);
  const [group, version, kind] = parts;
  return { apiVersion: group === 'core' ? version : `${group}/${version}`, kind };
}

export function prunableMappings(call: KubectlCall): RestMapping[] {
  const given = call.flags.list('prune-allowlist');
  const mapper = call.factory.mapper();
  return (given.length > 0 ? given : defaultKinds).map((text) => {
    const { apiVersion, kind } = parseKind(text);
    return mapper.forKind(apiVersion, kind);
  });
}

/** The UIDs of the applied objects, which are kept, and the namespaces to search. */
export interface PruneScope {
  uids: ReadonlySet<string>;
  namespaces: ReadonlySet<string>;
}

/** Lists the objects of a kind that match a selector, setting `kind` and `apiVersion` on each. */
export function listMembers(
  call: KubectlCall,
  mapping: RestMapping,
  namespace: string | undefined,
  selector: string,
): Json[] {
  const { items } = call.factory.request('GET', buildResourcePath(mapping, namespace), {
    query: selector ? { labelSelector: selector } : {},
  });
  return items.map((item: Json) => ({
    ...item,
    kind: mapping.kind,
    apiVersion: mapping.group ? `${mapping.group}/${mapping.version}` : mapping.version,
  }));
}

export function pruneOne(call: KubectlCall, mapping: RestMapping, object: Json): void {
  if (getDryRunStrategy(call) !== 'client') {
    const grace = call.flags.int('grace-period');
    const body = {
      propagationPolicy: cascadePolicy(call.flags.string('cascade')),
      ...(grace >= 0 ? { gracePeriodSeconds: grace } : {}),
    };
    call.factory.request('DELETE', buildResourcePath(mapping, object.metadata.namespace, object.metadata.name), {
      body,
      query: getDryRunStrategy(call) === 'server' ? { dryRun: 'All' } : {},
    });
  }
  operationPrinter(call, 'pruned').print(object, call.environment.stdout);
}

/**
 * Returns previously applied objects that this run did not visit. A namespace is always set, so the deprecation warning
 * meant for --namespace is logged even without that flag.
 */
export function findPrunableObjects(
  call: KubectlCall,
  { uids, namespaces }: PruneScope,
): { mapping: RestMapping; object: Json }[] {
  const mappings = prunableMappings(call);
  const { environment, flags } = call;
  if (flags.list('prune-allowlist').length === 0)
    environment.stderr(logLine('W', environment.now(), 'prune.go:76', deprecationWarning));
  const scopes: [RestMapping, string | undefined][] = [
    ...[...namespaces].flatMap((namespace) =>
      mappings.filter((m) => m.namespaced).map((m): [RestMapping, string] => [m, namespace]),
    ),
    ...mappings.filter((m) => !m.namespaced).map((m): [RestMapping, undefined] => [m, undefined]),
  ];
  const isLeft = (object: Json): boolean =>
    object.metadata.annotations?.[lastAppliedAnnotation] !== undefined && !uids.has(object.metadata.uid);
  return scopes.flatMap(([mapping, namespace]) => {
    const left = listMembers(call, mapping, namespace, call.flags.string('selector')).filter(isLeft);
    return left.map((object) => ({ mapping, object }));
  });
}

export function prune(call: KubectlCall, visited: PruneScope): void {
  for (const { mapping, object } of findPrunableObjects(call, visited)) pruneOne(call, mapping, object);
}
