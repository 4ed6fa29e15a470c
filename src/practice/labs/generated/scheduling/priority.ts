// The goal that creates a PriorityClass and assigns it to a Deployment.
import { protectObjects, type TaskCheck } from '../checks.ts';
import {
  appManifest,
  awaitApp,
  createRolloutCheck,
  describeApp,
  drawTaskApp,
  expectOfPods,
  patchApp,
  type TaskApp,
} from '../deployment.ts';
import { kubernetesDocs } from '../docs.ts';
import { defineGoal, type TaskContent } from '../family.ts';
import { type Manifest, namespaceManifest } from '../manifests.ts';
import { neutralNames } from '../names.ts';
import { script, taskScript } from '../scripts.ts';
import { code, paragraph, plainText } from '../text.ts';
import { ensureAvailable } from './placement.ts';

interface PrioritySpec extends TaskApp {
  name: string;
  /** The existing classes, from the lowest value to the highest. */
  classes: { name: string; value: number }[];
  value: number;
  valueText: string;
  isRelative: boolean;
  neverPreempts: boolean;
  isDefault: boolean;
}

const priorityResource = 'priorityclasses.scheduling.k8s.io';

const priorityManifest = ({ name, value }: PrioritySpec['classes'][number]): Manifest => ({
  apiVersion: 'scheduling.k8s.io/v1',
  kind: 'PriorityClass',
  metadata: { name },
  value,
});

const createClass = ({ name, value, neverPreempts, isDefault }: PrioritySpec): string =>
  `kubectl create priorityclass ${name} --value=${value}${neverPreempts ? ' --preemption-policy=Never' : ''}${isDefault ? ' --global-default' : ''}`;

const createPriorityChecks = (spec: PrioritySpec): TaskCheck[] => [
  {
    id: 'class',
    kind: 'object',
    title: `PriorityClass ${spec.name} has the required settings`,
    why: 'The value orders the scheduling queue, and decides which Pods can be preempted.',
    weight: 45,
    resource: priorityResource,
    name: spec.name,
    conditions: [
      { that: `object.value == ${spec.value}`, expect: plainText(spec.valueText) },
      {
        that: `object.preemptionPolicy == "${spec.neverPreempts ? 'Never' : 'PreemptLowerPriority'}"`,
        expect: `Pods that ${spec.neverPreempts ? 'never preempt' : 'can preempt'} other Pods`,
      },
      {
        that: `object.?globalDefault.orValue(false) == ${spec.isDefault}`,
        expect: `a class that is ${spec.isDefault ? '' : 'not '}the global default`,
      },
    ],
  },
  createRolloutCheck(
    spec,
    {
      title: `The Pods of ${spec.app} run with this PriorityClass`,
      why: 'A Pod gets its priority when it is created, and keeps it if the class changes later.',
      weight: 40,
    },
    expectOfPods(
      `p.spec.?priorityClassName.orValue("") == "${spec.name}" && p.spec.priority == ${spec.value}`,
      `the PriorityClass ${spec.name}, with the required value`,
      'p.spec.?priorityClassName.orValue("no class") + " with the value " + string(p.spec.priority)',
    ),
    expectOfPods(
      `(p.spec.?preemptionPolicy.orValue("") == "Never") == ${spec.neverPreempts}`,
      'Pods with the required preemption policy',
      'p.spec.?preemptionPolicy.orValue("PreemptLowerPriority")',
    ),
  ),
  protectObjects(
    'The existing PriorityClasses are unchanged',
    'Other workloads rely on the order of the existing classes.',
    15,
    { resource: priorityResource, except: [spec.name] },
  ),
];

function describePriorityTask(spec: PrioritySpec): TaskContent['task'] {
  const { name, valueText, neverPreempts, isDefault } = spec;
  return {
    steps: [
      paragraph(
        `Create a PriorityClass named ${code(name)} with ${valueText}.`,
        `Its Pods must ${neverPreempts ? 'never' : 'be able to'} preempt other Pods.`,
        isDefault && 'It must apply to all new Pods that name no PriorityClass.',
      ),
      `Run the Pods of the ${describeApp(spec)} with this PriorityClass. ${ensureAvailable(spec)}`,
    ],
    constraints: [
      !isDefault && `Do not make ${code(name)} the global default.`,
      'Do not modify the existing PriorityClasses.',
    ],
  };
}

