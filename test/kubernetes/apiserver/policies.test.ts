// Tests admission policies: denials, warnings and mutations, and the errors and warnings for their expressions.
import { beforeEach, describe, expect, test } from 'vitest';
import { Cluster, type ClusterState } from '#cluster/index.ts';
import type { ApiRequest, Transport } from '#kubernetes/client/index.ts';
import type { Json } from '#lib/json.ts';
import { justStartedClusterState } from '../../initialClusters.ts';

let cluster: Cluster;
let state: ClusterState;

function sendRequest(
  method: ApiRequest['method'],
  path: string,
  body?: Json,
): { code: number; body: Json; message: string; warnings: readonly string[] } {
  const {
    code,
    body: answer,
    warnings,
  } = (cluster.transport as Transport).request({
    method,
    path,
    query: {},
    body,
    credential: { kind: 'component', user: 'admin', groups: ['system:masters'] },
  });
  return { code, body: answer, message: answer.message ?? '', warnings };
}

const group = '/apis/admissionregistration.k8s.io/v1';
const rules = [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE', 'UPDATE'], resources: ['configmaps'] }];

function policy(spec: Json, actions: string[] = ['Deny'], binding: Json = {}): { code: number; message: string } {
  const made = sendRequest('POST', `${group}/validatingadmissionpolicies`, {
    apiVersion: 'admissionregistration.k8s.io/v1',
    kind: 'ValidatingAdmissionPolicy',
    metadata: { name: 'p' },
    spec: { matchConstraints: { resourceRules: rules }, ...spec },
  });
  if (made.code !== 201) return made;
  return sendRequest('POST', `${group}/validatingadmissionpolicybindings`, {
    apiVersion: 'admissionregistration.k8s.io/v1',
    kind: 'ValidatingAdmissionPolicyBinding',
    metadata: { name: 'b' },
    spec: { policyName: 'p', validationActions: actions, ...binding },
  });
}

const configMap = (data: Json, name = 'c') =>
  sendRequest('POST', '/api/v1/namespaces/default/configmaps', {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name },
    data,
  });
const denied = (what: string) =>
  `configmaps "c" is forbidden: ValidatingAdmissionPolicy 'p' with binding 'b' denied request: ${what}`;

beforeEach(() => {
  state = justStartedClusterState(30_000);
  cluster = new Cluster(state);
});

const may = "authorizer.path('/healthz').check('get').allowed()";

describe('validating policy results', () => {
  const cases: [name: string, spec: Json, data: Json, message: string][] = [
    [
      'an expression alone',
      { validations: [{ expression: "object.data.a == 'x'" }] },
      { a: 'y' },
      "failed expression: object.data.a == 'x'",
    ],
    [
      'an error',
      { validations: [{ expression: "object.data.b == 'x'" }] },
      { a: 'y' },
      "expression 'object.data.b == 'x'' resulted in error: no such key: b",
    ],
    [
      'variables',
      {
        variables: [{ name: 'n', expression: 'object.data.size()' }],
        validations: [{ expression: 'variables.n > 1', messageExpression: "'only ' + string(variables.n)" }],
      },
      { a: 'y' },
      'only 1',
    ],
    [
      'the authorizer',
      {
        validations: [
          {
            expression: "!authorizer.group('').resource('secrets').namespace('default').check('get').allowed()",
            message: 'may read secrets',
          },
        ],
      },
      { a: 'y' },
      'may read secrets',
    ],
    [
      'the namespace',
      { validations: [{ expression: "namespaceObject.metadata.name != 'default'", message: ' not here ' }] },
      { a: 'y' },
      'not here',
    ],
    [
      'more than it may cost: two questions to the authorizer are, three are not',
      { validations: [{ expression: `[1, 2].all(n, ${may})` }, { expression: `[1, 2, 3].all(n, ${may})` }] },
      { a: 'y' },
      `expression '[1, 2, 3].all(n, ${may})' resulted in error: operation cancelled: actual cost limit exceeded`,
    ],
    [
      'more than all of them may cost',
      { validations: Array.from({ length: 16 }, (_, i) => ({ expression: `${i} >= 0 && [1, 2].all(n, ${may})` })) },
      { a: 'y' },
      'validation failed due to running out of cost budget, no further validation rules will be run',
    ],
    [
      'an audit annotation without value',
      { auditAnnotations: [{ key: 'k', valueExpression: 'string(object.data.zz)' }] },
      { a: 'y' },
      "expression 'string(object.data.zz)' resulted in error: no such key: zz",
    ],
  ];
  test.each(cases)('%s', (_, spec, data, message) => {
    expect(policy(spec).message).toBe('');
    expect(configMap(data).message).toBe(denied(message));
  });

  test('a false match condition skips the policy, even if others fail to evaluate', () => {
    policy({
      matchConditions: [
        { name: 'x', expression: 'object.data.zz == 1' },
        { name: 'y', expression: 'false' },
      ],
      validations: [{ expression: 'false' }],
    });
    expect(configMap({ a: '1' }).code).toBe(201);
  });

  test('the Warn action admits the request with a warning', () => {
    policy({ validations: [{ expression: 'false', message: 'no' }] }, ['Warn', 'Audit']);
    const { code, warnings } = configMap({ a: '1' });
    expect([code, warnings]).toEqual([
      201,
      ["Validation failed for ValidatingAdmissionPolicy 'p' with binding 'b': no"],
    ]);
  });

  test('missing parameters deny the request', () => {
    policy(
      { paramKind: { apiVersion: 'v1', kind: 'Secret' }, validations: [{ expression: 'params != null' }] },
      ['Deny'],
      {
        paramRef: { name: 'x', namespace: 'default', parameterNotFoundAction: 'Deny' },
      },
    );
    expect(configMap({ a: '1' }).message).toBe(
      denied('failed to configure binding: no params found for policy binding with `Deny` parameterNotFoundAction'),
    );
  });
});

