// Why an object stays after it was deleted.
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { blameField, nameOf, subjectOf, yamlStep } from './objects.ts';
import { kubectlCommand, locate, sentence, step } from './steps.ts';
import type { Answer, Explainer, Symptom, WhyContext } from './types.ts';

/** A controller of the cluster removes these by itself, so removing them by hand is not the repair. */
const builtInFinalizer = /^(foregroundDeletion|orphan)$|(^|\.)(kubernetes|k8s)\.io(\/|$)/;

const listForeignFinalizers = ({ metadata }: KubeObject): string[] =>
  metadata.deletionTimestamp ? (metadata.finalizers ?? []).filter((name) => !builtInFinalizer.test(name)) : [];

const isHeldByFinalizer = (object: KubeObject): boolean => listForeignFinalizers(object).length > 0;

/** Reads etcd, because listing every resource would be slow. */
const listHeldObjects = ({ cluster }: WhyContext): KubeObject[] =>
  Object.values(cluster.state.etcd.keys)
    .map(({ value }) => value as KubeObject)
    .filter((object) => object.metadata && isHeldByFinalizer(object));

/** A Pod or a PVC has further reasons to stay, which its own explainer knows. */
export const isStuckInDeletion = (object: KubeObject): boolean =>
  object.kind !== 'Pod' &&
  (isHeldByFinalizer(object) ||
    (object.metadata.deletionTimestamp !== undefined && object.kind !== 'PersistentVolumeClaim'));

function explainFinalizers(object: KubeObject): Answer {
  const finalizers = listForeignFinalizers(object).join(', ');
  const text = sentence('objects.finalizers', { object: nameOf(object), finalizers });
  return blameField(text, object, 'metadata.finalizers', /deletionTimestamp:[\s\S]*finalizers:/);
}

export const explainDeletion: Explainer<'deletion'> = ({ object }, context) => {
  if (isHeldByFinalizer(object)) return explainFinalizers(object);
  const { name, uid } = object.metadata;
  const reference = object.kind === 'PersistentVolume' ? object.spec.claimRef : undefined;
  const claim = reference && context.client.find('persistentvolumeclaims', reference.name, reference.namespace);
  if (claim) {
    const text = sentence('storage.volumeInUse', { name, claim: claim.metadata.name });
    return {
      steps: [step(text, kubectlCommand('get', object), 'Terminating')],
      cause: { text, where: [locate(claim)] },
    };
  }

  const dependent = listHeldObjects(context).find(
    ({ kind, metadata }) =>
      (object.kind === 'Namespace' && metadata.namespace === name) ||
      (object.kind === 'CustomResourceDefinition' && kind === object.spec.names.kind) ||
      metadata.ownerReferences?.some((owner) => owner.uid === uid),
  );
  const params = { object: nameOf(object), dependent: dependent ? nameOf(dependent) : '' };
  const first = yamlStep(
    sentence(dependent ? 'objects.waitsFor' : 'objects.deleting', params),
    object,
    'deletionTimestamp:',
  );
  return { steps: [first], next: dependent && { about: 'deletion', object: dependent } };
};

export const listDeletionSymptoms = (context: WhyContext): Symptom[] =>
  (context.cluster.transport ? listHeldObjects(context) : []).map((object) => ({
    subject: subjectOf(object),
    question: { about: 'deletion', object },
  }));
