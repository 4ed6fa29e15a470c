// Why the API server has answered a request of the user's command with an error.
import { fromLabelSelector } from '#kubernetes/apimachinery/labels.ts';
import { formatGroupResource } from '#kubernetes/apis/resources.ts';
import type { Pod } from '#kubernetes/apis/types.ts';
import { formatForbiddenMessage } from '#kubernetes/apiserver/authorization/index.ts';
import { parseRequestInfo, queryValue } from '#kubernetes/apiserver/route.ts';
import { findDeniedRequest } from './access.ts';
import { explainRefusal } from './admission.ts';
import { explainMissingMirrorPod } from './hosts/missingMirror.ts';
import { locateInManifest } from './input/manifest.ts';
import { inCommand } from './input/proposals.ts';
import { explainMissingObject, joinSentences, nameOf, quoteMessage, withSteps } from './objects.ts';
import { isPodHealthy } from './pods/index.ts';
import { kubectlCommand, locate, namespaceFlag, sentence, step } from './steps.ts';
import { askAbout, isObjectHealthy } from './subjects.ts';
import type { Answer, CommandTrace, Explainer, Location, Question, Sentence, WhyContext } from './types.ts';

type Exchange = CommandTrace['requests'][number];

/** Clients handle some errors themselves, as `kubectl apply` does with a 404. Only those that they print count. */
function isPrinted({ response: { code, body } }: Exchange, output: string): boolean {
  if (code < 400 || typeof body?.message !== 'string') return false;
  const parts: string[] = [body.message, body.details?.causes?.[0]?.message ?? body.message];
  const printed = output.replaceAll('\\"', '"');
  return parts.some((part) => printed.includes(part.replaceAll('\\"', '"').slice(0, 200)));
}

export function findFailedRequest(trace: CommandTrace, context: WhyContext): Question | undefined {
  const { requests, output, denials, status, effects } = trace;
  // A pipeline has the status of its last program.
  if ((status === 0 && !effects?.error) || !context.cluster.transport) return undefined;

  const attributes =
    denials.find((each) => output.includes(formatForbiddenMessage(each))) ??
    (/^no\b/m.test(output) ? denials.at(-1) : undefined);
  const inPod = findDeniedRequest(output, findExecPod(trace, context));
  if (inPod?.pod) return inPod;
  if (attributes) return { about: 'access', attributes };

  // A failure to authenticate is a matter of the kubeconfig.
  const exchange = requests.find((each) => each.response.code !== 401 && isPrinted(each, output));
  return exchange ? { about: 'request', exchange, trace } : (inPod ?? findAwaitedObject(trace, context));
}

function findExecPod({ requests }: CommandTrace, { client }: WhyContext): Pod | undefined {
  const info = requests
    .map(({ request }) => parseRequestInfo(request))
    .find(({ subresource }) => subresource === 'exec');
  return info?.name === undefined ? undefined : client.find('pods', info.name, info.namespace);
}

/** Finds the unhealthy object that a command such as `kubectl wait` or `kubectl rollout status` has waited for. */
function findAwaitedObject({ requests, output, status }: CommandTrace, context: WhyContext): Question | undefined {
  if (
    status !== undefined &&
    !/timed out waiting|progress deadline|deadline exceeded|not running|completed pod|Current status=/.test(output)
  )
    return undefined;
  for (const { request, response } of [...requests].reverse()) {
    const { group, version, resource, namespace, subresource } = parseRequestInfo(request);
    const definition = subresource ? undefined : context.cluster.server.resourceAt(group, version, resource);
    if (!definition) continue;
    for (const { metadata } of response.body?.items ?? [response.body ?? {}]) {
      const object =
        metadata?.name &&
        context.client.find(formatGroupResource(definition), metadata.name, metadata.namespace ?? namespace);
      if (object && !isObjectHealthy(object, context)) return askAbout(object);
    }
  }
  return undefined;
}

export const locateInput = ({ effects }: CommandTrace): Location =>
  effects?.kubectl.some(
    ({ isWrite, options }) => isWrite && options.some((name) => name === 'filename' || name === 'kustomize'),
  )
    ? { text: sentence('requests.command'), part: 'input' }
    : inCommand;

/** The types of an aggregated API are unknown, so they count as served. */
const isServed = (group: string, version: string, resource: string, { cluster, client }: WhyContext): boolean =>
  Boolean(
    cluster.server.resourceAt(group, version, resource) ??
      client.find('apiservices.apiregistration.k8s.io', `${version}.${group}`)?.spec?.service,
  );

