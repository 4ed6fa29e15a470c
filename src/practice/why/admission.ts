// Why the API server refuses to store an object: follows the reason that the admission plugin has attached to its error.
import type { AdmissionReason } from '#kubernetes/apimachinery/admissionReason.ts';
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { parseQuantity } from '#kubernetes/apimachinery/quantity.ts';
import type { ApiStatus } from '#kubernetes/apimachinery/status.ts';
import type { Container } from '#kubernetes/apis/types.ts';
import type { ApiRequest, ApiResponse } from '#kubernetes/client/index.ts';
import { describeStep, explainMissingObject, quoteMessage, withSteps, yamlStep } from './objects.ts';
import { locate, sentence, step } from './steps.ts';
import type { Answer, Location, WhyContext } from './types.ts';

export interface Refusal {
  response: ApiResponse;
  /** The body of the request. */
  object: ApiRequest['body'];
  namespace: string | undefined;
  /** Locates a field of the refused object's spec. */
  locateField(field: string): Location;
}

type ReasonExplainer<Type extends AdmissionReason['type']> = (
  reason: Extract<AdmissionReason, { type: Type }>,
  refusal: Refusal,
  context: WhyContext,
) => Answer | undefined;

/** Returns undefined if the error is not caused by an admission plugin. */
export function explainRefusal(refusal: Refusal, context: WhyContext): Answer | undefined {
  const reason = refusal.response.admissionReason;
  switch (reason?.type) {
    case 'missingReference':
      return explainReference(reason, refusal, context);
    case 'quota':
      return explainQuota(reason, refusal, context);
    case 'limitRange':
      return explainLimits(reason, refusal, context);
    case 'podSecurity':
      return explainPodSecurity(reason, refusal, context);
    case 'webhook':
      return explainWebhook(reason, refusal, context);
    case 'policy':
      return explainPolicy(reason, refusal, context);
    default:
      return explainDefaultLimit(refusal, context);
  }
}

/** The resource of each kind that admission plugins look up, and the field of a Pod that names it. */
const references = {
  ServiceAccount: ['serviceaccounts', 'serviceAccountName'],
  PriorityClass: ['priorityclasses.scheduling.k8s.io', 'priorityClassName'],
  RuntimeClass: ['runtimeclasses.node.k8s.io', 'runtimeClassName'],
} as const;

const explainReference: ReasonExplainer<'missingReference'> = ({ kind, name }, { namespace, locateField }, context) => {
  // A controller creates the default ServiceAccount of each namespace.
  if (kind === 'ServiceAccount' && name === 'default')
    return {
      steps: [],
      next: { about: 'component', name: 'kube-controller-manager', controller: 'serviceaccount-controller' },
    };
  const [resource, field] = references[kind];
  const missing = { kind, resource, name, namespace: kind === 'ServiceAccount' ? namespace : undefined };
  return explainMissingObject(missing, locateField(field), context);
};

const explainQuota: ReasonExplainer<'quota'> = ({ name, resources, amounts }, refusal, { client }) => {
  const quota = client.find('resourcequotas', name, refusal.namespace);
  if (!quota) return undefined;
  const list = resources.join(', ');
  const isCompute = resources.some((each) => /cpu|memory/.test(each));
  const field = isCompute ? [refusal.locateField('containers[*].resources')] : [];
  const hard = locate(quota, 'spec.hard');
  return {
    steps: [describeStep(sentence('admission.quota', { name, resources: list }), quota, resources[0] ?? name)],
    cause: amounts
      ? { text: sentence('admission.exceeded', { name, ...amounts }), where: [hard, ...field] }
      : { text: sentence('admission.unspecified', { name, resources: list }), where: [...field, hard] },
  };
};

const showLimitRange = (range: KubeObject, resource: string): Answer['steps'] => [
  describeStep(sentence('admission.limitRange', { name: range.metadata.name, resource }), range, resource),
];

