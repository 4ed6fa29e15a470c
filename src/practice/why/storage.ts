// Why a PersistentVolumeClaim (PVC) is not bound: the volume that comes closest, its StorageClass, or its provisioner.
import { formatLabelSelector, formatLabels } from '#kubernetes/apimachinery/labels.ts';
import { claimNameOf } from '#kubernetes/apis/core/pod/claims.ts';
import type { PersistentVolume, PersistentVolumeClaim, Pod, StorageClass } from '#kubernetes/apis/types.ts';
import { findProvisioningError, localPathProvisionerName } from '#kubernetes/controllers/localpath/index.ts';
import { listVolumeMismatches, type VolumeMismatch } from '#kubernetes/controllers/persistentvolume/match.ts';
import {
  classOf,
  findDefaultStorageClass,
  isStorageClassUnset,
  selectedNodeAnnotation,
} from '#kubernetes/controllers/shared/claims.ts';
import { isActive } from '#kubernetes/controllers/shared/pods.ts';
import { findRunOfProgram } from '#linux/host/index.ts';
import { findDeniedRequest } from './access.ts';
import { findRefusalOf } from './hosts/refusals.ts';
import { describeStep, explainMissingObject, joinSentences, withSteps, yamlStep } from './objects.ts';
import { kubectlCommand, locate, sentence, step } from './steps.ts';
import type { Answer, Explainer, Location, Sentence, WhyContext } from './types.ts';

const classes = 'storageclasses.storage.k8s.io';

const findConsumer = (claim: PersistentVolumeClaim, { client }: WhyContext): Pod | undefined =>
  client
    .list('pods', { namespace: claim.metadata.namespace })
    .find(
      (pod) => isActive(pod) && pod.spec.volumes?.some((volume) => claimNameOf(pod, volume) === claim.metadata.name),
    );

const waitsForConsumer = (claim: PersistentVolumeClaim, { client }: WhyContext): boolean =>
  !claim.spec.volumeName &&
  !claim.metadata.annotations?.[selectedNodeAnnotation] &&
  client.find(classes, classOf(claim))?.volumeBindingMode === 'WaitForFirstConsumer';

/** An unused PVC that waits for its first consumer is not a failure. */
export const isClaimHealthy = (claim: PersistentVolumeClaim, context: WhyContext): boolean =>
  !claim.metadata.deletionTimestamp &&
  (claim.status?.phase === 'Bound' || (waitsForConsumer(claim, context) && !findConsumer(claim, context)));

export const explainClaim: Explainer<'claim'> = ({ claim, pod }, context) => {
  const { name, deletionTimestamp } = claim.metadata;
  const consumer = pod ?? findConsumer(claim, context);
  if (deletionTimestamp) {
    if (!consumer) return { steps: [] };
    const text = sentence('storage.terminating', { name, pod: consumer.metadata.name });
    return {
      steps: [describeStep(text, claim, 'Terminating')],
      cause: { text, where: [locate(claim), locate(consumer)] },
    };
  }

  if (claim.status?.phase === 'Bound') return { steps: [], state: 'healthy' };
  if (waitsForConsumer(claim, context) && consumer?.spec.nodeName) {
    const params = { name, pod: consumer.metadata.name };
    return {
      steps: [describeStep(sentence('storage.waitsForPod', params), claim, /WaitFor/)],
      cause: { text: sentence('storage.bypassesScheduler', params), where: [locate(consumer, 'spec.nodeName')] },
    };
  }

  if (waitsForConsumer(claim, context) && !pod) {
    if (!consumer)
      return {
        steps: [describeStep(sentence('storage.unused', { name }), claim, 'WaitForFirstConsumer')],
        state: 'healthy',
      };
    const text = sentence('storage.waitsForPod', { name, pod: consumer.metadata.name });
    return { steps: [describeStep(text, claim, /WaitFor/)], next: { about: 'pod', pod: consumer } };
  }

  const params = {
    name,
    size: claim.spec.resources?.requests?.storage ?? '',
    modes: (claim.spec.accessModes ?? []).join(', '),
    class: classOf(claim),
  };
  const first = yamlStep(
    sentence(params.class ? 'storage.requests' : 'storage.requestsNoClass', params),
    claim,
    'accessModes',
  );
  return withSteps([first], explainUnbound(claim, context));
};

