// The audit log (--audit-policy-file, --audit-log-path): writes one JSON line per request stage, at the level that the
// policy specifies.
import type { Json } from '#lib/json.ts';
import { seededUuid } from '#lib/sim/index.ts';
import { formatMicroTime, isObjectList } from '../apimachinery/object.ts';
import type { ApiRequest, ApiResponse } from '../client/index.ts';
import { parseAuditPolicy } from '../componentconfig/audit.ts';
import type { RequestContext } from './context.ts';
import { type AuthenticatedUser, toUserInfo } from './users.ts';

type AuditLevel = 'None' | 'Metadata' | 'Request' | 'RequestResponse';

interface Rule {
  level: AuditLevel;
  users?: string[];
  userGroups?: string[];
  verbs?: string[];
  resources?: { group?: string; resources?: string[]; resourceNames?: string[] }[];
  namespaces?: string[];
  nonResourceURLs?: string[];
  omitStages?: string[];
  omitManagedFields?: boolean;
}

interface Policy {
  rules: readonly Rule[];
  omitStages: readonly string[];
  omitManagedFields: boolean;
}

const policyCache = new Map<string, Policy>();

function parsePolicy(text: string): Policy {
  let policy = policyCache.get(text);
  if (!policy) {
    const { rules = [], omitStages = [], omitManagedFields = false }: Json = parseAuditPolicy(text) ?? {};
    policy = { rules, omitStages, omitManagedFields };
    policyCache.set(text, policy);
  }
  return policy;
}

/** An empty list matches any value; otherwise the list must contain the value. */
const matchesList = (list: readonly string[] | undefined, value: string): boolean =>
  !list?.length || list.includes(value);

function coversResource({ resources = [] }: Rule, { info }: RequestContext): boolean {
  if (resources.length === 0) return true;
  const resourcePath = info.subresource ? `${info.resource}/${info.subresource}` : info.resource;
  return resources.some(({ group = '', resources: names, resourceNames }) => {
    const isNamed =
      !names?.length ||
      names.some(
        (name) =>
          name === '*' || name === resourcePath || name === `*/${info.subresource}` || name === `${info.resource}/*`,
      );
    return group === info.group && isNamed && matchesList(resourceNames, info.name ?? '');
  });
}

function covers(rule: Rule, context: RequestContext, verb: string): boolean {
  const { info, user } = context;
  if (!matchesList(rule.users, user.name) || !matchesList(rule.verbs, verb)) return false;
  if (rule.userGroups?.length && !rule.userGroups.some((group) => user.groups.includes(group))) return false;
  if (info.isResource)
    return (
      !rule.nonResourceURLs?.length &&
      matchesList(rule.namespaces, info.namespace ?? '') &&
      coversResource(rule, context)
    );
  if (rule.resources?.length || rule.namespaces?.length) return false;
  return (
    !rule.nonResourceURLs?.length ||
    rule.nonResourceURLs.some((url) => (url.endsWith('*') ? info.path.startsWith(url.slice(0, -1)) : url === info.path))
  );
}

const statusOf = ({ code, body }: ApiResponse): Json => {
  if (body?.kind !== 'Status') return { metadata: {}, code };
  const { metadata = {}, status, message, reason, details } = body;
  return {
    metadata,
    ...(status ? { status } : {}),
    ...(message ? { message } : {}),
    ...(reason ? { reason } : {}),
    ...(details ? { details } : {}),
    code,
  };
};

function uriOf({ path, query = {} }: ApiRequest): string {
  const pairs = Object.entries(query).flatMap(([name, values]) =>
    [values].flat().map((value) => `${encodeURIComponent(name)}=${encodeURIComponent(value)}`),
  );
  return pairs.length > 0 ? `${path}?${pairs.join('&')}` : path;
}

function withoutManagedFields(value: Json): Json {
  if (isObjectList(value)) return { ...value, items: value.items.map(withoutManagedFields) };
  if (!value?.metadata?.managedFields) return value;
  const { managedFields: _, ...metadata } = value.metadata;
  return { ...value, metadata };
}

function objectRef({ info }: RequestContext, { body }: ApiResponse): Json {
  const { resource, namespace, name = body?.metadata?.name, group, version, subresource } = info;
  const optional = { namespace, name, uid: body?.metadata?.uid, apiGroup: group || undefined };
  return {
    resource,
    ...Object.fromEntries(Object.entries(optional).filter(([, value]) => value)),
    apiVersion: version,
    ...(subresource ? { subresource } : {}),
  };
}

const addressOf = ({ credential }: ApiRequest): string =>
  credential.kind === 'component' ? '127.0.0.1' : '172.30.1.2';

/**
 * Returns the audit log lines for a request. `user` is the authenticated user, which differs from `context.user` during
 * impersonation.
 */
export function formatAuditLines(
  policyText: string,
  context: RequestContext,
  user: AuthenticatedUser,
  response: ApiResponse,
  decision: { allowed: boolean; reason: string },
): string {
  const policy = parsePolicy(policyText);
  const { request, info, now, server } = context;
  const verb = info.isResource ? info.verb : request.method.toLowerCase();
  const rule = policy.rules.find((each) => covers(each, context, verb));
  const level = rule?.level ?? 'None';
  if (!rule || level === 'None') return '';

  const omitted = new Set([...policy.omitStages, ...(rule.omitStages ?? [])]);
  const bare =
    (rule.omitManagedFields ?? policy.omitManagedFields) ? withoutManagedFields : (value: Json): Json => value;
  const at = formatMicroTime(now);
  const common = {
    kind: 'Event',
    apiVersion: 'audit.k8s.io/v1',
    level,
    auditID: seededUuid(server.options.seed, 'audit', now, server.storage.etcd.revision, request.method, request.path),
  };
  const requestFields = {
    requestURI: uriOf(request),
    verb,
    user: toUserInfo(user),
    ...(user === context.user ? {} : { impersonatedUser: toUserInfo(context.user) }),
    sourceIPs: [addressOf(request)],
    userAgent: request.headers?.userAgent ?? 'unknown',
    ...(info.isResource ? { objectRef: objectRef(context, response) } : {}),
  };
  const bodies = {
    ...(level !== 'Metadata' && request.body !== undefined && info.isResource
      ? { requestObject: bare(request.body) }
      : {}),
    ...(level === 'RequestResponse' && info.isResource ? { responseObject: bare(response.body) } : {}),
  };
  const annotations = {
    'authorization.k8s.io/decision': decision.allowed ? 'allow' : 'forbid',
    'authorization.k8s.io/reason': decision.reason,
  };
  const stages: [string, Json][] = [
    ['RequestReceived', { requestReceivedTimestamp: at, stageTimestamp: at }],
    [
      'ResponseComplete',
      { responseStatus: statusOf(response), ...bodies, requestReceivedTimestamp: at, stageTimestamp: at, annotations },
    ],
  ];
  return stages
    .filter(([stage]) => !omitted.has(stage))
    .map(([stage, rest]) => `${JSON.stringify({ ...common, stage, ...requestFields, ...rest })}\n`)
    .join('');
}
