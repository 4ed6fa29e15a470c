// Why a request is forbidden: finds the binding that comes closest to allowing it, in its subject, scope, role or rule.

import { formatSelector, fromLabelSelector, type Selector } from '#kubernetes/apimachinery/labels.ts';
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import type { Pod } from '#kubernetes/apis/types.ts';
import { describeMatchingSubject, type RbacRule, ruleAllows } from '#kubernetes/apiserver/authorization/rbac.ts';
import type { AuthorizationAttributes } from '#kubernetes/apiserver/authorization/types.ts';
import { serviceAccountUser } from '#kubernetes/apiserver/users.ts';
import { isTypo } from '#lib/formats/editDistance.ts';
import { quoteWord } from '#lib/formats/stringFormat.ts';
import { describeStep, explainMissingObject, joinSentences, locatePodField, nameOf, withSteps } from './objects.ts';
import { kubectlCommand, locate, namespaceFlag, sentence, step } from './steps.ts';
import type { Answer, Explainer, Location, Question, Sentence, Step, WhyContext } from './types.ts';

const rbac = 'rbac.authorization.k8s.io';

/** Returns the question for the last denial of a ServiceAccount that a program has logged. */
export function findDeniedRequest(log: string, pod?: Pod): Question<'access'> | undefined {
  const denial =
    /(?:"([^" ]+)" is forbidden: )?User "system:serviceaccount:([^:]+):([^"]+)" cannot (\w+) resource "([^"/]+)\/?([^"]*)" in API group "([^"]*)"(?: in the namespace "([^"]+)")?/g;
  const match = [...log.replaceAll('\\"', '"').matchAll(denial)].at(-1);
  if (!match) return undefined;
  const [, name, home = '', account = '', verb = '', resource = '', subresource = '', group = '', namespace] = match;
  const user = serviceAccountUser(home, account);
  return {
    about: 'access',
    attributes: { user, verb, isResource: true, path: '', group, resource, subresource, namespace, name },
    ...(pod && { pod }),
  };
}

/** One reason that a binding does not allow the request. A lower cost means a more likely mistake. */
interface Defect {
  cost: number;
  answer(): Answer;
}

const resourceOf = ({ isResource, path, resource, subresource }: AuthorizationAttributes): string =>
  isResource ? `${resource}${subresource && `/${subresource}`}` : path;

function identityOf({ user }: AuthorizationAttributes): {
  kind: string;
  name: string;
  namespace?: string;
  text: string;
} {
  const [, namespace, name] = /^system:serviceaccount:([^:]+):(.+)$/.exec(user.name) ?? [];
  return namespace && name
    ? { kind: 'ServiceAccount', name, namespace, text: `ServiceAccount ${namespace}/${name}` }
    : { kind: 'User', name: user.name, text: `User ${user.name}` };
}

const isBuiltIn = ({ metadata }: KubeObject): boolean =>
  metadata.labels?.['kubernetes.io/bootstrapping'] !== undefined || /^(system|kubeadm):/.test(metadata.name);

const isSameOrTypo = (a: string, b: string): boolean => a === b || isTypo(a, b);

const defect = (cost: number, evidence: Step, text: Sentence, ...where: Location[]): Defect => ({
  cost,
  answer: () => ({ steps: [evidence], cause: { text, where } }),
});

function findSubjectDefect(
  binding: KubeObject,
  { attributes, pod }: Question<'access'>,
  context: WhyContext,
): Defect | undefined {
  const subjects: { kind: string; name: string; namespace?: string }[] = binding.subjects ?? [];
  const home = binding.metadata.namespace ?? '';
  if (describeMatchingSubject(subjects, attributes.user, home)) return undefined;

  const identity = identityOf(attributes);
  const groups = attributes.user.groups.filter((group) => !group.startsWith('system:'));
  const index = subjects.findIndex(({ name }) =>
    [identity.name, ...groups].some((own) => isSameOrTypo(name.replace(/^.*:/, ''), own.replace(/^.*:/, ''))),
  );
  const near = subjects[index];
  const listed = (near ? [near] : subjects)
    .map(({ kind, name, namespace = home }) => `${kind} ${kind === 'ServiceAccount' ? `${namespace}/` : ''}${name}`)
    .join(', ');
  const params = { binding: nameOf(binding), subjects: listed || '[]', user: identity.text };
  const evidence = step(
    sentence('access.grantsOnly', params),
    kubectlCommand('get', binding, '-o wide'),
    binding.metadata.name,
  );
  const text = sentence('access.subject', params);
  if (!near)
    return defect(
      5,
      evidence,
      sentence('access.otherSubject', params),
      ...(pod ? [locatePodField(pod, 'serviceAccountName', context)] : []),
      locate(binding, 'subjects'),
    );

  const isSameName = near.name === identity.name || groups.includes(near.name);
  const field = !isSameName ? 'name' : near.kind === 'ServiceAccount' && identity.namespace ? 'namespace' : 'kind';
  const caller: Location = pod
    ? locatePodField(pod, 'serviceAccountName', context)
    : { text: sentence('access.caller'), part: 'client' };
  const at = locate(binding, `subjects[${index}].${field}`);

  // A Pod can use only the ServiceAccounts of its own namespace, so only the name is its choice.
  return defect(isSameName ? 1 : 1.5, evidence, text, at, ...(pod && isSameName ? [] : [caller]));
}

