// The goal that creates a HorizontalPodAutoscaler.

import {
  asSlight,
  expectThat,
  expectValue,
  limitChanges,
  type NamedTarget,
  objectCheck,
  type TaskCheck,
} from '../checks.ts';
import {
  appArguments,
  appManifest,
  containerNamed,
  createKeptRolloutCheck,
  deploymentTarget,
  describeApp,
  drawTaskApp,
  type TaskApp,
} from '../deployment.ts';
import { kubernetesDocs } from '../docs.ts';
import { defineGoal, type TaskScript } from '../family.ts';
import { type Fields, fieldsAt, mergeFields, namespaceManifest } from '../manifests.ts';
import { combineRequirements, type Requirement, requireFields, requireSetting } from '../requirements.ts';
import {
  applyFields,
  patchCommand,
  script,
  spareScript,
  stepComment,
  tableColumns,
  taskScript,
  withOutput,
} from '../scripts.ts';
import { composeTask, type Subtask } from '../subtasks.ts';
import { code, gradedBy } from '../text.ts';
import { webContainer } from './application.ts';

interface AutoscaleSpec extends TaskApp {
  maximum: number;
  metric: 'cpu' | 'memory';
  percent: number;
  direction: 'scaleDown' | 'scaleUp';
  seconds: number;
  podsPerMinute: number;
  behaviors: ('window' | 'policy')[];
  lacksRequest: boolean;
}

const requests = { cpu: '100m', memory: '128Mi' };

const targetOf = ({ app, namespace }: TaskApp): NamedTarget => ({
  resource: 'horizontalpodautoscalers.autoscaling',
  namespace,
  name: app,
});

function requireRange(spec: AutoscaleSpec): Requirement {
  const { app, namespace, maximum } = spec;
  const header = (minReplicas: number): Fields => ({
    apiVersion: 'autoscaling/v2',
    kind: 'HorizontalPodAutoscaler',
    metadata: { name: app, namespace },
    spec: {
      scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: app },
      minReplicas,
      maxReplicas: maximum,
    },
  });
  return requireFields(targetOf(spec), {
    id: 'range',
    step: `Scale the Deployment between 2 and ${maximum} replicas.`,
    title: 'The autoscaler scales the Deployment within the range',
    why: 'The autoscaler keeps the replicas of its target between `minReplicas` and `maxReplicas`, if scaling is enabled.',
    conditions: [
      expectValue(
        '[object.spec.scaleTargetRef].map(r, r.apiVersion + " " + r.kind + " " + r.name)',
        [`apps/v1 Deployment ${app}`],
        `apps/v1 Deployment ${app}`,
      ),
      expectValue('[object.spec.minReplicas, object.spec.maxReplicas]', [2, maximum], `2 to ${maximum} replicas`),
      ...['scaleUp', 'scaleDown'].map((direction) =>
        expectThat(
          `object.spec.?behavior.?${direction}.?selectPolicy.orValue("") != "Disabled"`,
          'scaling in both directions',
          `${direction}.selectPolicy is Disabled`,
        ),
      ),
    ],
    fields: header(2),
    mistake: { comment: 'The autoscaler has the default minimum of one replica.', fields: header(1) },
  });
}

function requireMetric(spec: AutoscaleSpec): Requirement {
  const { metric, percent } = spec;
  const label = metric === 'cpu' ? 'CPU' : 'memory';
  const metrics = (target: Fields): Fields =>
    fieldsAt('spec.metrics', [{ type: 'Resource', resource: { name: metric, target } }]);
  return requireFields(targetOf(spec), {
    id: 'metric',
    step: `Target an average ${label} utilization of ${percent}%, and use no other metric.`,
    title: `The autoscaler targets the ${label} utilization`,
    why: 'A target of the type `Utilization` is a percentage of the resource requests of the Pods.',
    conditions: [
      expectValue(
        `object.spec.metrics.map(m, m.?containerResource.?container.orValue("") == "${spec.app}" ? ` +
          `m.containerResource : m.resource).map(r, r.name + " at " + string(r.target.averageUtilization) + "%")`,
        [`${metric} at ${percent}%`],
        `${metric} at ${percent}%`,
      ),
    ],
    fields: metrics({ type: 'Utilization', averageUtilization: percent }),
    mistake: {
      comment: 'You set an absolute value instead of a percentage.',
      fields: metrics({ type: 'AverageValue', averageValue: `${percent}${metric === 'cpu' ? 'm' : 'Mi'}` }),
    },
  });
}

