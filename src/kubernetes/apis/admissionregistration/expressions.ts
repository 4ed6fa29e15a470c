// The CEL variables available to admission policy expressions and match conditions, and checks of their result types.
import { compileCel } from '../../apimachinery/cel/cel.ts';
import { authorizerType, resourceCheckType } from '../../apimachinery/cel/celOverloads.ts';
import {
  boolType,
  type CelType,
  dynType,
  listType,
  mapType,
  objectType,
  stringType,
} from '../../apimachinery/cel/celTypes.ts';
import { type FieldError, type FieldPath, invalidValue } from '../../apimachinery/fieldErrors.ts';

export type AdmissionCelScope = Readonly<Record<string, CelType>>;

const object = (name: string, fields: AdmissionCelScope): CelType => objectType(name, fields);
const stringFields = (...names: string[]): AdmissionCelScope =>
  Object.fromEntries(names.map((name) => [name, stringType]));
const strings = listType(stringType);
const stringMap = mapType(stringType, stringType);
const time: CelType = { kind: 'simple', name: 'timestamp', params: [] };

const gvk = object('kubernetes.GroupVersionKind', stringFields('group', 'version', 'kind'));
const gvr = object('kubernetes.GroupVersionResource', stringFields('group', 'version', 'resource'));
const userInfo = object('kubernetes.UserInfo', {
  ...stringFields('username', 'uid'),
  groups: strings,
  extra: mapType(stringType, strings),
});

const request = object('kubernetes.AdmissionRequest', {
  kind: gvk,
  resource: gvr,
  requestKind: gvk,
  requestResource: gvr,
  ...stringFields('subResource', 'requestSubResource', 'name', 'namespace', 'operation'),
  userInfo,
  dryRun: boolType,
  options: dynType,
});

const namespace = object('kubernetes.Namespace', {
  metadata: object('kubernetes.NamespaceMetadata', {
    ...stringFields('name', 'generateName', 'namespace', 'UID', 'resourceVersion'),
    labels: stringMap,
    annotations: stringMap,
    generation: { kind: 'simple', name: 'int', params: [] },
    creationTimestamp: time,
    deletionTimestamp: time,
    deletionGracePeriodSeconds: { kind: 'simple', name: 'int', params: [] },
  }),
  spec: object('kubernetes.NamespaceSpec', { finalizers: strings }),
  status: object('kubernetes.NamespaceStatus', {
    phase: stringType,
    conditions: listType(
      object('kubernetes.NamespaceCondition', {
        ...stringFields('status', 'type', 'message', 'reason'),
        lastTransitionTime: time,
      }),
    ),
  }),
});

interface Options {
  params?: CelType | undefined;
  authorizer?: boolean;
  object?: CelType;
}

export function createAdmissionScope({ params, authorizer = true, object: of = dynType }: Options): AdmissionCelScope {
  return {
    object: of,
    oldObject: of,
    request,
    namespaceObject: namespace,
    ...(params ? { params } : {}),
    ...(authorizer ? { authorizer: authorizerType, 'authorizer.requestResource': resourceCheckType } : {}),
  };
}

/** Extends the scope with a policy's variables. Each variable can reference earlier ones. */
export function withVariables(
  scope: AdmissionCelScope,
  variables: readonly { name?: string; expression?: string }[] | undefined,
): AdmissionCelScope {
  if (!variables?.length) return scope;
  let known: Record<string, CelType> = {};
  const all = (): AdmissionCelScope => ({ ...scope, variables: object('kubernetes.variables', known) });
  for (const { name = '', expression = '' } of variables)
    known = { ...known, [name]: compileCel(expression, all()).result ?? dynType };
  return all();
}

const runtimeNames: Readonly<Record<string, string>> = {
  null: 'null_type',
  timestamp: 'google.protobuf.Timestamp',
  duration: 'google.protobuf.Duration',
};

/** Returns the policy compiler's error message for an expression, or undefined if it is valid. */
function checkPolicyExpression(
  expression: string,
  scope: AdmissionCelScope,
  expected: readonly string[] = [],
): string | undefined {
  const { fault, type } = compileCel(expression, scope);
  if (fault) return `compilation failed: ${fault}`;
  const displayed = runtimeNames[type] ?? type;
  if (expected.length === 0 || expected.includes(displayed)) return undefined;
  return expected.length === 1
    ? `must evaluate to ${expected[0]} but got ${displayed}`
    : `must evaluate to one of [${expected.join(' ')}] but got ${displayed}`;
}

export function expressionErrors(
  at: FieldPath,
  expression: string,
  scope: AdmissionCelScope,
  expected: readonly string[] = [],
): FieldError[] {
  const fault = checkPolicyExpression(expression, scope, expected);
  return fault ? [invalidValue(at, expression, fault)] : [];
}