function findScopeDefect(binding: KubeObject, attributes: AuthorizationAttributes): Defect | undefined {
  const { namespace } = binding.metadata;
  if (namespace === undefined || namespace === attributes.namespace) return undefined;
  const params = { binding: nameOf(binding), namespace, wanted: attributes.namespace ?? '' };
  const evidence = step(
    sentence('access.onlyIn', params),
    'kubectl get rolebindings -A -o wide',
    binding.metadata.name,
  );
  const text = sentence(attributes.namespace ? 'access.otherNamespace' : 'access.clusterScope', params);
  return defect(1.4, evidence, text, locate(binding, attributes.namespace ? 'metadata.namespace' : 'kind'));
}

const ruleFields = ['verbs', 'apiGroups', 'resourceNames', 'resources'] as const;
type RuleField = (typeof ruleFields)[number];

/** Returns the fields that keep a rule from allowing the request: each is tested with all others relaxed. */
function listBlockingFields(rule: RbacRule, attributes: AuthorizationAttributes): RuleField[] {
  const open: RbacRule = {
    verbs: ['*'],
    apiGroups: ['*'],
    resources: ['*'],
    nonResourceURLs: rule.nonResourceURLs ?? [],
  };
  return ruleFields.filter((field) => !ruleAllows({ ...open, [field]: rule[field] }, attributes));
}

function findRuleDefect(
  binding: KubeObject,
  role: KubeObject,
  attributes: AuthorizationAttributes,
): Defect | undefined {
  const rules: RbacRule[] = role.rules ?? [];
  if (rules.some((rule) => ruleAllows(rule, attributes))) return undefined;

  const resource = resourceOf(attributes);
  const [nearest] = rules
    .map((rule, index) => ({ rule, index, fields: listBlockingFields(rule, attributes) }))
    .filter(
      ({ rule, fields }) =>
        !fields.includes('resources') ||
        rule.resources?.some((each) => isSameOrTypo(each, resource) || each === attributes.resource),
    )
    .sort(
      (a, b) =>
        a.fields.length - b.fields.length ||
        Number(a.fields.includes('resources')) - Number(b.fields.includes('resources')),
    );
  const wanted = {
    verbs: attributes.verb,
    apiGroups: `"${attributes.group}"`,
    resourceNames: attributes.name ?? '',
    resources: resource,
  };
  const params = { role: nameOf(role), binding: nameOf(binding), resource, verb: attributes.verb };
  const evidence = describeStep(sentence('access.grants', params), role, 'PolicyRule');
  const at = (field: string): Location =>
    isBuiltIn(role) && !isBuiltIn(binding) ? locate(binding, 'roleRef') : locate(role, field);
  if (!nearest || !attributes.isResource) return defect(4, evidence, sentence('access.noRule', params), at('rules'));

  const [first, second] = nearest.fields.map((field) =>
    sentence(field === 'resourceNames' && !attributes.name ? 'access.namedOnly' : 'access.ruleField', {
      ...params,
      field,
      wanted: wanted[field],
      listed: JSON.stringify(nearest.rule[field] ?? []).replaceAll(',', ', '),
    }),
  );
  const where = nearest.fields.slice(0, isBuiltIn(role) ? 1 : 2).map((field) => at(`rules[${nearest.index}].${field}`));
  return first && defect(1.1 + nearest.fields.length / 10, evidence, joinSentences(first, second), ...where);
}

