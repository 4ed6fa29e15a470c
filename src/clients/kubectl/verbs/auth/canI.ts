// kubectl auth can-i: checks whether the current user, or the one given with --as, may perform an action.

import { breakDownRule, compactPermissions } from '#kubernetes/apis/rbac/permissions.ts';
import type { PolicyRule } from '#kubernetes/apis/types.ts';
import type { Json } from '#lib/json.ts';
import { compareText } from '#lib/strings.ts';
import { hasLength } from '#lib/tuples.ts';
import { CommandError, type KubectlCall, type KubectlVerb, type Program } from '../../call.ts';
import { exitError, Unreachable } from '../../errors.ts';
import type { RestMapping } from '../../factory.ts';
import { columnWriter } from '../../printers/index.ts';
import { formatList, formatPolicyRule } from './rules.ts';

const knownVerbs = new Set([
  'create',
  'get',
  'list',
  'watch',
  'update',
  'patch',
  'delete',
  'deletecollection',
  'use',
  'bind',
  'impersonate',
  '*',
  'approve',
  'sign',
  'escalate',
  'attest',
]);
const knownPathVerbs = new Set(['get', 'put', 'post', 'head', 'options', 'delete', 'patch', '*']);

/** Resources that are valid in access checks although the server does not serve them. */
const notServed = new Set(['users', 'groups']);

const warn = (call: KubectlCall, text: string): void => call.environment.stderr(`Warning: ${text}\n\n`);

function argumentsOf(call: KubectlCall): [string, string] {
  const { args } = call;
  if (!hasLength(args, 2))
    throw new CommandError(
      "you must specify two arguments: verb resource or verb resource/resourceName.\nSee 'kubectl auth can-i -h' for help and examples.",
    );
  return [args[0], args[1]];
}

/** Treats the type as unknown if the server is unreachable. */
function mappingOf({ factory }: KubectlCall, type: string): RestMapping | undefined {
  try {
    return type === '*' ? undefined : factory.mapper().find(type);
  } catch (error) {
    if (error instanceof Unreachable) return undefined;
    throw error;
  }
}

const inGroup = (group: string): string => (group ? ` in group '${group}'` : '');

/** Warns about an unknown resource type, except for `*` and the impersonation targets `users` and `groups`. */
function warnOfUnknown(call: KubectlCall, type: string): void {
  if (type === '*' || notServed.has(type)) return;
  const [resource = '', ...group] = type.toLowerCase().split('.');
  warn(call, `the server doesn't have a resource type '${resource}'${inGroup(group.join('.'))}`);
}

function resourceAttributes(call: KubectlCall, verb: string, text: string, namespace: string): Json {
  // In `pods/log`, kubectl takes `log` as an object name, not as a subresource.
  const [type = '', ...name] = text.split('/');
  const mapping = mappingOf(call, type);
  if (!mapping) warnOfUnknown(call, type);
  else if (!mapping.namespaced && namespace !== '')
    warn(call, `resource '${mapping.resource}' is not namespace scoped${inGroup(mapping.group)}`);
  if (!knownVerbs.has(verb)) warn(call, `verb '${verb}' is not a known verb`);
  return {
    namespace,
    verb,
    group: mapping?.group ?? '',
    resource: mapping?.resource ?? type,
    subresource: call.flags.string('subresource'),
    name: name.join('/'),
  };
}

function specOf(call: KubectlCall): Json {
  const [verb, target] = argumentsOf(call);
  const { flags, factory } = call;
  if (target.startsWith('/')) {
    if (flags.string('subresource') !== '') throw new CommandError('--subresource can not be used with NonResourceURL');
    if (!knownPathVerbs.has(verb)) warn(call, `verb '${verb}' is not a known verb`);
    return { nonResourceAttributes: { verb, path: target } };
  }
  const namespace = flags.bool('all-namespaces') ? '' : factory.namespace().namespace;
  return { resourceAttributes: resourceAttributes(call, verb, target, namespace) };
}

function checkAccess(call: KubectlCall): number {
  const spec = specOf(call);
  if (call.flags.bool('no-headers')) throw new CommandError('--no-headers cannot be set without --list specified');

  const body = { kind: 'SelfSubjectAccessReview', apiVersion: 'authorization.k8s.io/v1', metadata: {}, spec };
  const { status } = call.factory.request('POST', '/apis/authorization.k8s.io/v1/selfsubjectaccessreviews', { body });
  const quiet = call.flags.bool('quiet');
  if (status.allowed) {
    if (!quiet) call.print('yes');
    return 0;
  }

  const reasons = [status.reason, status.evaluationError].filter(Boolean).map((text) => ` - ${text}`);
  if (!quiet) call.print(`no${reasons.join('')}`);
  throw exitError(1);
}

/** `deployments.apps/scale` */
function resourceName(rule: PolicyRule): string {
  const [resource] = rule.resources ?? [];
  if (resource === undefined) return '';
  const [name = '', subresource] = resource.split('/');
  const group = rule.apiGroups?.[0];
  return `${name}${group ? `.${group}` : ''}${subresource ? `/${subresource}` : ''}`;
}

function listAll(call: KubectlCall): number {
  const { flags, factory } = call;
  const body = {
    kind: 'SelfSubjectRulesReview',
    apiVersion: 'authorization.k8s.io/v1',
    metadata: {},
    spec: { namespace: factory.namespace().namespace },
  };
  const { status } = factory.request('POST', '/apis/authorization.k8s.io/v1/selfsubjectrulesreviews', { body });
  const rules = compactPermissions([...status.resourceRules, ...status.nonResourceRules].flatMap(breakDownRule));
  rules.sort((a, b) => compareText(formatPolicyRule(a), formatPolicyRule(b)));

  const writer = columnWriter(call.environment.stdout);
  if (!flags.bool('no-headers')) writer.write('Resources\tNon-Resource URLs\tResource Names\tVerbs\n');
  for (const rule of rules)
    writer.write(
      `${resourceName(rule)}\t${formatList(rule.nonResourceURLs)}\t${formatList(rule.resourceNames)}\t${formatList(rule.verbs)}\n`,
    );

  writer.flush();
  return 0;
}

export const canI: KubectlVerb = {
  command: 'auth can-i',
  asksFirst: 'server',
  // biome-ignore lint/correctness/useYield: implements a generator interface, but never waits
  *run(call): Program<number> {
    const { flags } = call;
    if (!flags.bool('list')) return checkAccess(call);
    if (call.args.length > 0) throw new CommandError('list option must be specified with no arguments');
    if (flags.bool('quiet') || flags.bool('all-namespaces') || flags.string('subresource') !== '')
      throw new CommandError(
        "list option can't be specified with neither quiet, all-namespaces nor subresource options",
      );
    return listAll(call);
  },
};
