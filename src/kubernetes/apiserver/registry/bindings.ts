// The Binding resource, through which the scheduler assigns a Pod to a node.
import type { Json } from '#lib/json.ts';
import { formatTime } from '../../apimachinery/object.ts';
import { conflict, notFound } from '../../apimachinery/status.ts';
import { createAdmissionRequest, runMutatingAdmission, runValidatingAdmission } from '../admission/index.ts';
import type { ResourceContext } from '../context.ts';
import type { RegistryHooks } from './hooks.ts';

/** Sets the Pod's `spec.nodeName` and its PodScheduled condition. */
export function bindPodToNode(context: ResourceContext, podName: string, binding: Json): void {
  const { server, info, now } = context;
  const pods = server.resourceNamed('pods');
  const pod = pods && server.storage.get(pods, info.namespace, podName);
  const gr = { group: '', resource: 'pods' };
  if (!pods || !pod) throw notFound(gr, podName);

  const refuse = (reason: string) =>
    conflict({ group: '', resource: 'pods/binding' }, podName, `pod ${podName} ${reason}`);
  if (pod.metadata.deletionTimestamp) throw refuse('is being deleted, cannot be assigned to a host');
  if (pod.spec.nodeName) throw refuse(`is already assigned to node ${JSON.stringify(pod.spec.nodeName)}`);
  if (pod.spec.schedulingGates?.length) throw refuse('has non-empty .spec.schedulingGates');

  const draft: Json = { ...pod, metadata: { ...pod.metadata }, spec: { ...pod.spec }, status: { ...pod.status } };
  const bindingContext = {
    ...context,
    resource: pods,
    info: { ...info, resource: 'pods', subresource: 'binding', name: podName },
  };
  runMutatingAdmission(createAdmissionRequest(bindingContext, 'CREATE', binding, undefined));

  const { target, metadata: { annotations, labels } = {} as Json } = binding;
  draft.spec.nodeName = target.name;
  if (labels) draft.metadata.labels = { ...draft.metadata.labels, ...labels };
  if (annotations) draft.metadata.annotations = { ...draft.metadata.annotations, ...annotations };
  delete draft.status?.nominatedNodeName; // The nomination is obsolete once the Pod is bound.

  const others = (draft.status?.conditions ?? []).filter((c: Json) => c.type !== 'PodScheduled');
  draft.status = {
    ...draft.status,
    conditions: [
      ...others,
      {
        type: 'PodScheduled',
        status: 'True',
        observedGeneration: draft.metadata.generation,
        lastProbeTime: null,
        lastTransitionTime: formatTime(now),
      },
    ],
  };

  runValidatingAdmission(createAdmissionRequest(bindingContext, 'CREATE', binding, undefined));
  if (!context.dryRun) server.storage.replace(pods, draft, pod);
}

export const bindings: RegistryHooks = {
  toResponse(context, binding) {
    bindPodToNode(context, binding.metadata.name, binding);
    return { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Success', code: 201 };
  },
};