export const explainRequest: Explainer<'request'> = ({ exchange, trace }, context) => {
  const { request, response } = exchange;
  const status = response.body;
  const { group, version, resource, subresource, namespace, name } = parseRequestInfo(request);
  const blame = (key: string, params: Sentence['params'], ...where: Location[]): Answer => ({
    steps: [],
    cause: { text: sentence(`requests.${key}`, params), where },
  });

  // kubectl's discovery cache keeps a type after its CRD is deleted.
  if (response.code === 404 && group && resource && !isServed(group, version, resource, context))
    return blame('noType', { type: `${resource}.${version}.${group}` }, locateInput(trace));
  if (status.reason === 'NotFound' && status.details?.name) {
    const answer = explainNotFound(exchange, locateInput(trace), context);
    // An object that does not exist is not a place to look at.
    return {
      ...answer,
      cause: answer.cause && { ...answer.cause, where: answer.cause.where.filter((place) => !('kind' in place)) },
    };
  }

  const pod = resource === 'pods' && subresource && name ? context.client.find('pods', name, namespace) : undefined;
  if (pod && subresource === 'eviction') return explainEviction(pod, context);
  if (pod && ['exec', 'attach', 'log', 'portforward'].includes(subresource))
    return explainPodAccess(pod, exchange, context);
  if (response.code === 503 && group) return { steps: [], next: { about: 'apiService', name: `${version}.${group}` } };

  const kind = context.cluster.server.resourceAt(group, version, resource)?.kind ?? resource;
  const object = { kind, name: name ?? request.body?.metadata?.name ?? '', namespace };
  const locateField = (field: string): Location => ({ ...object, field: `spec.${field}` });
  const refusal = explainRefusal({ response, object: request.body, namespace, locateField }, context);
  if (refusal) return refusal;

  const params = { kind, name: object.name, message: quoteMessage(status.message.replace(/^.*? is invalid: /, '')) };
  if (status.reason === 'AlreadyExists') return blame('exists', params, locateInput(trace));
  if (status.reason === 'Invalid') return explainInvalid(status, object, trace, context);

  const unknown = /unknown field "(.+?)"/.exec(status.message)?.[1];
  if (unknown) return blame('unknownField', { ...params, field: unknown }, { ...object, field: unknown });

  return /cannot unmarshal/.test(status.message) ? blame('invalid', params, object) : { steps: [] };
};

