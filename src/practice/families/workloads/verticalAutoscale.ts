// The goal `vertical-autoscale`: create a VerticalPodAutoscaler with an update mode and container policies.
import type { CheckCondition } from '../../labs/checks/condition.ts';
import { expectValue, type NamedTarget, protectObjects } from '../checks.ts';
import { appImage, drawTaskApp, type TaskApp } from '../deployment.ts';
import { kubernetesDocs } from '../docs.ts';
import { defineGoal, type TaskContent } from '../family.ts';
import { type Fields, idleContainer, type Manifest, mergeFields, namespaceManifest } from '../manifests.ts';
import { combineRequirements, type Requirement, requireFields, requireSetting } from '../requirements.ts';
import { applyFields, script, stepComment, tableColumns, taskScript, withOutput } from '../scripts.ts';
import { composeTask, type Subtask } from '../subtasks.ts';
import { code, paragraph, presentItems } from '../text.ts';

const updateModes = {
  Off: 'Only calculate recommendations, and never apply them.',
  Initial: 'Apply recommendations only when a Pod is created, and never to running Pods.',
  Recreate: 'Apply recommendations to running Pods by evicting them, and never by resizing them in place.',
  InPlaceOrRecreate: 'Resize running Pods in place, and evict them only if that is not possible.',
};

type ScaledResource = 'cpu' | 'memory';

interface VerticalSpec extends TaskApp {
  kind: 'Deployment' | 'StatefulSet' | 'DaemonSet';
  name: string;
  mode: keyof typeof updateModes;
  bounds: { resource: ScaledResource; min: string; max: string }[];
  /** A second container, which must be excluded. */
  sidecar?: string;
  keepsLimits: boolean;
  minReplicas?: number;
}

const definitionsUrl =
  'https://raw.githubusercontent.com/kubernetes/autoscaler/vpa-release-1.7/vertical-pod-autoscaler/deploy/vpa-v1-crd-gen.yaml';

const resourceNames: Record<ScaledResource, string> = { cpu: 'CPU', memory: 'memory' };

const targetOf = ({ name, namespace }: VerticalSpec): NamedTarget => ({
  resource: 'verticalpodautoscalers.autoscaling.k8s.io',
  namespace,
  name,
});

const policyOf = (container: string): string => `containerPolicy(object, "${container}")`;

function workloadManifest({ kind, app, namespace, replicas, sidecar }: VerticalSpec): Manifest {
  const resources = { requests: { cpu: '100m', memory: '128Mi' }, limits: { cpu: '2', memory: '2Gi' } };
  const containers = presentItems([{ name: app, image: appImage, resources }, !!sidecar && idleContainer(sidecar)]);
  return {
    apiVersion: 'apps/v1',
    kind,
    metadata: { name: app, namespace },
    spec: {
      ...(kind !== 'DaemonSet' && { replicas }),
      selector: { matchLabels: { app } },
      template: { metadata: { labels: { app } }, spec: { containers } },
    },
  };
}

/** In `fields`, `own` is the policy of the main container and `other` that of the sidecar. */
function applyAutoscaler(spec: VerticalSpec, { own, other, ...fields }: Fields, wildcard?: 'own' | 'other'): string {
  const containerPolicies = [
    Object.assign({ containerName: wildcard === 'own' ? '*' : spec.app }, own),
    ...(other ? [Object.assign({ containerName: wildcard === 'other' ? '*' : spec.sidecar }, other)] : []),
  ];
  const metadata = { name: spec.name, namespace: spec.namespace };
  return applyFields({ apiVersion: 'autoscaling.k8s.io/v1', kind: 'VerticalPodAutoscaler', metadata }, fields, {
    spec: { resourcePolicy: { containerPolicies } },
  });
}

function requireTarget(spec: VerticalSpec): Requirement {
  const { kind, app } = spec;
  const targetRef = { apiVersion: 'apps/v1', kind, name: app };
  const actual = '["apiVersion", "kind", "name"].map(f, object.spec.targetRef[?f].orValue("(no " + f + ")")).join(" ")';
  return requireFields(targetOf(spec), {
    id: 'target',
    step: `Target the ${kind} ${code(app)}.`,
    title: `The VerticalPodAutoscaler targets the ${kind}`,
    why: 'The autoscaler finds its Pods through the selector of the workload in `targetRef`.',
    hint: '`targetRef` needs `apiVersion`, `kind` and `name`.',
    conditions: [expectValue(actual, `apps/v1 ${kind} ${app}`, `the targetRef apps/v1 ${kind} ${app}`)],
    fields: { spec: { targetRef } },
    mistake: {
      comment:
        kind === 'Deployment'
          ? 'You used the wrong `apiVersion` in `targetRef`, so the autoscaler cannot find the workload.'
          : '`targetRef` has `kind: Deployment`, so the autoscaler cannot find the workload.',
      fields: {
        spec: {
          targetRef: { ...targetRef, ...(kind === 'Deployment' ? { apiVersion: 'v1' } : { kind: 'Deployment' }) },
        },
      },
    },
  });
}