function requireBehavior(spec: AutoscaleSpec, behavior: 'window' | 'policy'): Requirement {
  const { direction, seconds, podsPerMinute: rate } = spec;
  const path = `spec.behavior.${direction}`;
  const word = direction === 'scaleUp' ? 'up' : 'down';
  if (behavior === 'window')
    return requireSetting(targetOf(spec), {
      path: `${path}.stabilizationWindowSeconds`,
      value: seconds,
      step: `Use a stabilization window of ${seconds} seconds for scaling ${word}.`,
      title: `Scaling ${word} is stabilized`,
      why: 'A stabilization window keeps a short change in load from changing the number of replicas.',
    });

  const policy = (type: string): Fields => fieldsAt(`${path}.policies`, [{ type, value: rate, periodSeconds: 60 }]);
  const policies = `object.${path}.policies`;
  const isRequired = `p.type == "Pods" && p.value <= ${rate} && p.periodSeconds * ${rate} == 60 * p.value`;
  const isNotStricter = `p.type != "Pods" || p.periodSeconds * ${rate} <= 60 * p.value`;
  const isWithinLimit = `p.type == "Pods" && p.value <= ${rate} && p.periodSeconds * ${rate} >= 60 * p.value`;
  return requireFields(targetOf(spec), {
    id: 'policy',
    step: `Limit scaling ${word} to ${rate} Pods per minute.`,
    hint: `Set ${code(`${path}.policies`)}.`,
    title: `The rate of scaling ${word} is limited`,
    why: 'A policy limits the change per period. Of several policies, the most permissive applies unless `selectPolicy` is Min.',
    conditions: [
      {
        that: `${policies}.exists(p, ${isRequired}) && ${policies}.all(p, object.${path}.selectPolicy == "Min" ? ${isNotStricter} : ${isWithinLimit})`,
        expect: `a limit of ${rate} Pods per 60 s`,
        found: `${policies}.map(p, string(p.value) + " " + p.type + " per " + string(p.periodSeconds) + " s").join(", ") + " (selectPolicy: " + object.${path}.selectPolicy + ")"`,
      },
    ],
    fields: policy('Pods'),
    mistake: {
      comment: 'You limited the change to a percentage instead of a number of Pods.',
      fields: policy('Percent'),
    },
  });
}

const patchBehavior = ({ app, namespace, direction }: AutoscaleSpec, rules: Fields): string =>
  `kubectl patch hpa ${app} -n ${namespace} --type=merge -p '${JSON.stringify(fieldsAt(`spec.behavior.${direction}`, rules))}'`;

function listSelectPolicyScripts(spec: AutoscaleSpec, solution: string): Pick<Subtask, 'also' | 'wrong'> {
  const select = (selectPolicy: string, comment: string, policies?: Fields[]): TaskScript =>
    taskScript(
      `select-${selectPolicy.toLowerCase()}`,
      comment,
      solution,
      patchBehavior(spec, { selectPolicy, policies }),
    );
  const hasPolicy = spec.behaviors.includes('policy');
  const twoPolicies = [
    { type: 'Pods', value: spec.podsPerMinute, periodSeconds: 60 },
    { type: 'Percent', value: 100, periodSeconds: 15 },
  ];
  return {
    also: [hasPolicy && select('Min', 'Adds a second policy, and selects the stricter one.', twoPolicies)],
    wrong: [
      select('Disabled', 'You also disabled scaling in one direction.'),
      hasPolicy && select('Max', 'You added a second policy, which allows more and takes precedence.', twoPolicies),
    ],
  };
}