function explainInvalid(
  { message, details }: Exchange['response']['body'],
  object: { kind: string; name: string; namespace: string | undefined },
  trace: CommandTrace,
  context: WhyContext,
): Answer {
  const [first] = details?.causes ?? [];
  const reason: string = first?.field ? `${first.field}: ${first.message}` : message.replace(/^.*? is invalid: /, '');
  const isImmutable = /immutable|may not change fields/.test(reason);

  // For a Pod, the message lists the fields that may change, and ends with a diff of those that did.
  const changed = /^[-+]\s+"?(\w+)"?:/m
    .exec(reason)?.[1]
    ?.replace(/^[A-Z]+?(?=[A-Z][a-z]|[a-z]|$)/, (start) => start.toLowerCase());
  const field: string | undefined = first?.field;
  const params = { kind: object.kind, name: object.name };
  const text = isImmutable
    ? sentence('requests.immutable', { ...params, field: changed ?? field ?? 'spec' })
    : sentence('requests.invalid', { ...params, message: quoteMessage(reason.replace(/ \(e\.g\. .*/s, '')) });
  const source = locateInManifest(trace, { ...object, field, key: changed }, context);
  const fix =
    source && isImmutable && object.kind === 'Pod'
      ? `kubectl replace --force -f ${source.file}${namespaceFlag(object.namespace)}`
      : undefined;
  const isFixed = fix && trace.shell?.run(fix).status === 0;
  return {
    steps: [],
    cause: {
      ...(isImmutable && { kind: 'immutable' }),
      text,
      where: [source?.location ?? { ...object, field }],
      fix: isFixed ? fix : undefined,
    },
  };
}

function explainNotFound({ request, response }: Exchange, input: Location, context: WhyContext): Answer {
  const { client, cluster } = context;
  const { namespace } = parseRequestInfo(request);
  const { kind: resource, group, name } = response.body.details;
  if (namespace && !client.find('namespaces', namespace))
    return explainMissingObject(
      { kind: 'Namespace', resource: 'namespaces', name: namespace, namespace: undefined },
      input,
      context,
    );

  const definition = cluster.server.resourceNamed(group ? `${resource}.${group}` : resource);
  if (!definition?.verbs.includes('list')) return { steps: [] };

  const missing = {
    kind: definition.kind,
    resource: formatGroupResource(definition),
    name,
    namespace: definition.namespaced ? namespace : undefined,
  };
  const namesakes = client.list(missing.resource).filter(({ metadata }) => metadata.name === name);
  if (namesakes.some(({ metadata }) => metadata.namespace === missing.namespace)) return { steps: [] };

  const answer = explainMissingMirrorPod(missing, context) ?? explainMissingObject(missing, input, context);
  const actual = namesakes.flatMap(({ metadata }) => metadata.namespace ?? []);
  const [elsewhere] = actual;
  if (!answer.cause || !elsewhere) return answer;

  const text = joinSentences(answer.cause.text, sentence('requests.addNamespace', { namespace: elsewhere }));
  return { ...answer, cause: { ...answer.cause, text, namespaces: { searched: namespace ?? '', actual } } };
}

/** Explains a failed `kubectl exec`, `logs`, `attach` or `port-forward`. */
function explainPodAccess(pod: Pod, { request, response }: Exchange, context: WhyContext): Answer {
  const { message } = response.body;
  const { containers = [], initContainers = [], ephemeralContainers = [], nodeName } = pod.spec;
  const names = [...containers, ...initContainers, ...ephemeralContainers].map(({ name }) => name);
  const container = queryValue(request, 'container');
  const blame = (key: string, params: Sentence['params']): Answer => ({
    steps: [],
    cause: { text: sentence(`requests.${key}`, { name: pod.metadata.name, ...params }), where: [inCommand] },
  });
  if (container && !names.includes(container)) return blame('noContainer', { container, containers: names.join(', ') });

  const program = /exec: "(.+?)": (?:executable file not found|stat )/.exec(message)?.[1];
  if (program) return blame('noProgram', { program });

  const { containerStatuses = [], initContainerStatuses = [] } = pod.status ?? {};
  const hasRestarted = [...containerStatuses, ...initContainerStatuses].some(
    ({ name, restartCount }) => name === (container ?? name) && restartCount > 0,
  );
  const wantsPrevious = queryValue(request, 'previous') === 'true' && response.code === 400;
  if (wantsPrevious && !hasRestarted && isPodHealthy(pod, context)) return blame('noPrevious', {});

  const isAboutKubelet = /dial|10250|tls|x509|nodes\/proxy|Unauthorized/.test(message);
  if (nodeName && isAboutKubelet) return { steps: [], next: { about: 'kubeletApi', node: nodeName, pod } };

  return { steps: [], next: isPodHealthy(pod, context) ? undefined : { about: 'pod', pod } };
}

function explainEviction(pod: Pod, context: WhyContext): Answer {
  const { client } = context;
  const { name, namespace, labels } = pod.metadata;
  const budgets = client
    .list('poddisruptionbudgets.policy', { namespace })
    .filter(({ spec }) => fromLabelSelector(spec?.selector).matches(labels ?? {}));
  const [budget, other] = budgets;
  if (!budget) return { steps: [] };
  if (other) {
    const text = sentence('requests.twoBudgets', {
      name,
      budgets: budgets.map(({ metadata }) => metadata.name).join(', '),
    });
    return {
      steps: [step(text, `kubectl describe pdb${namespaceFlag(namespace)}`, other.metadata.name)],
      cause: { text, where: budgets.map((each) => locate(each, 'spec.selector')) },
    };
  }

  const { currentHealthy = 0, desiredHealthy = 0 } = budget.status ?? {};
  const params = { name, budget: nameOf(budget), healthy: currentHealthy, desired: desiredHealthy };
  const first = step(sentence('requests.budget', params), kubectlCommand('get', budget), 'ALLOWED DISRUPTIONS');
  const selector = fromLabelSelector(budget.spec?.selector);
  const failing = client
    .list('pods', { namespace })
    .find((each) => selector.matches(each.metadata.labels ?? {}) && !isPodHealthy(each, context));
  const field = budget.spec?.minAvailable === undefined ? 'spec.maxUnavailable' : 'spec.minAvailable';
  const cause = { text: sentence('requests.noDisruptions', params), where: [locate(budget, field)] };
  return withSteps(
    [first],
    failing && desiredHealthy < (budget.status?.expectedPods ?? 0)
      ? { steps: [], next: { about: 'pod', pod: failing } }
      : { steps: [], cause },
  );
}