describe('rejected expressions', () => {
  const cases: [expression: string, fault: string][] = [
    [
      'foo.bar',
      "compilation failed: ERROR: <input>:1:1: undeclared reference to 'foo' (in container '')\n | foo.bar\n | ^",
    ],
    [
      'params.x == 1',
      "compilation failed: ERROR: <input>:1:1: undeclared reference to 'params' (in container '')\n | params.x == 1\n | ^",
    ],
    ['object.spec', 'must evaluate to bool but got dyn'],
    ['1 + 1', 'must evaluate to bool but got int'],
    [
      "request.operatio == 'CREATE'",
      "compilation failed: ERROR: <input>:1:8: undefined field 'operatio'\n | request.operatio == 'CREATE'\n | .......^",
    ],
    [
      "'a' == 1",
      "compilation failed: ERROR: <input>:1:5: found no matching overload for '_==_' applied to '(string, int)'\n | 'a' == 1\n | ....^",
    ],
  ];
  test.each(cases)('%s', (expression, fault) => {
    expect(policy({ validations: [{ expression }] }).message).toBe(
      `ValidatingAdmissionPolicy.admissionregistration.k8s.io "p" is invalid: spec.validations[0].expression: Invalid value: ${JSON.stringify(expression)}: ${fault}`,
    );
  });
});

test('fields that the matched kinds lack produce type checking warnings in the status', () => {
  policy({
    matchConstraints: {
      resourceRules: [{ apiGroups: ['apps'], apiVersions: ['v1'], operations: ['CREATE'], resources: ['deployments'] }],
    },
    validations: [{ expression: 'object.spec.replica > 1' }],
  });
  cluster.advance(cluster.now + 30_000);
  expect(sendRequest('GET', `${group}/validatingadmissionpolicies/p`).body.status.typeChecking).toEqual({
    expressionWarnings: [
      {
        fieldRef: 'spec.validations[0].expression',
        warning:
          "apps/v1, Kind=Deployment: ERROR: <input>:1:12: undefined field 'replica'\n | object.spec.replica > 1\n | ...........^\n",
      },
    ],
  });
});

describe('mutating policies', () => {
  function mutating(mutation: Json): { code: number; message: string } {
    const made = sendRequest('POST', `${group}/mutatingadmissionpolicies`, {
      apiVersion: 'admissionregistration.k8s.io/v1',
      kind: 'MutatingAdmissionPolicy',
      metadata: { name: 'm' },
      spec: { matchConstraints: { resourceRules: rules }, reinvocationPolicy: 'Never', mutations: [mutation] },
    });
    if (made.code !== 201) return made;
    return sendRequest('POST', `${group}/mutatingadmissionpolicybindings`, {
      apiVersion: 'admissionregistration.k8s.io/v1',
      kind: 'MutatingAdmissionPolicyBinding',
      metadata: { name: 'mb' },
      spec: { policyName: 'm' },
    });
  }

  test('an apply configuration is merged into the object', () => {
    expect(
      mutating({
        patchType: 'ApplyConfiguration',
        applyConfiguration: {
          expression: "Object{metadata: Object.metadata{labels: Object.metadata.labels{env: 'lab'}}}",
        },
      }).message,
    ).toBe('');
    expect(configMap({ a: '1' }).body.metadata.labels).toEqual({ env: 'lab' });
  });

  test('a JSON patch is applied', () => {
    mutating({
      patchType: 'JSONPatch',
      jsonPatch: {
        expression:
          '[JSONPatch{op: "add", path: "/data/b", value: "2"}, JSONPatch{op: "remove", path: "/data/" + jsonpatch.escapeKey("a")}]',
      },
    });
    expect(configMap({ a: '1' }).body.data).toEqual({ b: '2' });
  });

  test('an expression that fails to evaluate denies the request', () => {
    mutating({
      patchType: 'JSONPatch',
      jsonPatch: { expression: '[JSONPatch{op: "add", path: "/data/b", value: object.data.zz}]' },
    });
    expect(configMap({ a: '1' }).message).toBe(
      `policy 'm' with binding 'mb' denied request: expression '[JSONPatch{op: "add", path: "/data/b", value: object.data.zz}]' resulted in error: no such key: zz`,
    );
  });
});