function findRoleDefect(
  binding: KubeObject,
  attributes: AuthorizationAttributes,
  context: WhyContext,
): Defect | undefined {
  const { kind, name } = binding.roleRef;
  const namespace = kind === 'Role' ? binding.metadata.namespace : undefined;
  const { rules } = context.cluster.server;
  const role = rules.find(kind === 'Role' ? 'roles' : 'clusterroles', name, namespace);
  if (role) return findRuleDefect(binding, role, attributes);

  const params = { binding: nameOf(binding), kind, name };
  const first = describeStep(sentence('access.refersTo', params), binding, name);
  const other =
    kind === 'Role'
      ? rules.find('clusterroles', name)
      : binding.metadata.namespace && rules.find('roles', name, binding.metadata.namespace);
  if (other)
    return defect(
      1.3,
      first,
      sentence('access.roleKind', { ...params, other: other.kind }),
      locate(binding, 'roleRef.kind'),
    );

  const missing = { kind, resource: `${kind.toLowerCase()}s.${rbac}`, name, namespace };
  return {
    cost: 1.3,
    answer: () => withSteps([first], explainMissingObject(missing, locate(binding, 'roleRef.name'), context)),
  };
}

/** Beyond this cost, a binding has nothing to do with the request. */
const maxCost = 5;

/** `kubectl auth can-i` sends the current namespace even for a cluster-scoped resource, but no real request has one. */
function withRealScope(attributes: AuthorizationAttributes, { cluster }: WhyContext): AuthorizationAttributes {
  const { isResource, group, resource, name, namespace } = attributes;
  const definition = isResource ? cluster.server.resourceNamed(group ? `${resource}.${group}` : resource) : undefined;
  // A request for one Namespace is authorized in that namespace.
  const isOwnNamespace = resource === 'namespaces' && name === namespace;
  return definition && !definition.namespaced && !isOwnNamespace ? { ...attributes, namespace: undefined } : attributes;
}

export const explainAccess: Explainer<'access'> = (given, context) => {
  const attributes = withRealScope(given.attributes, context);
  const question = { ...given, attributes };
  const { client, cluster } = context;
  if (cluster.server.authorize(attributes).allowed) return { steps: [], state: 'healthy' };

  const identity = identityOf(attributes);
  const first = describeDenial(attributes);

  // The Node authorizer and the defaults of a cluster have no binding that could be compared.
  const isSystem = identity.namespace === 'kube-system' || identity.name.startsWith('system:');
  const { authorizationModes } = cluster.server.options.flags();
  if (!authorizationModes.includes('RBAC') || identity.name.startsWith('system:node:')) return { steps: [first] };

  const isOwn = (binding: KubeObject): boolean =>
    describeMatchingSubject(
      binding.subjects ?? [],
      { ...attributes.user, groups: [] },
      binding.metadata.namespace ?? '',
    ) !== undefined;
  const [closest] = [...client.list(`rolebindings.${rbac}`), ...client.list(`clusterrolebindings.${rbac}`)]
    .filter((binding) => !isBuiltIn(binding) || isOwn(binding) || isSystem)
    .map((binding) => {
      const subject = findSubjectDefect(binding, question, context);
      const all = [subject, findScopeDefect(binding, attributes), findRoleDefect(binding, attributes, context)];
      const defects = all.filter((each) => each !== undefined);
      // The binding of another subject matters only next to the request.
      const isForeign = (subject?.cost ?? 0) >= maxCost && (isSystem || binding.metadata.namespace === undefined);
      return { defects, cost: isForeign ? Number.POSITIVE_INFINITY : defects.reduce((sum, { cost }) => sum + cost, 0) };
    })
    .filter(({ cost }) => cost <= (isSystem ? 2 : maxCost))
    .sort((a, b) => a.cost - b.cost);
  const roles = isSystem || (closest && closest.cost < 3) ? [] : listUnboundRoles(attributes, context);
  const unbound = roles.find(({ rules }) => rules.some((rule: RbacRule) => ruleAllows(rule, attributes)));
  const unselected = unbound && explainAggregation(unbound, attributes, context);
  if (unselected) return withSteps([first], unselected);

  // One request does not show which of several roles is the right one.
  const onlyRole = roles.length === 1 ? unbound : undefined;
  if (unbound || !closest)
    return withSteps([first], isSystem ? { steps: [] } : explainNoBinding(question, onlyRole, context));

  const [one, two] = closest.defects.map(({ answer }) => answer());
  if (!one?.cause) return { steps: [first] };

  return {
    steps: [first, ...one.steps, ...(two?.steps ?? [])],
    cause: {
      text: joinSentences(one.cause.text, two?.cause?.text),
      where: [...one.cause.where, ...(two?.cause?.where ?? [])],
    },
  };
};