function explainUnbound(claim: PersistentVolumeClaim, context: WhyContext): Answer {
  const { client } = context;
  const { volumeName } = claim.spec;
  if (volumeName) {
    const volume = client.find('persistentvolumes', volumeName);
    const missing = { kind: 'PersistentVolume', resource: 'persistentvolumes', name: volumeName, namespace: undefined };
    return volume
      ? explainVolume(claim, volume, context)
      : explainMissingObject(missing, locate(claim, 'spec.volumeName'), context);
  }

  const storageClass = classOf(claim) ? client.find(classes, classOf(claim)) : undefined;
  const closest = findClosestVolume(claim, context);
  const isDynamic = storageClass && storageClass.provisioner !== 'kubernetes.io/no-provisioner';
  if (
    isDynamic &&
    (!closest ||
      closest.status?.phase === 'Bound' ||
      classOf(closest) !== classOf(claim) ||
      storageClass.provisioner === localPathProvisionerName)
  )
    return explainProvisioner(claim, storageClass, context);

  if (isStorageClassUnset(claim) && findDefaultStorageClass(client)) return binderIsIdle;
  if (closest) return explainVolume(claim, closest, context);

  return explainNoVolume(claim, storageClass, context);
}

/** No volume comes close, and no provisioner would create one. */
function explainNoVolume(
  claim: PersistentVolumeClaim,
  storageClass: StorageClass | undefined,
  context: WhyContext,
): Answer {
  const { client } = context;
  const field = locate(claim, 'spec.storageClassName');
  if (classOf(claim) && !storageClass) {
    const answer = explainMissingObject(
      { kind: 'StorageClass', resource: classes, name: classOf(claim), namespace: undefined },
      field,
      context,
    );
    const text = sentence('storage.noVolumeOfClass', { class: classOf(claim) });
    return withSteps([step(text, 'kubectl get pv', /NAME|No resources/)], answer);
  }

  const none = step(sentence('storage.noVolume'), 'kubectl get pv', /NAME|No resources/);
  if (storageClass)
    return {
      steps: [none],
      cause: {
        text: sentence('storage.staticClass', { class: classOf(claim) }),
        where: [{ text: sentence('storage.newVolume') }, field],
      },
    };

  if (!isStorageClassUnset(claim))
    return {
      steps: [none],
      cause: { text: sentence('storage.emptyClass'), where: [field, { text: sentence('storage.newVolume') }] },
    };

  const text = sentence('storage.noDefault', { name: claim.metadata.name });
  return {
    steps: [none, step(text, 'kubectl get storageclass', /NAME|No resources/)],
    cause: {
      text,
      where: [
        field,
        ...client
          .list(classes)
          .slice(0, 2)
          .map((each) => locate(each, 'metadata.annotations')),
      ],
    },
  };
}

const binderIsIdle: Answer = {
  steps: [],
  next: { about: 'component', name: 'kube-controller-manager', controller: 'persistentvolume-binder-controller' },
};

/** A volume of another class counts only if that is its one difference, and one in use only if it has the same class. */
function findClosestVolume(claim: PersistentVolumeClaim, { client }: WhyContext): PersistentVolume | undefined {
  const candidates = client.list('persistentvolumes').flatMap((volume) => {
    const mismatches = listVolumeMismatches(volume, claim).filter((each) => each !== 'phase');
    const isOtherClass = mismatches.includes('storageClassName');
    const isInUse = volume.status?.phase === 'Bound' && mismatches.includes('claimRef');
    if ((isOtherClass || isInUse) && mismatches.length > 1) return [];
    return [{ volume, distance: mismatches.length + (isInUse ? 4 : isOtherClass ? 2.5 : 0) }];
  });
  return candidates.sort((a, b) => a.distance - b.distance)[0]?.volume;
}

