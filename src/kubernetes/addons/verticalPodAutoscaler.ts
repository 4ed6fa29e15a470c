// The CustomResourceDefinitions and RBAC objects of the Vertical Pod Autoscaler 1.x. Its controllers are not simulated.
import type { Json } from '#lib/json.ts';
import type { KubeObject } from '../apimachinery/object.ts';
import { arraySchema, buildCrd, type CrdOptions, freeFormSchema, stringSchema } from './definitions.ts';
import { account, clusterRole, roleBinding, rule } from './objects.ts';

const group = 'autoscaling.k8s.io';

/** The minor version in a tag or branch name, such as `vpa-release-1.4` or `vertical-pod-autoscaler-1.4.2`. */
const minorVersionOf = (tag: string): number => Number(/1\.(\d+)/.exec(tag)?.[1]);

const objectSchema = (description: string, properties: Json, required?: string[]): Json => ({
  description,
  properties,
  ...(required ? { required } : {}),
  type: 'object',
});
const enumSchema = (description: string, values: string[]): Json => ({ description, enum: values, type: 'string' });
const timeSchema = (description: string): Json => ({ description, format: 'date-time', type: 'string' });
const integerSchema = (description: string, format: 'int32' | 'int64', minimum?: number): Json => ({
  description,
  format,
  ...(minimum === undefined ? {} : { minimum }),
  type: 'integer',
});

const decimal = '(\\+|-)?(([0-9]+(\\.[0-9]*)?)|(\\.[0-9]+))';
const quantitySchema = (description?: string): Json => ({
  anyOf: [{ type: 'integer' }, { type: 'string' }],
  ...(description ? { description } : {}),
  pattern: `^${decimal}(([KMGTPE]i)|[numkMGTPE]|([eE]${decimal}))?$`,
  'x-kubernetes-int-or-string': true,
});
const resourceListSchema = (description: string): Json => ({
  additionalProperties: quantitySchema(),
  description,
  type: 'object',
});

const startupBoostSchema = (description: string): Json =>
  objectSchema(description, {
    cpu: {
      ...objectSchema(
        'Additional CPU for a container that is starting.',
        {
          durationSeconds: integerSchema('How long the boost lasts after the Pod becomes ready.', 'int32'),
          factor: integerSchema('The multiplier for the CPU request, if the type is Factor.', 'int32'),
          quantity: quantitySchema('The amount to add to the CPU request, if the type is Quantity.'),
          type: enumSchema('Whether the boost is a multiplier or a fixed amount.', ['Factor', 'Quantity']),
        },
        ['type'],
      ),
      'x-kubernetes-validations': ['Factor', 'Quantity'].map((type) => ({
        message: `${type.toLowerCase()} is required when type is ${type} and forbidden otherwise`,
        rule: `(self.type == '${type}') == has(self.${type.toLowerCase()})`,
      })),
    },
  });

const containerPolicySchema = (minor: number): Json =>
  objectSchema('The rules for the recommendations of one container.', {
    containerName: stringSchema('The name of the container, or "*" for every container without a policy of its own.'),
    controlledResources: arraySchema(stringSchema(), 'The resources to scale. Defaults to cpu and memory.'),
    controlledValues: enumSchema('Whether limits are scaled along with requests. Defaults to RequestsAndLimits.', [
      'RequestsAndLimits',
      'RequestsOnly',
    ]),
    maxAllowed: resourceListSchema('The upper bound of the recommendation for each resource. Unbounded by default.'),
    minAllowed: resourceListSchema('The lower bound of the recommendation for each resource. Unbounded by default.'),
    mode: enumSchema('"Off" excludes the container from autoscaling. Defaults to "Auto".', ['Auto', 'Off']),
    ...(minor >= 6 && {
      oomBumpUpRatio: quantitySchema('The multiplier for the memory of a container that ran out of memory.'),
      oomMinBumpUp: quantitySchema('The smallest memory increase for a container that ran out of memory.'),
    }),
    ...(minor >= 7 && {
      memoryAggregationIntervalCount: integerSchema('The number of intervals in the memory history.', 'int64', 1),
      memoryAggregationIntervalSeconds: integerSchema('The length of an interval in the memory history.', 'int32', 1),
      startupBoost: startupBoostSchema('Overrides spec.startupBoost for this container.'),
    }),
  });

