// Finds a change that has had no effect on a healthy Pod or workload.
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import type { Container, Pod } from '#kubernetes/apis/types.ts';
import { isActive } from '#kubernetes/controllers/shared/pods.ts';
import { quoteWord } from '#lib/formats/stringFormat.ts';
import { deepEqual, getOwn } from '#lib/json.ts';
import { buildContainerEnv } from '#node/kubelet/environment.ts';
import { isRunning, type PodSyncContext } from '#node/kubelet/podSyncContext.ts';
import { explainDuplicateManifest } from './hosts/duplicateManifests.ts';
import { findTopOwner, nameOf, yamlStep } from './objects.ts';
import { findSyncContext } from './pods/index.ts';
import { hasEnvironmentError } from './pods/start.ts';
import { demonstrate, execCommand, locate, sentence, stepWithAlternatives } from './steps.ts';
import type { Answer, WhyContext } from './types.ts';

/** Returns the ConfigMap or Secret that sets a variable, and the key. Later entries take precedence. */
function findSource(sync: PodSyncContext, container: Container, variable: string, { client }: WhyContext) {
  const own = container.env?.findLast(({ name }) => name === variable);
  const from = own
    ? undefined
    : container.envFrom?.findLast(
        (each) => variable in buildContainerEnv(sync, { ...container, env: [], envFrom: [each] }),
      );
  const { configMapKeyRef, secretKeyRef } = own?.valueFrom ?? {};
  const configMap = configMapKeyRef ?? from?.configMapRef;
  const name = (configMap ?? secretKeyRef ?? from?.secretRef)?.name;
  const object: KubeObject | undefined = name
    ? client.find(configMap ? 'configmaps' : 'secrets', name, sync.pod.metadata.namespace)
    : undefined;
  return object && { object, key: (configMapKeyRef ?? secretKeyRef)?.key ?? variable.slice(from?.prefix?.length) };
}

function explainOldVariable(sync: PodSyncContext, container: Container, context: WhyContext): Answer | undefined {
  const { pod, record, now } = sync;
  const slot = getOwn(record.containers, container.name);
  if (!slot?.run || !isRunning(slot, now) || hasEnvironmentError(sync, container)) return undefined;
  for (const [variable, value] of Object.entries(buildContainerEnv(sync, container))) {
    const old = getOwn(slot.run.env, variable);
    const source = old !== value && findSource(sync, container, variable, context);
    if (!source) continue;
    const params = {
      variable,
      container: container.name,
      pod: pod.metadata.name,
      object: nameOf(source.object),
      key: source.key,
    };
    const run = (command: string): string => execCommand(pod, command, container.name);
    return {
      steps: [
        yamlStep(sentence('pods.variableSource', params), source.object, source.key),
        ...stepWithAlternatives(sentence('pods.oldVariable', params), [
          ...(old ? [demonstrate(run(`printenv ${quoteWord(variable)}`), old)] : []),
          demonstrate(run('env'), ''),
        ]),
      ],
      cause: { text: sentence('pods.notRestarted', params), where: [locate(findTopOwner(pod, context.client))] },
    };
  }
  return undefined;
}

/** A new Pod gets the kubelet's copy of an immutable object, even if the object has been recreated since. */
function explainCachedObject({ pod, record }: PodSyncContext, { client }: WhyContext): Answer | undefined {
  for (const [source, cached] of Object.entries(record.immutable ?? {})) {
    const [resource = '', name = ''] = source.split('/');
    const object = client.find(resource, name, pod.metadata.namespace);
    if (!object || deepEqual([object.data, object.binaryData], [cached.data, cached.binaryData])) continue;
    const params = { pod: pod.metadata.name, object: nameOf(object), node: pod.spec.nodeName ?? '' };
    return {
      steps: [yamlStep(sentence('pods.recreatedSource', params), object, 'creationTimestamp')],
      cause: { text: sentence('pods.cachedSource', params), where: [locate(findTopOwner(pod, client))] },
    };
  }
  return undefined;
}

function explainPod(pod: Pod, context: WhyContext): Answer | undefined {
  const sync = findSyncContext(pod, context);
  if (sync?.record.manifest) return explainDuplicateManifest(sync.host, sync.record.manifest);
  if (!sync) return undefined;
  return (
    explainCachedObject(sync, context) ??
    pod.spec.containers.map((container) => explainOldVariable(sync, container, context)).find(Boolean)
  );
}

/** Only for an object that the user asks about, because such a Pod is not unhealthy. */
export function explainUnusedChange({ metadata }: KubeObject, context: WhyContext): Answer | undefined {
  const { client } = context;
  return (metadata.namespace ? client.list('pods', { namespace: metadata.namespace }) : [])
    .filter(
      (pod) => isActive(pod) && [pod, findTopOwner(pod, client)].some((each) => each.metadata.uid === metadata.uid),
    )
    .map((pod) => explainPod(pod, context))
    .find(Boolean);
}