function describeMismatch(
  mismatch: VolumeMismatch,
  claim: PersistentVolumeClaim,
  volume: PersistentVolume,
): [Sentence, ...Location[]] {
  const names = { name: claim.metadata.name, volume: volume.metadata.name };
  const differ = (
    key: string,
    wanted = '',
    offered = '',
    claimField = `spec.${mismatch}`,
    volumeField = claimField,
  ): [Sentence, ...Location[]] => [
    sentence(`storage.${key}`, { ...names, field: mismatch, wanted: wanted || '""', offered: offered || '""' }),
    locate(claim, claimField),
    locate(volume, volumeField),
  ];
  const ours = claim.spec;
  const theirs = volume.spec;
  if (mismatch === 'accessModes')
    return differ('offersOnly', ours.accessModes?.join(', '), theirs.accessModes?.join(', '));
  if (mismatch === 'capacity')
    return differ(
      'offersOnly',
      ours.resources?.requests?.storage,
      theirs.capacity?.storage,
      'spec.resources.requests.storage',
      'spec.capacity.storage',
    );

  if (mismatch === 'selector')
    return differ(
      'selector',
      formatLabelSelector(ours.selector),
      formatLabels(volume.metadata.labels),
      'spec.selector',
      'metadata.labels',
    );

  if (mismatch === 'claimRef') {
    const { phase } = volume.status ?? {};
    const key = phase === 'Released' || phase === 'Failed' ? 'released' : phase === 'Bound' ? 'taken' : 'reserved';
    const other = `${theirs.claimRef?.namespace}/${theirs.claimRef?.name}`;
    return [
      sentence(`storage.${key}`, { ...names, other }),
      key === 'taken' ? { text: sentence('storage.newVolume') } : locate(volume, 'spec.claimRef'),
    ];
  }

  if (mismatch === 'deletionTimestamp' || mismatch === 'phase')
    return [sentence('storage.deleted', names), locate(volume)];
  return differ('differs', ours[mismatch], theirs[mismatch]);
}

function explainVolume(claim: PersistentVolumeClaim, volume: PersistentVolume, context: WhyContext): Answer {
  const [first, second] = listVolumeMismatches(volume, claim)
    .filter((each) => each !== 'phase' && !(claim.spec.volumeName && each === 'selector'))
    .map((each) => describeMismatch(each, claim, volume));
  const params = { volume: volume.metadata.name, phase: volume.status?.phase ?? '' };
  const closest = step(
    sentence('storage.closest', params),
    kubectlCommand('get', volume, '-o wide'),
    volume.metadata.name,
  );
  if (first) {
    const [text, ...where] = first;
    const [more, ...elsewhere] = second ?? [];
    return { steps: [closest], cause: { text: joinSentences(text, more), where: [...where, ...elsewhere] } };
  }
  // The scheduler has found no node for a volume that fits otherwise.
  if (!waitsForConsumer(claim, context) || !volume.spec.nodeAffinity) return binderIsIdle;
  const text = sentence('storage.noNode', params);
  return {
    steps: [describeStep(text, volume, 'Node Affinity')],
    cause: { text, where: [locate(volume, 'spec.nodeAffinity')] },
  };
}

function explainProvisioner(claim: PersistentVolumeClaim, storageClass: StorageClass, context: WhyContext): Answer {
  const { client, cluster } = context;
  const { provisioner } = storageClass;
  const params = { class: storageClass.metadata.name, provisioner };
  const steps = [step(sentence('storage.provisioner', params), kubectlCommand('get', storageClass), provisioner)];
  const absent = { text: sentence('storage.noProvisioner', params), where: [locate(storageClass, 'provisioner')] };
  if (provisioner !== localPathProvisionerName) {
    if (client.find('csidrivers.storage.k8s.io', provisioner)) return { steps, next: findRefusalOf(/^csi-/, context) };
    return { steps, cause: absent };
  }

  const error = findProvisioningError(claim);
  if (error) {
    const text = sentence('storage.refused', { ...params, message: error.message });
    const where = error.field ? locate(claim, error.field) : locate(storageClass, 'volumeBindingMode');
    return { steps: [...steps, describeStep(text, claim, /Provisioning/)], cause: { text, where: [where] } };
  }

  const run = cluster.state.hosts.map((host) => findRunOfProgram(host, 'local-path-provisioner')).find(Boolean);
  if (run)
    return {
      steps,
      next:
        findDeniedRequest(Object.values(run.api?.error?.requests ?? {}).join('\n')) ??
        findRefusalOf(/^local-path/, context) ??
        binderIsIdle.next,
    };

  const object = client
    .list('deployments.apps')
    .find(({ spec }) => spec.template.spec.containers.some(({ image }) => image?.includes('local-path-provisioner')));
  if (object) return { steps, next: { about: 'workload', object } };

  return { steps, cause: absent };
}
