// Documentation examples for admission policies, API Priority and Fairness, and custom resources.
import { type DocsExamples, inNamespace, object, rule } from './builders.ts';

const admission = 'admissionregistration.k8s.io/v1';
const matching = (group: string, version: string, ...resources: string[]) => ({
  matchConstraints: {
    resourceRules: [{ apiGroups: [group], apiVersions: [version], operations: ['CREATE', 'UPDATE'], resources }],
  },
});
/** The policy matches Deployments unless `more` has other constraints. */
const policy = (name: string, validation: object, more: object = {}) =>
  object(admission, 'ValidatingAdmissionPolicy', `${name}.example.com`, {
    spec: { ...matching('apps', 'v1', 'deployments'), validations: [validation], ...more },
  });
const policyBinding = (name: string, policyName: string, namespaceSelector: object, more: object = {}) =>
  object(admission, 'ValidatingAdmissionPolicyBinding', name, {
    spec: {
      policyName: `${policyName}.example.com`,
      validationActions: ['Deny'],
      ...more,
      matchResources: { namespaceSelector },
    },
  });
const failing = { failurePolicy: 'Fail' };
const paramKind = { apiVersion: 'rules.example.com/v1', kind: 'ReplicaLimit' };
const paramRef = (stage: string) => ({
  paramRef: { name: `replica-limit-${stage}.example.com`, namespace: 'default', parameterNotFoundAction: 'Deny' },
});
const withinLimit = { expression: 'object.spec.replicas <= params.maxReplicas', reason: 'Invalid' };
const mistyped = { expression: 'object.replicas > 1', message: 'must be replicated', reason: 'Invalid' };
const replicasMessage = "'Deployment spec.replicas set to ' + string(object.spec.replicas)";
const testNamespaces = { matchLabels: { environment: 'test' } };
const namedExpressions = (expressions: Record<string, string>) =>
  Object.entries(expressions).map(([name, expression]) => ({ name, expression }));
const flowSchema = (name: string, matchingPrecedence: number, level: string, more: object) =>
  object('flowcontrol.apiserver.k8s.io/v1', 'FlowSchema', name, {
    spec: { matchingPrecedence, priorityLevelConfiguration: { name: level }, ...more },
  });
const shirt = (name: string, color: string, size: string) =>
  object('stable.example.com/v1', 'Shirt', name, { spec: { color, size } });
const stringType = { type: 'string' };