const updateModes: readonly (readonly [mode: string, sinceMinor: number, effect: string])[] = [
  ['Off', 0, 'only records recommendations'],
  ['Initial', 0, 'applies them only to Pods that are being created'],
  ['Recreate', 0, 'also evicts running Pods to apply them'],
  ['InPlaceOrRecreate', 4, 'resizes running Pods, and evicts them if that fails'],
  ['InPlace', 7, 'resizes running Pods and never evicts them'],
  ['Auto', 0, 'behaves like "Recreate"'],
];

function updatePolicySchema(minor: number): Json {
  const modes = updateModes.filter(([, sinceMinor]) => minor >= sinceMinor);
  return objectSchema('How recommendations are applied to Pods.', {
    ...(minor >= 7 && {
      evictAfterOOMSeconds: integerSchema(
        'A Pod that runs out of memory within this time after it starts is evicted.',
        'int32',
        1,
      ),
    }),
    evictionRequirements: arraySchema(
      objectSchema(
        'A condition for evicting a Pod.',
        {
          changeRequirement: enumSchema('How the recommendation must differ from the current requests.', [
            'TargetHigherThanRequests',
            'TargetLowerThanRequests',
          ]),
          resources: arraySchema(stringSchema(), 'The condition is met if it is true for any of these resources.'),
        },
        ['changeRequirement', 'resources'],
      ),
      'Conditions that must all be met before a Pod is evicted.',
    ),
    minReplicas: integerSchema('The number of running replicas that is required before a Pod is evicted.', 'int32'),
    updateMode: enumSchema(
      `When recommendations are applied. ${modes.map(([mode, , effect]) => `"${mode}" ${effect}.`).join(' ')}`,
      modes.map(([mode]) => mode),
    ),
  });
}

const specSchema = (minor: number): Json =>
  objectSchema(
    'The desired behavior of the autoscaler.',
    {
      recommenders: arraySchema(
        objectSchema('A reference to a recommender.', { name: stringSchema('The name of the recommender.') }, ['name']),
        'The recommender to use instead of the default one. At most one entry is supported.',
      ),
      resourcePolicy: objectSchema('Constraints on the recommendations. Without it, all containers are scaled.', {
        containerPolicies: arraySchema(containerPolicySchema(minor), 'The policies for individual containers.'),
      }),
      ...(minor >= 7 && {
        startupBoost: startupBoostSchema('Additional resources for all containers while they start.'),
      }),
      targetRef: {
        ...objectSchema(
          'The workload whose Pods are scaled, such as a Deployment or a StatefulSet.',
          {
            apiVersion: stringSchema('The API version of the workload.'),
            kind: stringSchema('The kind of the workload.'),
            name: stringSchema('The name of the workload.'),
          },
          ['kind', 'name'],
        ),
        'x-kubernetes-map-type': 'atomic',
      },
      updatePolicy: updatePolicySchema(minor),
    },
    ['targetRef'],
  );

function statusSchema(minor: number): Json {
  const generation = minor >= 7 && {
    observedGeneration: integerSchema('The generation of the object that the autoscaler last processed.', 'int64', 0),
  };
  const condition = {
    lastTransitionTime: timeSchema('The time at which the status last changed.'),
    message: stringSchema('A description of the last change, for users.'),
    ...generation,
    reason: stringSchema('An identifier for the cause of the last change.'),
    status: stringSchema('True, False or Unknown.'),
    type: stringSchema('The name of the condition, such as RecommendationProvided.'),
  };
  const recommendation = {
    containerName: stringSchema('The name of the container.'),
    lowerBound: resourceListSchema('Requests below these values are likely to hurt performance or availability.'),
    target: resourceListSchema('The recommended requests, within the bounds of the resource policy.'),
    uncappedTarget: resourceListSchema('The recommended requests before the resource policy is applied.'),
    upperBound: resourceListSchema('Requests above these values are likely to be wasted.'),
  };
  return objectSchema('The most recently observed state of the autoscaler.', {
    conditions: arraySchema(
      objectSchema('One aspect of the state of the autoscaler.', condition, ['status', 'type']),
      'Conditions that show whether the autoscaler is able to scale its target.',
    ),
    ...generation,
    recommendation: objectSchema('The latest recommendation.', {
      containerRecommendations: arraySchema(
        objectSchema('The recommendation for one container.', recommendation, ['target']),
        'One entry for each container that is not excluded from autoscaling.',
      ),
    }),
  });
}