function requireMode(spec: VerticalSpec): Requirement {
  const { mode } = spec;
  const actual = 'object.spec.?updatePolicy.?updateMode';
  // The default, and its deprecated name, behave like Recreate.
  const accepted = mode === 'Recreate' ? [mode, 'Auto'] : [mode];
  const wrongMode = mode === 'Recreate' ? 'Initial' : 'Recreate';
  return {
    ...requireFields(targetOf(spec), {
      id: 'mode',
      step: updateModes[mode],
      title: 'Recommendations are applied as required',
      why: 'The update mode determines whether running Pods are left alone, resized or evicted.',
      hint: `Set ${code(`updateMode: "${mode}"`)} under \`updatePolicy\`.`,
      conditions: [
        {
          that: `${actual}.orValue("Recreate") in ${JSON.stringify(accepted)}`,
          expect: 'the update mode that the task describes',
          found: `"updateMode: " + ${actual}.orValue("not set, which means Recreate")`,
        },
      ],
      fields: { spec: { updatePolicy: { updateMode: mode } } },
      mistake: {
        comment: `You chose ${code(wrongMode)}, which ${mode === 'Recreate' ? 'never changes' : 'evicts'} running Pods.`,
        fields: { spec: { updatePolicy: { updateMode: wrongMode } } },
      },
    }),
    explanation:
      'The mode `Off` only records recommendations, `Initial` applies them to new Pods, `Recreate` also evicts running Pods, and `InPlaceOrRecreate` tries to resize them first.',
  };
}

function requireBounds(spec: VerticalSpec): Requirement {
  const { app, bounds } = spec;
  const amounts = (side: 'min' | 'max'): Fields =>
    Object.fromEntries(bounds.map((each) => [each.resource, each[side]]));
  const conditions = bounds.flatMap((bound) =>
    (['min', 'max'] as const).map((side): CheckCondition => {
      const actual = `${policyOf(app)}.${side}Allowed`;
      return {
        that: `sameQuantity(${actual}.${bound.resource}, "${bound[side]}")`,
        expect: `a ${side}imum of ${bound[side]} for the ${resourceNames[bound.resource]} of ${app}`,
        found: `"${side}Allowed.${bound.resource}: " + string(${actual}.?${bound.resource}.orValue("not set for ${app}"))`,
        main: true,
      };
    }),
  );
  const ranges = bounds.map(
    ({ resource, min, max }) => `${resourceNames[resource]} between ${code(min)} and ${code(max)}`,
  );
  return requireFields(targetOf(spec), {
    id: 'bounds',
    step: `For the container ${code(app)}, keep the recommended ${ranges.join(', and the ')}.`,
    title: 'The recommendations have the required bounds',
    why: 'Without bounds, a recommendation can starve the container or exceed the capacity of every node.',
    hint: 'An entry of `resourcePolicy.containerPolicies` has `containerName`, `minAllowed` and `maxAllowed`.',
    conditions: [
      ...conditions,
      {
        that: `${JSON.stringify(bounds.map(({ resource }) => resource))}.all(r, r in ${policyOf(app)}.controlledResources)`,
        expect: `autoscaling of ${bounds.map(({ resource }) => resourceNames[resource]).join(' and ')} for ${app}`,
        found: `"the scaled resources are " + (size(${policyOf(app)}.controlledResources) == 0 ? "none" : ${policyOf(app)}.controlledResources.join(", "))`,
        why: 'Bounds have no effect on a resource that is not scaled.',
      },
    ],
    fields: { own: { minAllowed: amounts('min'), maxAllowed: amounts('max') } },
    mistake: { comment: 'You set only the upper bounds.', fields: { own: { maxAllowed: amounts('max') } } },
  });
}

const requireOneResource = (spec: VerticalSpec, resource: ScaledResource): Requirement =>
  requireFields(targetOf(spec), {
    id: 'resource',
    step: `Scale only the ${resourceNames[resource]} of that container.`,
    title: `Only ${resourceNames[resource]} is scaled`,
    why: 'A resource without bounds is still scaled, unless `controlledResources` leaves it out.',
    hint: `Set ${code(`controlledResources: [${resource}]`)} in the entry of \`containerPolicies\`.`,
    conditions: [
      expectValue(`${policyOf(spec.app)}.controlledResources`, [resource], `${resource} as the only scaled resource`),
    ],
    fields: { own: { controlledResources: [resource] } },
    mistake: { comment: 'You set bounds for one resource, which does not stop the scaling of the other.', fields: {} },
  });

