// Why the API server refuses to store an object: finds the quota, limit, policy or field that its error names.
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import type { ApiStatus } from '#kubernetes/apimachinery/status.ts';
import { describeStep, explainMissingObject, quoteMessage, withSteps, yamlStep } from './objects.ts';
import { locate, sentence, step } from './steps.ts';
import type { Answer, Location, WhyContext } from './types.ts';

export interface Refusal {
  status: ApiStatus & { message: string };
  namespace: string | undefined;
  /** Whether the refused Pod was built from a template that the API server has accepted. */
  isFromTemplate: boolean;
  /** Locates a field of the refused object's spec. */
  locateField(field: string): Location;
}

/** The kinds that admission plugins look up, with the field of a Pod that names them. */
const references = [
  [/serviceaccount "(.+)" not found/, 'ServiceAccount', 'serviceaccounts', 'serviceAccountName'],
  [
    /no PriorityClass with name (\S+) was found/,
    'PriorityClass',
    'priorityclasses.scheduling.k8s.io',
    'priorityClassName',
  ],
  [/RuntimeClass "(.+)" not found/, 'RuntimeClass', 'runtimeclasses.node.k8s.io', 'runtimeClassName'],
] as const;

/** Returns undefined if the error is not one of admission or validation. */
export function explainRefusal(refusal: Refusal, context: WhyContext): Answer | undefined {
  const { status, namespace, locateField } = refusal;
  for (const [pattern, kind, resource, field] of references) {
    const name = pattern.exec(status.message)?.[1];
    if (name === undefined) continue;
    // A controller creates the default ServiceAccount of each namespace.
    if (kind === 'ServiceAccount' && name === 'default')
      return {
        steps: [],
        next: { about: 'component', name: 'kube-controller-manager', controller: 'serviceaccount-controller' },
      };
    const missing = { kind, resource, name, namespace: kind === 'ServiceAccount' ? namespace : undefined };
    return explainMissingObject(missing, locateField(field), context);
  }
  return (
    explainQuota(refusal, context) ??
    explainLimits(refusal, context) ??
    explainPodSecurity(refusal, context) ??
    explainWebhook(refusal, context) ??
    explainPolicy(refusal)
  );
}

function explainQuota({ status, namespace, locateField }: Refusal, { client }: WhyContext): Answer | undefined {
  const [, name = '', requested, used = '', limited = '', missing] =
    /quota: ([^,: ]+)(?:, requested: (\S+), used: (\S+), limited: (\S+)|: must specify (.*))/.exec(status.message) ??
    [];
  const quota = name ? client.find('resourcequotas', name, namespace) : undefined;
  if (!quota) return undefined;
  const resources = (missing ?? limited).match(/[\w./-]+(?= for:|=)/g) ?? [];
  const list = resources.join(', ');
  const isCompute = status.details?.kind === 'pods' && resources.some((each) => /cpu|memory/.test(each));
  const field = isCompute ? [locateField('containers[*].resources')] : [];
  return {
    steps: [describeStep(sentence('admission.quota', { name, resources: list }), quota, resources[0] ?? name)],
    cause: requested
      ? {
          text: sentence('admission.exceeded', { name, requested, used, limited }),
          where: [locate(quota, 'spec.hard'), ...field],
        }
      : {
          text: sentence('admission.unspecified', { name, resources: list }),
          where: [...field, locate(quota, 'spec.hard')],
        },
  };
}

function explainLimits(
  { status, namespace, isFromTemplate, locateField }: Refusal,
  { client }: WhyContext,
): Answer | undefined {
  const [violation, resource = '', type] =
    /(?:m(?:in|ax)imum )?([\w./-]+) (?:usage|max limit to request ratio) per (\w+) is[^\]]*/.exec(status.message) ?? [];
  const ranges = client.list('limitranges', { namespace });
  const field = locateField(type === 'PersistentVolumeClaim' ? 'resources' : 'containers[*].resources');
  const answer = (range: KubeObject | undefined, key: string, message: string, about: string): Answer | undefined =>
    range && {
      steps: [
        describeStep(sentence('admission.limitRange', { name: range.metadata.name, resource: about }), range, about),
      ],
      cause: {
        text: sentence(`admission.${key}`, { name: range.metadata.name, message: quoteMessage(message) }),
        where: [field, locate(range, 'spec.limits')],
      },
    };
  if (violation) {
    const limits = ranges.find(({ spec }) =>
      spec.limits?.some(
        (each) => each.type === type && resource in { ...each.min, ...each.max, ...each.maxLimitRequestRatio },
      ),
    );
    return answer(limits, 'outOfRange', violation, resource);
  }
  // A valid template can only yield such a Pod if a default limit was added to it.
  const [conflict = '', defaulted = ''] =
    /must be less than or equal to (\S+) limit of [\w.]+/.exec(status.message) ?? [];
  const defaults = ranges.find(({ spec }) => spec.limits?.some((each) => defaulted in (each.default ?? {})));
  return isFromTemplate ? answer(defaults, 'defaultLimit', conflict, defaulted) : undefined;
}

function explainPodSecurity(
  { status, namespace = '', locateField }: Refusal,
  { client }: WhyContext,
): Answer | undefined {
  const [, level, details = ''] = /violates PodSecurity "([^:"]+)[^"]*": (.*)/s.exec(status.message) ?? [];
  const object = level === undefined ? undefined : client.find('namespaces', namespace);
  if (level === undefined || !object) return undefined;
  const label = 'pod-security.kubernetes.io/enforce';
  const violations = details.replace(/ \((?:[^()]|\([^()]*\))*\)/g, '');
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
}

function explainWebhook({ status, locateField }: Refusal, context: WhyContext): Answer | undefined {
  const { client } = context;
  const [, failed, denied] =
    /failed calling webhook "(.+?)"|admission webhook "(.+?)" denied/.exec(status.message) ?? [];
  const name = failed ?? denied;
  if (name === undefined) return undefined;
  const configuration = [
    ...client.list('validatingwebhookconfigurations.admissionregistration.k8s.io'),
    ...client.list('mutatingwebhookconfigurations.admissionregistration.k8s.io'),
  ].find(({ webhooks }) => webhooks?.some((each) => each.name === name));
  if (!configuration) return undefined;
  const first = yamlStep(sentence('admission.webhook', { name }), configuration, name);
  if (denied) {
    const text = sentence('admission.denied', {
      name,
      message: quoteMessage(status.message.replace(/^.*?the request: /, '')),
    });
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
}

function explainPolicy({ status, locateField }: Refusal): Answer | undefined {
  const [, name, message = ''] =
    /ValidatingAdmissionPolicy '(.+?)' .*?denied request: (.*)/s.exec(status.message) ?? [];
  if (name === undefined) return undefined;
  const text = sentence('admission.policy', { name, message: quoteMessage(message) });
  return {
    steps: [step(text, `kubectl get validatingadmissionpolicy ${name} -o yaml`, 'validations:')],
    cause: { text, where: [locateField('*'), { kind: 'ValidatingAdmissionPolicy', name }] },
  };
}