function createRequestCheck({ app, namespace, metric }: AutoscaleSpec, why: string): TaskCheck {
  const actual = `${containerNamed(app)}.resources.?requests.orValue({})`;
  return objectCheck(deploymentTarget(app, namespace), 'request', 'The container has the request', why, {
    that: `quantity(${actual}.${metric}) == quantity("${requests[metric]}")`,
    expect: `the request ${metric}=${requests[metric]}`,
    found: actual,
  });
}

const protectTemplate = ({ app, namespace, lacksRequest }: AutoscaleSpec): TaskCheck => ({
  id: 'template',
  kind: 'unchanged',
  title: `The Pod template is ${lacksRequest ? 'otherwise ' : ''}unchanged`,
  why: 'Utilization is relative to the requests, so changing the Pod template can change when the autoscaler acts.',
  weight: 8,
  objects: [
    {
      ...deploymentTarget(app, namespace),
      allowRecreate: true,
      fields: ['spec.template'],
      ...(lacksRequest && { ignore: ['spec.template.spec.containers.*.resources.requests'] }),
    },
  ],
});

const forbidOtherRequests = ({ app, namespace }: TaskApp): TaskCheck =>
  asSlight(
    limitChanges(
      deploymentTarget(app, namespace),
      'other-requests',
      'The container has no other requests',
      'Every request reserves capacity on a node.',
      {
        that: `size(${containerNamed(app)}.resources.?requests.orValue({})) <= 1`,
        expect: 'only the required request',
      },
    ),
  );

const forbidSecondAutoscaler = ({ app, namespace }: TaskApp): TaskCheck => ({
  id: 'one-autoscaler',
  kind: 'absent',
  title: 'No other autoscaler has the same target',
  why: 'If two autoscalers select the same Pods, neither of them scales.',
  weight: 8,
  resource: 'horizontalpodautoscalers.autoscaling',
  namespace,
  where: `object.metadata.name != "${app}" && object.spec.scaleTargetRef.name == "${app}"`,
  expect: `only the HorizontalPodAutoscaler ${app}`,
});

const listViolations = (spec: TaskApp): TaskScript[] => [
  taskScript(
    'no-replicas',
    'You also scaled the Deployment to zero, which disables the autoscaler.',
    `kubectl scale ${appArguments(spec)} --replicas=0`,
  ),
  taskScript(
    'second-autoscaler',
    'You left a second autoscaler for the same Deployment.',
    `kubectl autoscale ${appArguments(spec)} --name=first-try --min=2 --max=3`,
  ),
];

const walkthroughDocs = kubernetesDocs(
  'HorizontalPodAutoscaler Walkthrough',
  'tasks/run-application/horizontal-pod-autoscale-walkthrough',
  'hpa walkthrough',
  'Create the HorizontalPodAutoscaler',
);

const behaviorDocs = kubernetesDocs(
  'Horizontal Pod Autoscaling',
  'concepts/workloads/autoscaling/horizontal-pod-autoscale',
  'horizontal pod autoscaling',
  'Configurable scaling behavior',
);

function solveAutoscale(spec: AutoscaleSpec, request: string | false): Pick<Subtask, 'run' | 'verify'> {
  const { app, namespace, metric, percent, maximum, behaviors } = spec;
  const target = `hpa ${app} -n ${namespace}`;
  const fields = behaviors.map((behavior) => requireBehavior(spec, behavior).fields);
  return {
    run: script(
      request &&
        script(
          stepComment(
            'Set the request',
            'Utilization is a percentage of the request, so the autoscaler cannot work without one.',
          ),
          request,
        ),
      stepComment(
        'Create the autoscaler',
        'With a percent sign, the target is a utilization. The autoscaler gets the name of the Deployment.',
      ),
      `kubectl autoscale ${appArguments(spec)} --min=2 --max=${maximum} --${metric}=${percent}%`,
      behaviors.length > 0 &&
        script(
          stepComment('Add the scaling behavior', '`kubectl autoscale` has no flags for it.', behaviorDocs),
          patchCommand(target, mergeFields(...fields)),
        ),
    ),
    verify: script(
      'sleep 50',
      withOutput(`kubectl get ${target}`, tableColumns('TARGETS', 'MINPODS', 'MAXPODS', 'REPLICAS')),
      withOutput(
        `kubectl describe ${target}`,
        '^Reference:|^Behavior:|Scale (?:Up|Down):|Stabilization Window|Select Policy|Type: ',
      ),
    ),
  };
}

