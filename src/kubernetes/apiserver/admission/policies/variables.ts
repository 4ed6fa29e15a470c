// The CEL variables available to admission policy expressions: the request, its objects, the parameters and the
// policy's variables.

import type { Json } from '#lib/json.ts';
import { runCel, toCel } from '../../../apimachinery/cel/cel.ts';
import { type CelAuthorizationRequest, CelAuthorizer } from '../../../apimachinery/cel/celValues.ts';
import type { KubeObject } from '../../../apimachinery/object.ts';
import { getQueryParam } from '../../context.ts';
import { type AdmissionRequest, createAdmissionReader } from '../types.ts';
import { type CelCostBudget, createCostBudget } from './evaluation.ts';

/** Builds the AdmissionRequest value that policies and webhooks receive. */
export function toAdmissionReviewRequest(request: AdmissionRequest): Json {
  const { operation, resource, subresource, namespace, name, context } = request;
  const { group, version, kind } = resource;
  const { name: username, groups, uid, extra } = context.user;
  const gvk = { group, version, kind };
  const gvr = { group, version, resource: resource.resource };
  return {
    kind: gvk,
    resource: gvr,
    subResource: subresource,
    requestKind: gvk,
    requestResource: gvr,
    requestSubResource: subresource,
    name,
    namespace: namespace ?? '',
    operation,
    userInfo: { username, groups, uid: uid ?? '', extra: extra ?? {} },
    dryRun: context.dryRun,
    options: { fieldManager: getQueryParam(context, 'fieldManager') ?? '' },
  };
}

interface Definition {
  name: string;
  expression: string;
}

/** Each variable is evaluated lazily on first access and can refer to earlier variables. */
function withVariables(
  base: Record<string, unknown>,
  definitions: readonly Definition[],
  budget: CelCostBudget,
): Record<string, unknown> {
  const variables: Record<string, unknown> = {};
  const all = { ...base, variables };
  for (const { name, expression } of definitions) {
    Object.defineProperty(variables, name, {
      enumerable: true,
      configurable: true,
      get() {
        const { value, fault, cost } = runCel(expression, all);
        budget.left -= cost;
        if (fault !== undefined) throw new Error(fault);
        Object.defineProperty(variables, name, { enumerable: true, value });
        return value;
      },
    });
  }
  return all;
}

/** Builds the CEL `authorizer`, which checks permissions as the requesting user or as a ServiceAccount. */
function authorizerOf({ context, resource, subresource, namespace, name }: AdmissionRequest): CelAuthorizer {
  const { server, user } = context;
  const checkAccess = (accessCheck: CelAuthorizationRequest): { allowed: boolean; reason: string } => {
    const account = accessCheck.serviceAccount;
    const subject = account
      ? {
          name: `system:serviceaccount:${account.namespace}:${account.name}`,
          groups: ['system:serviceaccounts', `system:serviceaccounts:${account.namespace}`, 'system:authenticated'],
        }
      : user;
    const isResource = accessCheck.path === undefined;
    const { path = '', verb = '', group = '', resource: of = '', subresource: part = '' } = accessCheck;
    return server.authorize({
      user: subject,
      verb,
      isResource,
      path,
      group,
      resource: of,
      subresource: part,
      namespace: accessCheck.namespace || undefined,
      name: accessCheck.name || undefined,
    });
  };
  const own = {
    group: resource.group,
    resource: resource.resource,
    subresource,
    name,
    ...(namespace === undefined ? {} : { namespace }),
  };
  return new CelAuthorizer(checkAccess, {}, new CelAuthorizer(checkAccess, own));
}

export function buildPolicyVariables(
  request: AdmissionRequest,
  params: KubeObject | undefined,
  definitions: readonly Definition[] = [],
  budget: CelCostBudget = createCostBudget(),
): Record<string, unknown> {
  const namespace =
    request.namespace === undefined || request.resourceText === 'namespaces'
      ? undefined
      : createAdmissionReader(request).find('namespaces', request.namespace);
  const base = {
    object: toCel(request.object ?? null),
    oldObject: toCel(request.old ?? null),
    request: toCel(toAdmissionReviewRequest(request)),
    namespaceObject: toCel(namespace ?? null),
    params: toCel(params ?? null),
    authorizer: authorizerOf(request),
  };
  return withVariables(base, definitions, budget);
}