function printerColumns(minor: number): Json[] {
  const target = '.status.recommendation.containerRecommendations[0].target';
  const wide = [
    { jsonPath: '.spec.updatePolicy.minReplicas', name: 'MinReplicas', priority: 1, type: 'integer' },
    { jsonPath: '.spec.updatePolicy.evictAfterOOMSeconds', name: 'OOMSeconds', priority: 1, type: 'integer' },
  ];
  return [
    { jsonPath: '.spec.updatePolicy.updateMode', name: 'Mode', type: 'string' },
    { jsonPath: `${target}.cpu`, name: 'CPU', type: 'string' },
    { jsonPath: `${target}.memory`, name: 'Mem', type: 'string' },
    { jsonPath: ".status.conditions[?(@.type=='RecommendationProvided')].status", name: 'Provided', type: 'string' },
    { jsonPath: '.metadata.creationTimestamp', name: 'Age', type: 'date' },
    ...(minor >= 7 ? wide : []),
  ];
}

function buildApprovedCrd(options: Omit<CrdOptions, 'group' | 'version'>): KubeObject {
  const crd = buildCrd({ group, version: 'v1', ...options });
  // The API server requires this annotation for groups under k8s.io.
  const annotations = { 'api-approved.kubernetes.io': 'https://github.com/kubernetes/kubernetes/pull/63797' };
  return { ...crd, metadata: { annotations, ...crd.metadata } };
}

function checkpointCrd(): KubeObject {
  const nullableTime = (description: string): Json => ({ ...timeSchema(description), nullable: true });
  const histogram = (description: string): Json =>
    objectSchema(description, {
      bucketWeights: { description: 'The weight of each bucket, by index.', ...freeFormSchema },
      referenceTimestamp: nullableTime('The time to which the weights are relative.'),
      totalWeight: { description: 'The sum of the weights of all samples.', type: 'number' },
    });
  const crd = buildApprovedCrd({
    kind: 'VerticalPodAutoscalerCheckpoint',
    shortNames: ['vpacheckpoint'],
    description:
      'VerticalPodAutoscalerCheckpoint stores the usage history of a container across restarts of the recommender.',
    spec: objectSchema('The container that the checkpoint belongs to.', {
      containerName: stringSchema('The name of the container.'),
      vpaObjectName: stringSchema('The name of the VerticalPodAutoscaler.'),
    }),
    status: objectSchema('The usage history.', {
      cpuHistogram: histogram('The distribution of CPU usage.'),
      firstSampleStart: nullableTime('The time of the oldest sample.'),
      lastSampleStart: nullableTime('The time of the newest sample.'),
      lastUpdateTime: nullableTime('The time at which the checkpoint was last written.'),
      memoryHistogram: histogram('The distribution of memory usage.'),
      totalSamplesCount: { description: 'The number of samples.', type: 'integer' },
      version: stringSchema('The version of the checkpoint format.'),
    }),
  });
  // A checkpoint's status is written together with the object.
  delete crd.spec.versions[0].subresources;
  return crd;
}

export function verticalPodAutoscalerDefinitions(tag: string): KubeObject[] {
  const minor = minorVersionOf(tag);
  return [
    checkpointCrd(),
    buildApprovedCrd({
      kind: 'VerticalPodAutoscaler',
      shortNames: ['vpa'],
      description:
        "VerticalPodAutoscaler sets the resource requests of a workload's containers according to their usage.",
      spec: specSchema(minor),
      needsSpec: true,
      status: statusSchema(minor),
      columns: printerColumns(minor),
    }),
  ];
}

const read = ['get', 'list', 'watch'];
const admission = 'vpa-admission-controller';
const recommender = 'vpa-recommender';
const updater = 'vpa-updater';

const bind = (name: string, role: string, ...accounts: string[]): KubeObject => ({
  ...roleBinding(`system:${name}`, `system:${role}`, ['', '']),
  subjects: accounts.map((each) => ({ kind: 'ServiceAccount', name: each, namespace: 'kube-system' })),
});