const requireKeptLimits = (spec: VerticalSpec): Requirement =>
  requireFields(targetOf(spec), {
    id: 'limits',
    step: 'Scale only the requests of that container, and not its limits.',
    title: 'The limits are not scaled',
    why: 'By default, the autoscaler changes each limit in proportion to its request.',
    hint: 'Set `controlledValues: RequestsOnly` in the entry of `containerPolicies`.',
    conditions: [expectValue(`${policyOf(spec.app)}.controlledValues`, 'RequestsOnly', 'scaling of the requests only')],
    fields: { own: { controlledValues: 'RequestsOnly' } },
    mistake: { comment: '`controlledValues` has its default, `RequestsAndLimits`.', fields: {} },
  });

const requireExclusion = (spec: VerticalSpec, sidecar: string): Requirement =>
  requireFields(targetOf(spec), {
    id: 'excluded',
    step: `Exclude the container ${code(sidecar)} from autoscaling.`,
    title: `The container ${sidecar} is excluded`,
    why: 'A container without a policy is scaled like any other, so leaving it out does not exclude it.',
    hint: `Add an entry for ${code(sidecar)} to \`containerPolicies\`, with \`mode: "Off"\`. Without the quotes, YAML reads \`Off\` as a boolean.`,
    conditions: [
      {
        that: `size(${policyOf(sidecar)}.controlledResources) == 0`,
        expect: `no autoscaling for ${sidecar}`,
        found: `"its mode is Auto, for " + ${policyOf(sidecar)}.controlledResources.join(" and ")`,
      },
    ],
    fields: { other: { mode: 'Off' } },
    mistake: {
      comment: 'You left the second container out of the policies, so it is scaled without bounds.',
      fields: {},
    },
  });

const requireMinReplicas = (spec: VerticalSpec, count: number): Requirement =>
  requireSetting(targetOf(spec), {
    path: 'spec.updatePolicy.minReplicas',
    value: count,
    step: `Evict a Pod only if at least ${count} replicas are running.`,
    title: 'Evictions require enough replicas',
    why: 'An eviction reduces the capacity of the application until the new Pod is ready.',
    wrong: [count - 1, 'You set `minReplicas` to the number of Pods that remain during an eviction.'],
  });

function listAlternatives(spec: VerticalSpec, fields: Fields): TaskContent['wrong'] {
  const { sidecar } = spec;
  const defaultMode = mergeFields(fields, { spec: { updatePolicy: { updateMode: null } } });
  return [
    taskScript(
      'wildcard',
      'Uses the name `*`, which applies to every container without its own entry.',
      applyAutoscaler(spec, fields, 'own'),
    ),
    sidecar !== undefined &&
      taskScript(
        'wildcard-off',
        'Turns autoscaling off for all containers except one.',
        applyAutoscaler(spec, fields, 'other'),
      ),
    spec.mode === 'Recreate' &&
      taskScript('default-mode', 'Relies on the default update mode.', applyAutoscaler(spec, defaultMode)),
  ];
}

const resourcePolicyDocs = kubernetesDocs(
  'Vertical Pod Autoscaling',
  'concepts/workloads/autoscaling/vertical-pod-autoscale',
  'vertical pod autoscaling',
  'Resource policies',
);

function solveVertical(spec: VerticalSpec, apply: string): Pick<Subtask, 'run' | 'verify' | 'explanation'> {
  const { name, namespace, sidecar } = spec;
  return {
    run: script(
      stepComment(
        'Write the VerticalPodAutoscaler',
        paragraph(
          'Adapt the example. `kubectl explain vpa.spec --recursive` lists the other fields.',
          sidecar && 'A container without a policy is scaled too, so turn the second one off explicitly.',
          (sidecar || spec.mode === 'Off') && 'Quote `"Off"`, which YAML would read as a boolean.',
        ),
        resourcePolicyDocs,
      ),
      apply,
    ),
    verify: script(
      withOutput(`kubectl get vpa ${name} -n ${namespace}`, tableColumns('MODE')),
      `kubectl get vpa ${name} -n ${namespace} -o jsonpath='{.spec.targetRef}'`,
      withOutput(
        `kubectl get vpa ${name} -n ${namespace} -o yaml`,
        '^ +(?:- )?(?:containerName|minReplicas|m..Allowed|cpu|memory|mode|controlled\\w+)\\b',
      ),
    ),
    explanation: requireMode(spec).explanation,
  };
}