const listPriorityDocs = ({ neverPreempts }: PrioritySpec): TaskContent['docs'] =>
  [neverPreempts ? 'Example Non-preempting PriorityClass' : 'Example PriorityClass', 'Pod priority'].map((section) =>
    kubernetesDocs(
      'Pod Priority and Preemption',
      'concepts/scheduling-eviction/pod-priority-preemption',
      'priority class',
      section,
    ),
  );

export const priorityGoal = defineGoal<PrioritySpec>({
  id: 'priority',
  draw(draw, level) {
    const [low, high] = [draw.int(2, 9) * 100, draw.int(11, 90) * 10_000];
    const fixed = draw.int(2, 9) * 1000;
    const relative = [
      [high - 1, 'a value that is one less than that of the highest existing user-defined PriorityClass'],
      [low + 1, 'a value that is one more than that of the lowest existing PriorityClass'],
    ] as const;
    const [value, valueText] = level === 1 ? [fixed, `the value ${code(fixed)}`] : draw.pick(relative);
    const classes = [low, 95_000, high].map((each) => ({ name: draw.name(neutralNames), value: each }));
    const name = draw.pick(['business', 'expedited', 'interactive', 'regular']);
    return {
      ...drawTaskApp(draw, 2),
      name,
      classes,
      value,
      valueText,
      isRelative: level > 1,
      neverPreempts: draw.chance(level === 1 ? 0.2 : 0.5),
      isDefault: level === 3 && draw.chance(0.7),
    };
  },
  outline: ({ isRelative, neverPreempts, isDefault }) => ({
    title: 'Assign a new PriorityClass',
    skills: ['pod-placement'],
    minutes: 4 + Number(isRelative) + Number(isDefault),
    shape: [isRelative && 'relative', neverPreempts && 'never', isDefault && 'default'],
  }),
  build(spec) {
    const { namespace, name, classes, value, neverPreempts, isDefault } = spec;
    const assign = patchApp(spec, { priorityClassName: name });
    return {
      namespace,
      docs: listPriorityDocs(spec),
      setup: [namespaceManifest(namespace), ...classes.map(priorityManifest), appManifest(spec)],
      task: describePriorityTask(spec),
      hints: [
        '`kubectl get priorityclasses --sort-by=.value` lists the classes. Those that start with `system-` are built in.',
        'See `kubectl create priorityclass --help`. Set `priorityClassName` in the Pod template.',
      ],
      checks: createPriorityChecks(spec),
      solution: script(
        spec.isRelative && 'kubectl get priorityclasses --sort-by=.value',
        createClass(spec),
        assign,
        awaitApp(spec),
      ),
      also: [
        isDefault &&
          taskScript(
            'restart',
            'Restarts the Deployment, so that its new Pods get the default class.',
            createClass(spec),
            `kubectl rollout restart deployment ${spec.app} -n ${namespace}`,
          ),
      ],
      wrong: [
        taskScript(
          'unused',
          'You created the class, but left the running Pods with their old priority.',
          createClass(spec),
        ),
        taskScript(
          'preemption',
          'You used the opposite preemption policy.',
          createClass({ ...spec, neverPreempts: !neverPreempts }),
          assign,
        ),
        taskScript(
          'value',
          'The value of the PriorityClass is off by one.',
          createClass({ ...spec, value: value + 1 }),
          assign,
        ),
      ],
      explanation: [
        paragraph(
          spec.isRelative &&
            `The user-defined classes have the values ${classes.map((each) => each.value).join(', ')}, so the new value is ${code(value)}.`,
          neverPreempts &&
            'With `preemptionPolicy: Never`, Pods move ahead in the scheduling queue, but wait for free resources.',
          isDefault && '`globalDefault` affects only Pods that are created later.',
          'Changing the Pod template replaces the Pods, and the new ones get the priority.',
        ),
      ],
    };
  },
});