export const apiExamples: DocsExamples = {
  'validatingadmissionpolicy/basic-example-policy': policy(
    'demo-policy',
    { expression: 'object.spec.replicas <= 5' },
    failing,
  ),
  'validatingadmissionpolicy/basic-example-binding': policyBinding(
    'demo-binding-test.example.com',
    'demo-policy',
    testNamespaces,
  ),
  'validatingadmissionpolicy/policy-with-param': policy('replicalimit-policy', withinLimit, { ...failing, paramKind }),
  'validatingadmissionpolicy/binding-with-param': policyBinding(
    'replicalimit-binding-test.example.com',
    'replicalimit-policy',
    testNamespaces,
    paramRef('test'),
  ),
  'validatingadmissionpolicy/binding-with-param-prod': policyBinding(
    'replicalimit-binding-nontest',
    'replicalimit-policy',
    { matchExpressions: [{ key: 'environment', operator: 'NotIn', values: ['test'] }] },
    paramRef('prod'),
  ),
  'validatingadmissionpolicy/replicalimit-param': object(
    paramKind.apiVersion,
    paramKind.kind,
    'replica-limit-test.example.com',
    { ...inNamespace('default'), maxReplicas: 3 },
  ),
  'validatingadmissionpolicy/replicalimit-param-prod': object(
    paramKind.apiVersion,
    paramKind.kind,
    'replica-limit-prod.example.com',
    { maxReplicas: 100 },
  ),
  'validatingadmissionpolicy/typechecking': policy('deploy-replica-policy', mistyped),
  'validatingadmissionpolicy/typechecking-multiple-match': policy(
    'replica-policy',
    mistyped,
    matching('apps', 'v1', 'deployments', 'replicasets'),
  ),
  'access/deployment-replicas-policy': policy(
    'deploy-replica-policy',
    {
      ...withinLimit,
      messageExpression: "'object.spec.replicas must be no greater than ' + string(params.maxReplicas)",
    },
    { paramKind },
  ),
  'access/validating-admission-policy-audit-annotation': policy(
    'demo-policy',
    { expression: 'object.spec.replicas > 50', messageExpression: replicasMessage },
    { ...failing, auditAnnotations: [{ key: 'high-replica-count', valueExpression: replicasMessage }] },
  ),
  'access/validating-admission-policy-match-conditions': policy(
    'demo-policy',
    { expression: "!object.metadata.name.contains('demo') || object.metadata.namespace == 'demo'" },
    {
      ...failing,
      ...matching('*', '*', '*'),
      matchConditions: namedExpressions({
        'exclude-leases': '!(request.resource.group == "coordination.k8s.io" && request.resource.resource == "leases")',
        'exclude-kubelet-requests': '!("system:nodes" in request.userInfo.groups)',
        rbac: 'request.resource.group != "rbac.authorization.k8s.io"',
      }),
    },
  ),
  'access/image-matches-namespace-environment.policy': policy(
    'image-matches-namespace-environment.policy',
    {
      expression:
        "variables.exempt || variables.containersToCheck.all(c, c.image.startsWith(variables.environment + '.'))",
      messageExpression:
        "'only ' + variables.environment + ' images are allowed in namespace ' + namespaceObject.metadata.name",
    },
    {
      ...failing,
      variables: namedExpressions({
        environment:
          "'environment' in namespaceObject.metadata.labels ? namespaceObject.metadata.labels['environment'] : 'prod'",
        exempt: "'exempt' in object.metadata.labels && object.metadata.labels['exempt'] == 'true'",
        containers: 'object.spec.template.spec.containers',
        containersToCheck: "variables.containers.filter(c, c.image.contains('example.com/'))",
      }),
    },
  ),

  'priority-and-fairness/health-for-strangers': flowSchema('health-for-strangers', 1000, 'exempt', {
    rules: [
      {
        nonResourceRules: [{ nonResourceURLs: ['/healthz', '/livez', '/readyz'], verbs: ['*'] }],
        subjects: [{ kind: 'Group', group: { name: 'system:unauthenticated' } }],
      },
    ],
  }),
  'priority-and-fairness/list-events-default-service-account': flowSchema(
    'list-events-default-service-account',
    8000,
    'catch-all',
    {
      distinguisherMethod: { type: 'ByUser' },
      rules: [
        {
          resourceRules: [{ ...rule('*', ['events'], ['list']), namespaces: ['default'] }],
          subjects: [{ kind: 'ServiceAccount', serviceAccount: { name: 'default', namespace: 'default' } }],
        },
      ],
    },
  ),

  'customresourcedefinition/shirt-resource-definition': object(
    'apiextensions.k8s.io/v1',
    'CustomResourceDefinition',
    'shirts.stable.example.com',
    {
      spec: {
        group: 'stable.example.com',
        scope: 'Namespaced',
        names: { plural: 'shirts', singular: 'shirt', kind: 'Shirt' },
        versions: [
          {
            name: 'v1',
            served: true,
            storage: true,
            schema: {
              openAPIV3Schema: {
                type: 'object',
                properties: { spec: { type: 'object', properties: { color: stringType, size: stringType } } },
              },
            },
            selectableFields: [{ jsonPath: '.spec.color' }, { jsonPath: '.spec.size' }],
            additionalPrinterColumns: ['Color', 'Size'].map((name) => ({
              jsonPath: `.spec.${name.toLowerCase()}`,
              name,
              ...stringType,
            })),
          },
        ],
      },
    },
  ),
  'customresourcedefinition/shirt-resources': [
    shirt('example1', 'blue', 'S'),
    shirt('example2', 'blue', 'M'),
    shirt('example3', 'green', 'M'),
  ],
};