function buildVerticalTask(spec: VerticalSpec): TaskContent {
  const { kind, app, namespace, name, bounds, sidecar, minReplicas } = spec;
  const [bound] = bounds;
  const autoscaler = combineRequirements(
    'autoscaling#vertical-pod-autoscaling',
    [
      requireTarget(spec),
      requireMode(spec),
      minReplicas !== undefined && requireMinReplicas(spec, minReplicas),
      requireBounds(spec),
      bounds.length === 1 && bound && requireOneResource(spec, bound.resource),
      spec.keepsLimits && requireKeptLimits(spec),
      sidecar !== undefined && requireExclusion(spec, sidecar),
    ],
    (fields) => applyAutoscaler(spec, fields),
  );
  const also = listAlternatives(spec, autoscaler.fields);
  const workload = { resource: `${kind.toLowerCase()}s.apps`, namespace, name: app };
  return composeTask([{ ...autoscaler, ...solveVertical(spec, autoscaler.run), also }], {
    profile: 'solo',
    namespace,
    setup: [namespaceManifest(namespace), workloadManifest(spec)],
    prepare: [`kubectl apply -f ${definitionsUrl}`],
    context: ['The CRDs of the Vertical Pod Autoscaler are installed. Its controllers will be installed later.'],
    lead: `Create a VerticalPodAutoscaler named ${code(name)} in namespace ${code(namespace)}:`,
    constraints: [`Do not modify the ${kind}.`],
    docs: [resourcePolicyDocs],
    verify: stepComment(
      'Verify the stored settings',
      'Compare the target, the mode and the bounds with the task. There are no recommendations until the controllers are installed.',
    ),
    hints: ['`kubectl explain vpa.spec --recursive` lists the fields, and `kubectl explain` describes each of them.'],
    checks: [
      protectObjects(
        `The ${kind} is unchanged`,
        'The autoscaler changes the requests of Pods, so the Pod template needs no change.',
        10,
        { ...workload, allowRecreate: true },
      ),
    ],
    violations: [
      taskScript(
        'requests',
        'You also changed the requests in the Pod template, which is the job of the autoscaler.',
        `kubectl set resources ${kind.toLowerCase()} ${app} -n ${namespace} -c ${app} --requests=cpu=150m`,
      ),
    ],
  });
}

export const verticalAutoscaleGoal = defineGoal<VerticalSpec>({
  id: 'vertical-autoscale',
  draw(draw, level) {
    const app = drawTaskApp(draw, 2);
    const mode = draw.pick(['Off', 'Initial', 'Recreate', 'InPlaceOrRecreate']);
    const kind = level === 1 ? 'Deployment' : draw.pick(['Deployment', 'Deployment', 'StatefulSet', 'DaemonSet']);
    const hasReplicas = level === 3 && mode === 'Recreate' && kind !== 'DaemonSet';
    const extras = draw.sample(['resource', 'limits', 'sidecar'], level === 3 && !hasReplicas ? 3 : level - 1);
    const bounds: VerticalSpec['bounds'] = [
      { resource: 'cpu', min: `${25 * draw.int(1, 4)}m`, max: draw.pick(['500m', '750m', '1', '2']) },
      { resource: 'memory', min: `${32 * draw.int(1, 4)}Mi`, max: draw.pick(['512Mi', '768Mi', '1Gi', '2Gi']) },
    ];
    return {
      ...app,
      kind,
      mode,
      name: `${app.app}-${draw.pick(['vpa', 'sizing'])}`,
      bounds: draw.sample(bounds, extras.includes('resource') ? 1 : 2),
      keepsLimits: extras.includes('limits'),
      ...(extras.includes('sidecar') && { sidecar: draw.pick(['log-agent', 'metrics', 'proxy']) }),
      ...(hasReplicas && { replicas: 4, minReplicas: draw.int(3, 4) }),
    };
  },
  outline({ kind, mode, bounds, sidecar, keepsLimits, minReplicas }) {
    const extras = presentItems([
      bounds.length === 1 && 'one-resource',
      keepsLimits && 'requests-only',
      sidecar !== undefined && 'exclusion',
      minReplicas !== undefined && 'min-replicas',
    ]);
    return {
      title: 'Create a VerticalPodAutoscaler',
      skills: ['autoscaling', 'resources'],
      minutes: 5 + extras.length,
      shape: [kind, mode, ...extras],
    };
  },
  build: buildVerticalTask,
});
