// Why the kubelet cannot mount a volume of a Pod.
import { claimNameOf } from '#kubernetes/apis/core/pod/claims.ts';
import type { Volume } from '#kubernetes/apis/types.ts';
import type { PodSyncContext } from '#node/kubelet/podSyncContext.ts';
import { volumeSourceOf } from '#node/kubelet/volumePlugins.ts';
import { configSourcesOf, findMountBlocker, missingSourceError } from '#node/kubelet/volumes.ts';
import { describeStep, explainMissingObject, locatePodField, quoteMessage, withSteps } from '../objects.ts';
import { locate, printingError, sentence } from '../steps.ts';
import type { Answer, Location, WhyContext } from '../types.ts';
import { explainReference } from './references.ts';

/** Returns undefined if all volumes can be mounted. */
export function explainMounts(sync: PodSyncContext, context: WhyContext): Answer | undefined {
  const { pod, spec } = sync;
  for (const [index, volume] of (spec.volumes ?? []).entries()) {
    const blocker = findMountBlocker(sync, volume);
    if (!blocker) continue;
    const text = sentence('pods.mount', { name: pod.metadata.name, volume: volume.name });
    const first = printingError(describeStep(text, pod, blocker.message ? 'FailedMount' : volume.name));
    const at = (field: string): Location => locatePodField(pod, `volumes[${index}]${field && `.${field}`}`, context);
    return withSteps([first], explainVolume(sync, volume, blocker.message, at, context));
  }
  return undefined;
}

function explainVolume(
  sync: PodSyncContext,
  volume: Volume,
  message: string | undefined,
  at: (field: string) => Location,
  context: WhyContext,
): Answer {
  const { pod, host } = sync;
  const { namespace } = pod.metadata;
  const source = configSourcesOf(volume).find((each) => missingSourceError(sync, each));

  // The root CA's ConfigMap is published by a controller.
  if (source?.name === 'kube-root-ca.crt')
    return { steps: [], next: { about: 'component', name: 'kube-controller-manager' } };
  if (source) {
    const [type, name] = volume.secret ? ['secret', 'secretName'] : ['configMap', 'name'];
    return explainReference(
      { ...source, namespace, keys: (source.items ?? []).map(({ key }) => key) },
      (part) => at(volume.projected ? 'projected.sources' : `${type}.${part === 'name' ? name : 'items'}`),
      context,
    );
  }

  const name = claimNameOf(pod, volume);
  const claim = name === undefined ? undefined : context.client.find('persistentvolumeclaims', name, namespace);
  if (name !== undefined && !claim) {
    const missing = { kind: 'PersistentVolumeClaim', resource: 'persistentvolumeclaims', name, namespace };
    return explainMissingObject(missing, at('persistentVolumeClaim.claimName'), context);
  }

  if (claim && claim.status?.phase !== 'Bound') return { steps: [], next: { about: 'claim', claim, pod } };
  if (message === undefined) return { steps: [] };

  const persistent = claim && context.client.find('persistentvolumes', claim.spec.volumeName ?? '');
  const { field } = volumeSourceOf(persistent?.spec ?? volume);
  const { hostPath } = persistent?.spec ?? volume;
  const path = hostPath?.path ?? persistent?.spec.local?.path;
  const isAboutPath = path !== undefined && message.includes(path);
  const where = [
    ...(persistent ? [locate(persistent, isAboutPath ? `spec.${field}` : 'spec')] : []),
    ...(isAboutPath ? [{ host: host.name, path }] : []),
  ];
  const reason = quoteMessage(message.replace(/^.*? : |^.*?\]: /s, ''));
  return {
    steps: [],
    cause: {
      text: sentence('pods.mountFails', { volume: volume.name, node: host.name, reason }),
      where: persistent && isAboutPath ? where : [at(persistent ? '' : field), ...where],
    },
  };
}
