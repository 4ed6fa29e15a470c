// The recent history of a cluster as trace steps: each write still in etcd's history, with its actor and
// classification.

import type { Cluster } from '#cluster/index.ts';
import { formatGroupResource, type ResourceDefinition } from '#kubernetes/apis/resources.ts';
import type { WriteRecord } from '#kubernetes/apiserver/index.ts';
import { storageKeyOf } from '#kubernetes/apiserver/storage.ts';
import type { ObjectChange } from '#kubernetes/client/index.ts';
import { identifyWriteActor, type WriteActor } from './actor.ts';
import { classifyStep, type StepClassification } from './stepKinds.ts';

export interface TraceStep extends StepClassification {
  /** The etcd revision. A rejected request has none, so it gets a fractional value between two revisions. */
  revision: number;
  write: WriteRecord;
  actor: WriteActor;
  /** A summary of the API request, such as `POST pods/web/binding`. */
  request: string;
  /** The key in etcd. */
  key: string;
  resource: ResourceDefinition;
  change: ObjectChange;
}

/** Abbreviates an object's name by eliding the pod-template-hash, which means little to a reader. */
export function abbreviateObjectName({ metadata: { name, labels } }: ObjectChange['object']): string {
  const hash = labels?.['pod-template-hash'];
  return hash ? name.replace(`-${hash}-`, '-…-') : name;
}

function buildWriteStep({
  write,
  revision,
  resource,
  change,
}: ReturnType<Cluster['server']['writesAfter']>[number]): TraceStep {
  const actor = identifyWriteActor(write);
  const { namespace, name } = change.object.metadata;
  const isNew = write.method === 'POST' && !write.subresource;
  const path = [
    resource.resource,
    ...(isNew ? [] : [abbreviateObjectName(change.object)]),
    ...(write.subresource ? [write.subresource] : []),
  ];
  const classification = classifyStep({ ...change, actor, resource: formatGroupResource(resource) });
  return {
    ...classification,
    revision,
    write,
    actor,
    request: `${write.method} ${path.join('/')}`,
    key: storageKeyOf(resource, namespace, name),
    resource,
    change,
  };
}

/** Builds the step for a rejected request. `order` distinguishes requests rejected at the same revision. */
function buildRejectionStep({ server }: Cluster, write: WriteRecord, order: number): TraceStep[] {
  const { refused, revisions, method, subresource } = write;
  const resource = refused && server.resourceNamed(refused.resource);
  if (!resource) return [];

  const { namespace, name, verb, by, message } = refused;
  const object = { apiVersion: '', kind: resource.kind, metadata: { name, ...(namespace ? { namespace } : {}) } };
  const request = [`${method} ${resource.resource}`, ...[name, subresource].filter(Boolean)].join('/');
  const classification = { kind: 'refused', why: by, params: { verb, message }, isMinor: false };
  return [
    {
      ...classification,
      revision: revisions[1] + order / 1000,
      write,
      actor: identifyWriteActor(write),
      request,
      key: '',
      resource,
      change: { type: 'ADDED', object },
    },
  ];
}

const isSame = (a: WriteRecord, b: WriteRecord): boolean =>
  a.at === b.at && a.by === b.by && a.revisions[1] === b.revisions[1];

/** Caches trace steps, so that each call only reads the writes since the previous one. */
export class TraceStepCache {
  private known: readonly TraceStep[] = [];

  of(cluster: Cluster): readonly TraceStep[] {
    const written = this.written(cluster);
    const refused = (cluster.server.state.writes ?? [])
      .filter((write) => write.refused)
      .flatMap((write, i) => buildRejectionStep(cluster, write, i + 1));
    return refused.length === 0 ? written : [...written, ...refused].sort((a, b) => a.revision - b.revision);
  }

  private written({ server }: Cluster): readonly TraceStep[] {
    const { writes = [] } = server.state;
    const last = this.known.at(-1);

    // The cluster may have been replaced since the last call.
    const isDifferentCluster = last && !writes.some((write) => isSame(write, last.write));
    if (isDifferentCluster) this.known = [];

    const first = Math.max(writes[0]?.revisions[0] ?? Number.POSITIVE_INFINITY, server.etcd.compactedRevision + 1);
    const later = server.writesAfter(this.known.at(-1)?.revision ?? 0).map(buildWriteStep);
    if (later.length > 0 || (this.known[0]?.revision ?? first) < first)
      this.known = [...this.known, ...later].filter(({ revision }) => revision >= first);
    return this.known;
  }
}