function describeDenial(attributes: AuthorizationAttributes): Step {
  const { user, verb, isResource, path, group, resource, subresource, namespace, name } = attributes;
  const identity = identityOf(attributes);
  const params = { user: identity.text, verb, resource: resourceOf(attributes), namespace: namespace ?? '' };
  const target = isResource ? `${resource}${group && `.${group}`}${name ? `/${name}` : ''}` : path;
  const groups = user.groups.filter((each) => !/^system:(authenticated|serviceaccounts)/.test(each));
  const flags = [
    `--as=${user.name}`,
    ...groups.map((each) => `--as-group=${each}`),
    ...(subresource ? [`--subresource=${subresource}`] : []),
  ];
  const scope = namespaceFlag(namespace) || (isResource ? ' -A' : '');
  const command = `kubectl auth can-i ${verb} ${quoteWord(target)}${scope} ${flags.map(quoteWord).join(' ')}`;
  return step(sentence(namespace ? 'access.deniedIn' : 'access.denied', params), command, /^no\b/m);
}

/** Returns the custom roles that have a rule for the resource of the request, but that no binding refers to. */
function listUnboundRoles(attributes: AuthorizationAttributes, { client }: WhyContext): KubeObject[] {
  const { namespace } = attributes;
  const bindings = [...client.list(`rolebindings.${rbac}`), ...client.list(`clusterrolebindings.${rbac}`)];
  const isBound = ({ kind, metadata }: KubeObject): boolean =>
    bindings.some(
      ({ roleRef, metadata: own }) =>
        roleRef.kind === kind &&
        roleRef.name === metadata.name &&
        (kind !== 'Role' || own.namespace === metadata.namespace),
    );
  const roles: KubeObject[] = [
    ...(namespace ? client.list(`roles.${rbac}`, { namespace }) : []),
    ...client.list(`clusterroles.${rbac}`),
  ];
  const coversResource = (rule: RbacRule): boolean =>
    ruleAllows({ ...rule, verbs: ['*'], resourceNames: [] }, attributes);
  return roles.filter((role) => !isBuiltIn(role) && !isBound(role) && role.rules?.some(coversResource));
}

/** If the user is bound to a custom aggregated ClusterRole, a role needs that role's labels instead of a binding. */
function explainAggregation(
  role: KubeObject,
  { user, namespace }: AuthorizationAttributes,
  { client, cluster }: WhyContext,
): Answer | undefined {
  const bindings: KubeObject[] = [
    ...(namespace ? client.list(`rolebindings.${rbac}`, { namespace }) : []),
    ...client.list(`clusterrolebindings.${rbac}`),
  ];
  const aggregated = bindings
    .filter(
      ({ roleRef, subjects = [], metadata }) =>
        roleRef.kind === 'ClusterRole' && describeMatchingSubject(subjects, user, metadata.namespace ?? ''),
    )
    .map(({ roleRef }): KubeObject | undefined => cluster.server.rules.find('clusterroles', roleRef.name))
    .find((each) => each?.aggregationRule && !isBuiltIn(each));
  const selectors: Selector[] = aggregated?.aggregationRule.clusterRoleSelectors?.map(fromLabelSelector) ?? [];
  const [selector] = selectors;
  if (
    role.kind !== 'ClusterRole' ||
    !aggregated ||
    !selector ||
    selectors.some((each) => each.matches(role.metadata.labels ?? {}))
  )
    return undefined;
  const text = sentence('access.notAggregated', {
    role: nameOf(role),
    aggregated: nameOf(aggregated),
    selector: formatSelector(selector),
  });
  return {
    steps: [step(text, kubectlCommand('get', aggregated, '-o yaml'), 'clusterRoleSelectors')],
    cause: { text, where: [locate(role, 'metadata.labels')] },
  };
}

function explainNoBinding(
  { attributes, pod }: Question<'access'>,
  role: KubeObject | undefined,
  context: WhyContext,
): Answer {
  const { namespace, verb } = attributes;
  const params = {
    user: identityOf(attributes).text,
    verb,
    resource: resourceOf(attributes),
    role: role ? nameOf(role) : '',
  };
  const text = sentence(role ? 'access.unbound' : 'access.noBinding', params);
  const kind = namespace ? 'RoleBinding' : 'ClusterRoleBinding';
  return {
    steps: [step(text, `kubectl get ${kind.toLowerCase()}s${namespaceFlag(namespace)} -o wide`, /NAME|No resources/)],
    cause: {
      text,
      where: [
        { text: sentence('access.newBinding', { kind }) },
        ...(pod ? [locatePodField(pod, 'serviceAccountName', context)] : []),
      ],
    },
  };
}
