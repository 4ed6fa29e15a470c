// kubectl create role, clusterrole, rolebinding, clusterrolebinding.

import { parseSelector, toLabelSelector } from '#kubernetes/apimachinery/labels.ts';
import { byCodePoint } from '#lib/go/goFormat.ts';
import { getOwn, type Json } from '#lib/json.ts';
import { CommandError, type KubectlCall, type KubectlVerb } from '../../call.ts';
import { NoResourceMatch } from '../../errors.ts';
import { buildObjectMeta, defineCreateSubcommand } from './shared.ts';

const apiVersion = 'rbac.authorization.k8s.io/v1';
const apiGroup = 'rbac.authorization.k8s.io';

const resourceVerbs = new Set([
  '*',
  'get',
  'delete',
  'list',
  'create',
  'update',
  'patch',
  'watch',
  'proxy',
  'deletecollection',
  'use',
  'bind',
  'escalate',
  'impersonate',
]);
const urlVerbs = new Set(['*', 'get', 'post', 'put', 'delete', 'patch', 'head', 'options']);

/**
 * Verbs that apply only to specific resources, listed as `resource.group`. Some of these resources are not served by
 * the API.
 */
const specialVerbs: Readonly<Record<string, readonly string[]>> = {
  use: ['podsecuritypolicies.policy', 'podsecuritypolicies.extensions'],
  bind: ['roles.rbac.authorization.k8s.io', 'clusterroles.rbac.authorization.k8s.io'],
  escalate: ['roles.rbac.authorization.k8s.io', 'clusterroles.rbac.authorization.k8s.io'],
  impersonate: ['users', 'serviceaccounts', 'groups', 'userextras.authentication.k8s.io'],
};

/** Returns the deduplicated verbs, or only `*` if it is among them. */
function verbsOf(call: KubectlCall): string[] {
  const verbs = [...new Set(call.flags.list('verb'))];
  return verbs.includes('*') ? ['*'] : verbs;
}

interface RuleResource {
  group: string;
  resource: string;
  subresource: string;
  /** The API server serves this resource. */
  isServed: boolean;
}

/** Parses `RESOURCE[.GROUP][/SUBRESOURCE]`. */
function parseRuleResource(call: KubectlCall, text: string): RuleResource {
  const [whole = '', subresource = ''] = text.split(/\/(.*)/s);
  const [resource = '', group = ''] = whole.split(/\.(.*)/s);
  const found = resource === '*' || resource === '' ? undefined : call.factory.mapper().find(whole, { kinds: false });
  return {
    group: found?.group ?? group,
    resource: found?.resource ?? resource,
    subresource,
    isServed: found !== undefined,
  };
}

/** Parses --resource. A bare `*` covers everything and replaces the other entries. */
function parseRuleResources(call: KubectlCall): RuleResource[] {
  const texts = call.flags.list('resource');
  return (texts.includes('*') ? ['*'] : texts).map((text) => parseRuleResource(call, text));
}

/** Validation stops at the first `*`. */
function checkResources(requested: readonly RuleResource[], verbs: readonly string[]): void {
  for (const { group, resource, isServed } of requested) {
    if (resource === '') throw new CommandError('resource must be specified if apiGroup/subresource specified');
    if (resource === '*') return;
    const name = group ? `${resource}.${group}` : resource;
    const wrong = verbs.find((verb) => getOwn(specialVerbs, verb)?.includes(name) === false);
    if (wrong) throw new CommandError(`can not perform '${wrong}' on '${resource}' in group '${group}'`);
    if (!isServed && !verbs.some((verb) => getOwn(specialVerbs, verb))) throw new NoResourceMatch({ resource, group });
  }
}

function checkUrls(paths: readonly string[], verbs: readonly string[]): void {
  if (paths.length === 0) return;
  const wrong = verbs.find((verb) => !urlVerbs.has(verb));
  if (wrong) throw new CommandError(`invalid verb: '${wrong}' for nonResourceURL`);
  for (const path of paths) {
    if (path === '*') continue;
    if (!path.startsWith('/')) throw new CommandError('nonResourceURL should start with /');
    if (path.slice(0, -1).includes('*'))
      throw new CommandError("nonResourceURL only supports wildcard matches when '*' is at the end");
  }
}

/** Builds one rule per API group, sorted by group name. */
function resourceRules(call: KubectlCall, verbs: readonly string[], requested: readonly RuleResource[]): Json[] {
  const byGroup = new Map<string, Set<string>>();
  for (const { group, resource, subresource } of requested) {
    byGroup.getOrInsert(group, new Set()).add(subresource ? `${resource}/${subresource}` : resource);
  }
  const resourceNames = [...new Set(call.flags.list('resource-name'))];
  return [...byGroup]
    .sort(([a], [b]) => byCodePoint(a, b))
    .map(([group, resources]) => ({
      verbs,
      apiGroups: [group],
      resources: [...resources],
      ...(resourceNames.length > 0 ? { resourceNames } : {}),
    }));
}