/** Returns one rule for the autoscaler's API group, and one for the group of its prototype. */
const autoscalerRules = (resource: string, verbs: string[]): Json[] =>
  [`poc.${group}`, group].map((each) => rule([each], [resource], verbs));

function leaderElectionRbac(component: string, leases: string[]): KubeObject[] {
  const name = `system:leader-locking-${component}`;
  const rules = [
    rule(['coordination.k8s.io'], ['leases'], ['create']),
    { ...rule(['coordination.k8s.io'], ['leases'], ['get', 'watch', 'update']), resourceNames: leases },
  ];
  return [
    { ...clusterRole(name, rules), kind: 'Role', metadata: { name, namespace: 'kube-system' } },
    roleBinding(name, name, [component, 'kube-system'], { in: 'kube-system', role: 'Role' }),
  ];
}

export function verticalPodAutoscalerRbac(tag: string): KubeObject[] {
  const minor = minorVersionOf(tag);
  const inPlace = [
    clusterRole('system:vpa-updater-in-place', [rule([''], ['pods/resize', 'pods'], ['patch'])]),
    bind('vpa-updater-in-place-binding', 'vpa-updater-in-place', updater),
  ];
  return [
    clusterRole('system:metrics-reader', [rule(['metrics.k8s.io'], ['pods'], ['get', 'list'])]),
    clusterRole('system:vpa-actor', [
      rule([''], ['pods', 'nodes', 'limitranges'], read),
      rule(['', 'events.k8s.io'], ['events'], ['create', ...read, 'patch', 'update']),
      ...autoscalerRules('verticalpodautoscalers', read),
    ]),
    clusterRole('system:vpa-status-actor', [rule([group], ['verticalpodautoscalers/status'], ['get', 'patch'])]),
    clusterRole('system:vpa-checkpoint-actor', [
      ...autoscalerRules('verticalpodautoscalercheckpoints', [...read, 'create', 'patch', 'delete']),
      rule([''], ['namespaces'], ['get', 'list']),
    ]),
    clusterRole('system:evictioner', [
      rule(['apps', 'extensions'], ['replicasets'], ['get']),
      rule([''], ['pods/eviction'], ['create']),
    ]),
    ...(minor >= 4 ? inPlace : []),
    bind('metrics-reader', 'metrics-reader', recommender),
    bind('vpa-actor', 'vpa-actor', recommender, updater),
    bind('vpa-status-actor', 'vpa-status-actor', recommender),
    bind('vpa-checkpoint-actor', 'vpa-checkpoint-actor', recommender),
    clusterRole('system:vpa-target-reader', [
      rule(['*'], ['*/scale'], ['get', 'watch']),
      rule([''], ['replicationcontrollers'], read),
      rule(['apps'], ['daemonsets', 'deployments', 'replicasets', 'statefulsets'], read),
      rule(['batch'], ['jobs', 'cronjobs'], read),
    ]),
    bind('vpa-target-reader-binding', 'vpa-target-reader', recommender, admission, updater),
    bind('vpa-evictioner-binding', 'evictioner', updater),
    ...[admission, recommender, updater].map((name) => account(name, 'kube-system')),
    clusterRole(`system:${admission}`, [
      rule([''], ['pods', 'configmaps', 'nodes', 'limitranges'], read),
      rule(
        ['admissionregistration.k8s.io'],
        ['mutatingwebhookconfigurations'],
        ['create', 'delete', 'get', 'list', 'patch'],
      ),
      ...autoscalerRules('verticalpodautoscalers', read),
      rule(['coordination.k8s.io'], ['leases'], ['create', 'update', ...read]),
    ]),
    bind(admission, admission, admission),
    clusterRole('system:vpa-status-reader', [rule(['coordination.k8s.io'], ['leases'], read)]),
    bind('vpa-status-reader-binding', 'vpa-status-reader', updater),
    ...(minor >= 2 ? leaderElectionRbac(updater, [updater]) : []),
    ...(minor >= 2 ? leaderElectionRbac(recommender, [recommender, `${recommender}-lease`]) : []),
  ];
}
