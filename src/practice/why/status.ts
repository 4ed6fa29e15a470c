// Shows what an object reports about itself: its phase, its failing conditions and its warning Events.
import { listServedObjects } from '#cluster/storedObjects.ts';
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { explainObjectLimit } from './limits.ts';
import { type Condition, nameOf, quoteMessage, subjectOf, yamlStep } from './objects.ts';
import { locate, namespaceFlag, printingError, sentence, step } from './steps.ts';
import type { Explainer, Step, Symptom, WhyContext } from './types.ts';

/** The types of conditions that report a problem when they are true. */
const negativeType = /(Fail(ed|ure)|Error|Denied|Degraded|Dangling|Conflicted|Pressure|Unavailable|Terminating)$/;
const maxEvents = 3;
const maxMessageLength = 1_000;

/** A custom resource can have any status. */
const listFailingConditions = ({ status }: KubeObject): Condition[] =>
  (Array.isArray(status?.conditions) ? status.conditions : []).filter(
    (each: Condition | null) =>
      typeof each?.type === 'string' && each.status && negativeType.test(each.type) === (each.status === 'True'),
  );

export const reportsFailure = (object: KubeObject): boolean =>
  object.status?.phase === 'Failed' || listFailingConditions(object).some(({ type }) => type === 'Ready');

const quote = (message: unknown): string => quoteMessage(String(message ?? ''), maxMessageLength) || '<none>';

export function showStatus(object: KubeObject, { client }: WhyContext): Step[] {
  const { uid, name, namespace } = object.metadata;
  const phase: unknown = object.status?.phase;
  const params = { object: nameOf(object) };
  const warnings = client
    .list('events', { namespace })
    .filter(({ type, involvedObject }) => type === 'Warning' && involvedObject.uid === uid);
  const listEvents = `kubectl get events${namespaceFlag(namespace) || ' -A'} --field-selector involvedObject.name=${name}`;
  return [
    ...(typeof phase === 'string' ? [yamlStep(sentence('objects.phase', { ...params, phase }), object, phase)] : []),
    ...listFailingConditions(object).map(({ type, status, reason, message }) =>
      yamlStep(
        sentence('objects.condition', { ...params, type, status: String(status), message: quote(message || reason) }),
        object,
        type,
      ),
    ),
    ...warnings
      .slice(-maxEvents)
      .map(({ reason = '', message }) =>
        printingError(
          step(sentence('objects.warning', { ...params, reason, message: quote(message) }), listEvents, reason),
        ),
      ),
  ];
}

export const explainStatus: Explainer<'status'> = ({ object }, context) => {
  const steps = showStatus(object, context);
  if (object.kind !== 'PersistentVolume' || !reportsFailure(object))
    return explainObjectLimit(object, context) ?? { steps };
  const text = sentence('storage.reclaimFailed', { name: object.metadata.name, message: quote(object.status.message) });
  return { steps, cause: { text, where: [locate(object, 'spec.persistentVolumeReclaimPolicy')] } };
};

/** Lists the PersistentVolumes and custom resources that have failed or are not ready. */
export const listStatusSymptoms = ({ cluster }: WhyContext): Symptom[] =>
  (cluster.transport ? ['persistentvolumes', '*'] : [])
    .flatMap((resource) => listServedObjects(cluster.server, resource))
    .filter(reportsFailure)
    .map((object) => ({ subject: subjectOf(object), question: { about: 'status', object } }));