export const autoscaleGoal = defineGoal<AutoscaleSpec>({
  id: 'autoscale',
  draw: (draw, level) => ({
    ...drawTaskApp(draw, 2),
    maximum: draw.int(4, 8),
    metric: level === 1 ? 'cpu' : draw.pick(['cpu', 'cpu', 'memory']),
    percent: draw.pick([50, 60, 70, 75]),
    direction: draw.pick(['scaleDown', 'scaleDown', 'scaleUp']),
    seconds: draw.pick([30, 45, 120]),
    podsPerMinute: draw.fork('rate').int(2, 6),
    behaviors: draw.sample(['window', 'policy'], level - 1),
    lacksRequest: level === 3 || (level === 2 && draw.chance(0.3)),
  }),
  outline: ({ metric, behaviors, direction, lacksRequest }) => ({
    title: 'Autoscale a Deployment',
    skills: ['autoscaling'],
    minutes: 3 + 2 * behaviors.length + Number(lacksRequest),
    shape: [metric, ...behaviors.map((behavior) => `${direction}-${behavior}`), lacksRequest && 'request'],
  }),
  build(spec) {
    const { app, namespace, metric, behaviors, lacksRequest } = spec;
    const request =
      lacksRequest && `kubectl set resources ${appArguments(spec)} --requests=${metric}=${requests[metric]}`;
    const task = combineRequirements(
      'autoscaling#overview',
      [requireRange(spec), requireMetric(spec), ...behaviors.map((behavior) => requireBehavior(spec, behavior))],
      (fields) => script(request, applyFields(fields)),
    );
    const why = 'Without a request for the resource, the autoscaler cannot compute a utilization or react to load.';
    const { also = [], wrong } = listSelectPolicyScripts(spec, task.run);
    const container = { ...webContainer(app), ...(!lacksRequest && { resources: { requests } }) };
    const subtask: Subtask = {
      ...task,
      ...solveAutoscale(spec, request),
      also,
      wrong: [...task.wrong, ...wrong, spareScript('request', applyFields(task.fields))],
      breaks: { 'select-max': ['policy'] },
      steps: [
        ...task.steps,
        lacksRequest &&
          gradedBy(
            `Make the Deployment's container request ${code(requests[metric])} of ${metric === 'cpu' ? 'CPU' : 'memory'}.`,
            'request',
          ),
      ],
      passage: 'resources#overview',
      explanation:
        'The autoscaler compares the average usage of the Pods with their requests, and changes `replicas` of the Deployment within the range. Scaling up and scaling down each have their own `behavior`.',
    };
    return composeTask([subtask], {
      profile: 'solo',
      namespace,
      docs: [walkthroughDocs, behaviors.length > 0 && behaviorDocs],
      verify: stepComment(
        'Verify that the autoscaler reads the metric',
        'TARGETS shows the current and the target utilization. It shows `<unknown>` until the first metrics arrive.',
      ),
      setup: [namespaceManifest(namespace), appManifest(spec, {}, container)],
      lead: `Create a HorizontalPodAutoscaler named ${code(app)} for the ${describeApp(spec)}:`,
      constraints: [
        lacksRequest ? 'Do not make any other changes to the Pod template.' : 'Do not change the Pod template.',
        'Do not stop the Pods, or create a second autoscaler.',
      ],
      hints: ['`kubectl autoscale` creates the object, and `kubectl explain hpa.spec` lists the other fields.'],
      checks: [
        lacksRequest && createRequestCheck(spec, why),
        { ...createKeptRolloutCheck(spec), weight: 8, needs: ['request'] },
        forbidSecondAutoscaler(spec),
        protectTemplate(spec),
        lacksRequest && forbidOtherRequests(spec),
      ],
      violations: listViolations(spec),
    });
  },
});
