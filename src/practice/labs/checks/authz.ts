// The `authz` check: the requests that a subject must and must not be allowed to make, as decided by the API server's
// authorizer, and comparisons of all permissions with those that the task grants.
import type { Client } from '#kubernetes/client/index.ts';
import { unpackBaseline } from './baseline.ts';
import { keptField } from './client.ts';
import type { CheckKind, CheckSpec, Finding } from './kind.ts';
import { comparePermissions, findAccessSource, needsRbacState } from './permissions/compare.ts';
import {
  type PermissionSpec,
  parseResourceName,
  permissionFields,
  type ResourceAccess,
  validatePermissionSpec,
} from './permissions/spec.ts';
import { readRbacState } from './permissions/state.ts';
import { impliedGroupsOf } from './permissions/subjects.ts';
import type { SetMember } from './sets/solver.ts';

export interface AuthzSpec extends CheckSpec, PermissionSpec {
  kept?: boolean;
}

/** The subject's groups. A ServiceAccount also belongs to the groups implied by its token. */
const groupsOf = ({ user, groups = [] }: AuthzSpec): string[] => [
  ...new Set([...groups, ...impliedGroupsOf(`User:${user}`), 'system:authenticated']),
];

interface AccessRequest {
  verb: string;
  resource: string;
  namespace: string | undefined;
  name: string | undefined;
}

const expandAccessRequests = (accesses: readonly ResourceAccess[] = []): AccessRequest[] =>
  accesses.flatMap(({ verbs, resources, namespace, name }) =>
    resources.flatMap((resource) => verbs.map((verb) => ({ verb, resource, namespace, name }))),
  );

function isAllowed(client: Client, spec: AuthzSpec, { verb, resource, namespace, name }: AccessRequest): boolean {
  const { subresource, ...type } = parseResourceName(resource);
  const resourceAttributes = {
    verb,
    ...type,
    ...(subresource ? { subresource } : {}),
    ...(namespace ? { namespace } : {}),
    ...(name ? { name } : {}),
  };
  const review = {
    apiVersion: 'authorization.k8s.io/v1',
    kind: 'SubjectAccessReview',
    metadata: {},
    spec: { user: spec.user, groups: groupsOf(spec), resourceAttributes },
  };
  return client.create('subjectaccessreviews.authorization.k8s.io', review).status?.allowed === true;
}

/** The requests that must be allowed, as an authorizer sees them. */
export const listRequiredAccess = (spec: AuthzSpec) =>
  expandAccessRequests(spec.allow).map(({ resource, ...request }) => ({
    ...request,
    ...parseResourceName(resource),
    user: { name: spec.user ?? '', groups: groupsOf(spec) },
    isResource: true,
    path: '',
  }));

const toSetMember = ({ verb, resource, namespace, name }: AccessRequest): SetMember => {
  const { subresource = '', ...type } = parseResourceName(resource);
  return new Map(
    Object.entries({ verb, ...type, subresource, namespace: namespace ?? null, name: name ?? null, url: null }),
  );
};

const formatAccessRequest = ({ verb, resource, namespace, name }: AccessRequest): string =>
  `${verb} ${resource}${name ? ` "${name}"` : ''} ${namespace ? `in namespace ${namespace}` : 'cluster-wide'}`;

function subjectText({ user = '', groups }: AuthzSpec): string {
  const account = /^system:serviceaccount:[^:]+:(.+)$/.exec(user)?.[1];
  if (account !== undefined) return `ServiceAccount ${account}`;
  return groups ? `user ${user} (group ${groups.join(', ')})` : `user ${user}`;
}

export const authz: CheckKind<AuthzSpec> = {
  kind: 'authz',
  description: 'The permissions of a user, group member or ServiceAccount',
  protects: ({ allow, role, kept }) => kept ?? (allow ?? role?.grants) === undefined,
  isSymptom: (_, { awaited }) => awaited !== undefined,
  fields: { ...permissionFields, kept: keptField },
  required: [],
  validate: validatePermissionSpec,
  baseline: (spec, world) => (needsRbacState(spec) ? readRbacState(world, spec) : undefined),
  anywhere: () => true,
  run(spec, { world, before }) {
    const { client } = world;
    const sourceOf = (request: AccessRequest): Pick<Finding, 'source'> =>
      findAccessSource(spec, readRbacState(world, spec), toSetMember(request));
    const refused = expandAccessRequests(spec.allow)
      .filter((request) => !isAllowed(client, spec, request))
      .map(
        (request, i): Finding => ({
          expected: `${subjectText(spec)} can ${formatAccessRequest(request)}`,
          found: 'the request is forbidden',
          awaited: { kind: 'access' },
          ...(i === 0 && sourceOf(request)),
        }),
      );
    const granted = expandAccessRequests(spec.deny)
      .filter((request) => isAllowed(client, spec, request))
      .map(
        (request, i): Finding => ({
          expected: `${subjectText(spec)} cannot ${formatAccessRequest(request)}`,
          found: 'the request is allowed',
          ...(i === 0 && sourceOf(request)),
          slip: 'allowed',
        }),
      );
    // The listed requests are more specific than the example that a comparison would add.
    return refused.length + granted.length > 0
      ? [...refused, ...granted]
      : comparePermissions(spec, world, unpackBaseline(before, spec.id));
  },
};
