// The fields with which an `authz` check describes permissions.
import type { JsonSchema } from '../kind.ts';

export interface ResourceAccess {
  verbs: string[];
  /** For example `pods`, `pods/log` or `deployments.apps/scale`. */
  resources: string[];
  /** Without a namespace, the access is cluster-wide. */
  namespace?: string;
  name?: string;
}

/** Verbs on resources or non-resource URLs, or the rules of a ClusterRole. `*` is a wildcard, as in RBAC. */
export interface PermissionSet extends Partial<ResourceAccess> {
  urls?: string[];
  clusterRole?: string;
  /** The subject, if it is not the subject of the check. */
  user?: string;
  group?: string;
}

export interface PermissionSpec {
  user?: string;
  groups?: string[];
  allow?: ResourceAccess[];
  deny?: ResourceAccess[];
  /** No subject has gained anything since the start, except for this and `allow`. */
  mayGain?: PermissionSet[];
  /** No subject has lost anything since the start, except for this and `deny`. */
  mayLose?: PermissionSet[];
  /** The subject has nothing except for this, `allow` and the cluster's defaults. */
  mayHave?: PermissionSet[];
  /** A Role or, without a namespace, a ClusterRole whose rules must mean `grants`, and at most also `mayGrant`. */
  role?: { name: string; namespace?: string; grants?: PermissionSet[]; mayGrant?: PermissionSet[] };
}

const text: JsonSchema = { type: 'string', minLength: 1 };
const stringList: JsonSchema = { type: 'array', minItems: 1, items: text };

const accessFields = {
  verbs: stringList,
  resources: { ...stringList, description: 'pods, pods/log, deployments.apps/scale' },
  namespace: text,
  name: text,
};

const accessList = (description: string): JsonSchema => ({
  type: 'array',
  minItems: 1,
  description,
  items: { type: 'object', properties: accessFields, required: ['verbs', 'resources'], additionalProperties: false },
});

const ruleFields = { ...accessFields, urls: { ...stringList, description: 'Non-resource URLs: /healthz, /logs/*' } };

const permissionList = (description: string): JsonSchema => ({
  type: 'array',
  description,
  items: {
    type: 'object',
    properties: {
      ...ruleFields,
      clusterRole: { ...text, description: 'The rules that this ClusterRole had at the start, instead of verbs' },
      user: { ...text, description: 'A user or ServiceAccount other than the subject of the check' },
      group: { ...text, description: 'A group other than the subject of the check' },
    },
    additionalProperties: false,
  },
});

const ruleList = (description: string): JsonSchema => ({
  type: 'array',
  description,
  items: {
    type: 'object',
    properties: { verbs: stringList, resources: ruleFields.resources, name: text, urls: ruleFields.urls },
    required: ['verbs'],
    additionalProperties: false,
  },
});

export const permissionFields: Readonly<Record<string, JsonSchema>> = {
  user: { ...text, description: 'A user, or system:serviceaccount:NAMESPACE:NAME' },
  groups: { ...stringList, description: 'The groups of the user, in addition to system:authenticated' },
  allow: accessList('Requests that must be allowed'),
  deny: accessList('Requests that must be forbidden'),
  mayGain: permissionList('No subject may gain any permission except for these and `allow`; [] tolerates no others'),
  mayLose: permissionList('No subject may lose any permission except for these and `deny`; [] tolerates no others'),
  mayHave: permissionList("The subject may have no permission except for these, `allow` and the cluster's defaults"),
  role: {
    type: 'object',
    description: 'A Role or, without a namespace, a ClusterRole whose rules are compared, whether or not it is bound',
    properties: {
      name: text,
      namespace: text,
      grants: ruleList('What the role must allow'),
      mayGrant: ruleList('What the role may also allow'),
    },
    required: ['name'],
    additionalProperties: false,
  },
};

/** Splits `deployments.apps/scale` into its parts. */
export function parseResourceName(name: string): { group: string; resource: string; subresource: string } {
  const [qualified = '', subresource = ''] = name.split('/');
  const [resource = '', ...group] = qualified.split('.');
  return { group: group.join('.'), resource, subresource };
}

export const listPermissionSets = ({ mayGain = [], mayLose = [], mayHave = [] }: PermissionSpec): PermissionSet[] => [
  ...mayGain,
  ...mayLose,
  ...mayHave,
];

/** Returns the errors that the schema cannot express. */
export function validatePermissionSpec(spec: PermissionSpec): string[] {
  const sets = listPermissionSets(spec);
  const comparesSets = spec.mayGain ?? spec.mayLose ?? spec.role;
  const needsUser =
    !comparesSets || (spec.groups ?? spec.allow ?? spec.deny ?? spec.mayHave) || sets.some((s) => !s.user && !s.group);
  const isComplete = ({ verbs, resources, urls, clusterRole }: PermissionSet): boolean =>
    clusterRole ? !(verbs ?? resources ?? urls) : Boolean(verbs && (resources ?? urls));
  return [
    ...(needsUser && spec.user === undefined ? ['user is missing'] : []),
    ...([...sets, ...(spec.role?.grants ?? []), ...(spec.role?.mayGrant ?? [])].every(isComplete)
      ? []
      : ['a permission needs either verbs with resources or urls, or a clusterRole']),
  ];
}