function rulesOf(call: KubectlCall): Json[] {
  const { flags } = call;
  const verbs = verbsOf(call);
  const takesUrls = flags.has('non-resource-url');
  const paths = takesUrls ? [...new Set(flags.list('non-resource-url'))] : [];
  const isAboutResources = flags.list('resource').length > 0;
  if (verbs.length === 0) throw new CommandError('at least one verb must be specified');
  if (takesUrls && !isAboutResources && paths.length === 0)
    throw new CommandError('one of resource or nonResourceURL must be specified');

  if (!takesUrls || isAboutResources)
    for (const verb of verbs)
      if (!resourceVerbs.has(verb)) call.printError(`Warning: '${verb}' is not a standard resource verb`);

  if (!takesUrls && !isAboutResources) throw new CommandError('at least one resource must be specified');
  const requested = parseRuleResources(call);
  checkResources(requested, verbs);
  checkUrls(paths, verbs);

  const rules = resourceRules(call, verbs, requested);
  return paths.length > 0 ? [...rules, { verbs, nonResourceURLs: paths }] : rules;
}

export const role: KubectlVerb = defineCreateSubcommand({
  command: 'create role',
  refusesEmptyName: true,
  build: (call, name) => ({ kind: 'Role', apiVersion, metadata: buildObjectMeta(call, name), rules: rulesOf(call) }),
});

/** --aggregation-rule is a list of key=value pairs that form one selector. */
function buildAggregatedRole(call: KubectlCall, name: string, rule: string): Json {
  const { flags } = call;
  if (['non-resource-url', 'verb', 'resource', 'resource-name'].some((flag) => flags.list(flag).length > 0)) {
    throw new CommandError(
      'aggregation rule must be specified without nonResourceURLs, verbs, resources or resourceNames',
    );
  }
  const matchLabels = toLabelSelector(parseSelector(rule)).matchLabels;
  return {
    kind: 'ClusterRole',
    apiVersion,
    metadata: { name },
    rules: null,
    aggregationRule: { clusterRoleSelectors: [{ matchLabels }] },
  };
}

export const clusterrole: KubectlVerb = defineCreateSubcommand({
  command: 'create clusterrole',
  refusesEmptyName: true,
  build(call, name) {
    const rule = call.flags.list('aggregation-rule').join(',');
    return rule
      ? buildAggregatedRole(call, name, rule)
      : { kind: 'ClusterRole', apiVersion, metadata: { name }, rules: rulesOf(call) };
  },
});

function subjectsOf(call: KubectlCall): Json[] {
  const users = call.flags.list('user').map((name) => ({ kind: 'User', apiGroup, name }));
  const groups = call.flags.list('group').map((name) => ({ kind: 'Group', apiGroup, name }));
  const accounts = call.flags.list('serviceaccount').map((text) => {
    const parts = text.split(':');
    if (parts.length !== 2 || !parts[0] || !parts[1])
      throw new CommandError('serviceaccount must be <namespace>:<name>');
    return { kind: 'ServiceAccount', name: parts[1], namespace: parts[0] };
  });
  return [...users, ...groups, ...accounts];
}

const binding = (kind: string, metadata: Json, roleKind: string, roleName: string, subjects: Json[]): Json => ({
  kind,
  apiVersion,
  metadata,
  ...(subjects.length > 0 ? { subjects } : {}),
  roleRef: { apiGroup, kind: roleKind, name: roleName },
});

export const rolebinding: KubectlVerb = defineCreateSubcommand({
  command: 'create rolebinding',
  refusesEmptyName: true,
  failure: 'failed to create rolebinding: ',
  build(call, name) {
    const clusterRole = call.flags.string('clusterrole');
    const roleName = call.flags.string('role');
    if ((clusterRole === '') === (roleName === ''))
      throw new CommandError('exactly one of clusterrole or role must be specified');
    return binding(
      'RoleBinding',
      buildObjectMeta(call, name),
      clusterRole ? 'ClusterRole' : 'Role',
      clusterRole || roleName,
      subjectsOf(call),
    );
  },
});

export const clusterrolebinding: KubectlVerb = defineCreateSubcommand({
  command: 'create clusterrolebinding',
  failure: 'failed to create clusterrolebinding: ',
  build: (call, name) =>
    binding('ClusterRoleBinding', { name }, 'ClusterRole', call.flags.string('clusterrole'), subjectsOf(call)),
});
