// Why a HorizontalPodAutoscaler does not scale, and why an aggregated API such as the metrics API is unavailable.
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { listRivalAutoscalers } from '#kubernetes/controllers/horizontalpodautoscaler/scaleTarget.ts';
import { resourceOfKind } from '#kubernetes/controllers/shared/resources.ts';
import {
  type Condition,
  describeStep,
  explainMissingObject,
  findCondition,
  locatePodField,
  nameOf,
  quoteMessage,
  withSteps,
} from '../objects.ts';
import { locate, printingError, sentence } from '../steps.ts';
import type { Answer, Explainer, WhyContext } from '../types.ts';

const findFailedCondition = (object: KubeObject, types: readonly string[]): Condition | undefined =>
  types.map((type) => findCondition(object, type)).find((condition) => condition?.status === 'False');

export const isAutoscalerHealthy = (object: KubeObject): boolean =>
  object.status?.conditions !== undefined && !findFailedCondition(object, ['AbleToScale', 'ScalingActive']);

export const isApiServiceHealthy = (object: KubeObject): boolean => !findFailedCondition(object, ['Available']);

export const explainAutoscaler: Explainer<'autoscaler'> = ({ object }, context) => {
  const { name } = object.metadata;
  if (isAutoscalerHealthy(object)) {
    const isAtMaximum = findCondition(object, 'ScalingLimited')?.reason === 'TooManyReplicas';
    const text = sentence('autoscaling.atMaximum', { name, replicas: object.spec.maxReplicas });
    return { steps: isAtMaximum ? [describeStep(text, object, 'TooManyReplicas')] : [], state: 'healthy' };
  }
  const condition = findFailedCondition(object, ['AbleToScale', 'ScalingActive']);
  if (!condition)
    return {
      steps: [],
      next: { about: 'component', name: 'kube-controller-manager', controller: 'horizontal-pod-autoscaler-controller' },
    };
  const { reason = '', message = '' } = condition;
  const first = printingError(
    describeStep(sentence('autoscaling.inactive', { name, message: quoteMessage(message) }), object, reason),
  );
  return withSteps(
    [first],
    reason === 'AmbiguousSelector' ? explainRivals(object, context) : explainTarget(object, message, context),
  );
};

function explainRivals({ metadata }: KubeObject, { client }: WhyContext): Answer {
  const hpa = client.get('horizontalpodautoscalers.autoscaling', metadata.name, metadata.namespace);
  const all = [hpa, ...listRivalAutoscalers(client, hpa)];
  if (all.length === 1) return { steps: [], state: 'starting' };

  const text = sentence('autoscaling.rivals', {
    names: all
      .map((each) => each.metadata.name)
      .sort()
      .join(', '),
  });
  return { steps: [], cause: { text, where: all.map((each) => locate(each, 'spec.scaleTargetRef')) } };
}

function explainTarget(hpa: KubeObject, message: string, context: WhyContext): Answer {
  const { client } = context;
  const { namespace } = hpa.metadata;
  const { kind, name, apiVersion = 'v1' } = hpa.spec.scaleTargetRef;
  const resource = resourceOfKind(client, { apiVersion, kind })?.resource;
  if (!resource) {
    const text = sentence('autoscaling.noKind', { kind, apiVersion });
    return { steps: [], cause: { text, where: [locate(hpa, 'spec.scaleTargetRef')] } };
  }

  const target = client.find(resource, name, namespace);
  if (!target)
    return explainMissingObject({ kind, resource, name, namespace }, locate(hpa, 'spec.scaleTargetRef.name'), context);

  const [, wanted = '', containerName] = /missing request for (\S+) in container (\S+)/.exec(message) ?? [];
  const containers: { name: string; resources?: Record<string, Record<string, string>> }[] =
    target.spec.template?.spec.containers ?? [];
  const index = containers.findIndex(
    (each) => each.name === containerName && !(each.resources?.requests?.[wanted] ?? each.resources?.limits?.[wanted]),
  );
  if (containerName && index >= 0) {
    const params = { object: nameOf(target), container: containerName, resource: wanted };
    return {
      steps: [describeStep(sentence('autoscaling.noRequest', params), target, containerName)],
      cause: {
        text: sentence('autoscaling.needsRequest', params),
        where: [locatePodField(target, `containers[${index}].resources.requests.${wanted}`, context)],
      },
    };
  }

  if (message.includes('unable to fetch metrics from resource metrics API'))
    return { steps: [], next: { about: 'apiService', name: 'v1beta1.metrics.k8s.io' } };
  return { steps: [], next: { about: 'workload', object: target } };
}