const explainLimits: ReasonExplainer<'limitRange'> = ({ name, resource, limitType, message }, refusal, { client }) => {
  const range = client.find('limitranges', name, refusal.namespace);
  const field = refusal.locateField(limitType === 'PersistentVolumeClaim' ? 'resources' : 'containers[*].resources');
  return (
    range && {
      steps: showLimitRange(range, resource),
      cause: {
        text: sentence('admission.outOfRange', { name, message }),
        where: [field, locate(range, 'spec.limits')],
      },
    }
  );
};

/** Validation rejects a request that exceeds the limit, also if it is a LimitRange that has added that limit. */
function explainDefaultLimit(
  { response, object, namespace, locateField }: Refusal,
  { client }: WhyContext,
): Answer | undefined {
  const { details }: ApiStatus = response.body;
  if (object?.kind !== 'Pod' || !details?.causes?.[0]?.field?.endsWith('.resources.requests')) return undefined;
  const containers: Container[] = [...(object.spec.initContainers ?? []), ...object.spec.containers];
  for (const range of client.list('limitranges', { namespace }))
    for (const [resource, limit] of (range.spec.limits ?? []).flatMap((each) => Object.entries(each.default ?? {}))) {
      const request = containers
        .flatMap(({ resources }) => (resources?.limits?.[resource] ? [] : (resources?.requests?.[resource] ?? [])))
        .find((amount) => parseQuantity(amount).compare(parseQuantity(limit)) > 0);
      if (request === undefined) continue;
      const text = sentence('admission.defaultLimit', { name: range.metadata.name, resource, limit, request });
      const where = [locateField('containers[*].resources'), locate(range, 'spec.limits')];
      return { steps: showLimitRange(range, resource), cause: { text, where } };
    }
  return undefined;
}

const explainPodSecurity: ReasonExplainer<'podSecurity'> = (reason, { namespace = '', locateField }, { client }) => {
  const object = client.find('namespaces', namespace);
  if (!object) return undefined;

  const label = 'pod-security.kubernetes.io/enforce';
  const { level } = reason;
  const violations = reason.violations.join(', ');
  const hasLabel = object.metadata.labels?.[label] !== undefined;
  const enforces = sentence('admission.enforces', { namespace, level });
  return {
    steps: hasLabel ? [step(enforces, `kubectl get namespace ${namespace} --show-labels`, `${label}=${level}`)] : [],
    cause: {
      text: sentence('admission.podSecurity', { namespace, level, violations }),
      where: [
        locateField(/^(host|restricted volume)/.test(violations) ? '*' : 'containers[*].securityContext'),
        ...(hasLabel ? [locate(object, `metadata.labels["${label}"]`)] : []),
      ],
    },
  };
};

const explainWebhook: ReasonExplainer<'webhook'> = ({ name, denial }, { locateField }, context) => {
  const { client } = context;
  const configuration = [
    ...client.list('validatingwebhookconfigurations.admissionregistration.k8s.io'),
    ...client.list('mutatingwebhookconfigurations.admissionregistration.k8s.io'),
  ].find(({ webhooks }) => webhooks?.some((each) => each.name === name));
  if (!configuration) return undefined;

  const first = yamlStep(sentence('admission.webhook', { name }), configuration, name);
  if (denial !== undefined) {
    const text = sentence('admission.denied', { name, message: quoteMessage(denial) });
    return { steps: [first], cause: { text, where: [locateField('*'), locate(configuration)] } };
  }

  const target = configuration.webhooks?.find((each) => each.name === name)?.clientConfig.service;
  if (!target) return { steps: [first] };

  const service = client.find('services', target.name, target.namespace);
  if (service) return { steps: [first], next: { about: 'service', service } };

  const missing = { kind: 'Service', resource: 'services', name: target.name, namespace: target.namespace };
  return withSteps(
    [first],
    explainMissingObject(missing, locate(configuration, 'webhooks[*].clientConfig.service'), context),
  );
};

const explainPolicy: ReasonExplainer<'policy'> = ({ name, message }, { locateField }) => {
  const text = sentence('admission.policy', { name, message: quoteMessage(message) });
  return {
    steps: [step(text, `kubectl get validatingadmissionpolicy ${name} -o yaml`, 'validations:')],
    cause: { text, where: [locateField('*'), { kind: 'ValidatingAdmissionPolicy', name }] },
  };
};
