// The goal that creates a PriorityClass and assigns it to a Deployment.

import type { CheckCondition } from '../../labs/checks/condition.ts';
import { asSetting, constraintCheck, expectValue, objectCheck, protectObjects } from '../checks.ts';
import {
  appArguments,
  appManifest,
  awaitNewPods,
  createRolloutCheck,
  describeApp,
  drawTaskApp,
  expectOfPods,
  patchApp,
  type TaskApp,
} from '../deployment.ts';
import { kubernetesDocs, seeExplain } from '../docs.ts';
import { defineGoal } from '../family.ts';
import { type Manifest, namespaceManifest } from '../manifests.ts';
import { neutralNames } from '../names.ts';
import { proofScript, script, stepComment, tableColumns, taskScript, withOutput } from '../scripts.ts';
import { composeTask, type Subtask } from '../subtasks.ts';
import { code, paragraph, plainText, presentItems } from '../text.ts';
import { ensureAvailable } from './placement.ts';

interface PrioritySpec extends TaskApp {
  name: string;
  /** The existing classes, from the lowest value to the highest. */
  classes: { name: string; value: number }[];
  value: number;
  /** The existing class from which the value follows. Without one, the task states the value. */
  reference: keyof typeof references | undefined;
  neverPreempts: boolean;
  isDefault: boolean;
}

/** The solution calculates the value as the text describes it, so it fails if the check expects another one. */
const references = {
  highest: {
    lookup: 'Find the PriorityClass with the largest value, ignoring the built-in classes.',
    text: 'that value minus 1',
    expect: 'the largest value of the other classes minus 1, ignoring the built-in classes',
    filter: 'tail -n 1',
    offset: '- 1',
  },
  lowest: {
    lookup: 'Find the PriorityClass with the smallest value.',
    text: 'that value plus 1',
    expect: 'the smallest value of the other classes plus 1',
    filter: 'head -n 1',
    offset: '+ 1',
  },
};

const priorityResource = 'priorityclasses.scheduling.k8s.io';

const priorityManifest = ({ name, value }: PrioritySpec['classes'][number]): Manifest => ({
  apiVersion: 'scheduling.k8s.io/v1',
  kind: 'PriorityClass',
  metadata: { name },
  value,
});

const priorityDocs = (section: string) =>
  kubernetesDocs(
    'Pod Priority and Preemption',
    'concepts/scheduling-eviction/pod-priority-preemption',
    'priority class',
    section,
  );

function createClass({ name, value, reference, neverPreempts, isDefault }: PrioritySpec): string {
  const flags = presentItems([
    `--value=${reference ? '$value' : value}`,
    neverPreempts && '--preemption-policy=Never',
    isDefault && '--global-default',
  ]);
  const listClasses = "kubectl get priorityclasses --sort-by=.value --no-headers | grep -v '^system-'";
  return script(
    stepComment(
      'Create the PriorityClass',
      paragraph(
        reference && `The value is \${${reference}} ${references[reference].offset} = \${value}.`,
        neverPreempts && 'With the policy `Never`, its Pods wait for free resources instead of evicting others.',
      ) || undefined,
    ),
    reference && `${reference}=$(${listClasses} | ${references[reference].filter} | awk '{print $2}')`,
    reference && `value=$((${reference} ${references[reference].offset}))`,
    `kubectl create priorityclass ${name} ${flags.join(' ')}`,
  );
}

const listClassMistakes = (spec: PrioritySpec): Subtask['wrong'] => [
  taskScript(
    'preemption',
    'The class has the opposite preemption policy.',
    createClass({ ...spec, neverPreempts: !spec.neverPreempts }),
  ),
  taskScript(
    'value',
    'The value of the PriorityClass is off by one.',
    createClass({ ...spec, reference: undefined, value: spec.value + 1 }),
  ),
  !spec.isDefault && proofScript('global-default', 'not-default', createClass({ ...spec, isDefault: true })),
];

const expectGlobalDefault = (isDefault: boolean): CheckCondition =>
  expectValue(
    '"globalDefault: " + string(object.?globalDefault.orValue(false))',
    `globalDefault: ${isDefault}`,
    `a class that is ${isDefault ? '' : 'not '}the global default`,
  );

function defineClass(spec: PrioritySpec): Subtask {
  const { name, value, reference, neverPreempts, isDefault } = spec;
  const valueText = reference ? references[reference].text : `the value ${code(value)}`;
  const preemption = {
    that: `object.preemptionPolicy == "${neverPreempts ? 'Never' : 'PreemptLowerPriority'}"`,
    expect: `Pods that ${neverPreempts ? 'never preempt' : 'can preempt'} other Pods`,
    why: 'The preemption policy decides whether a pending Pod can evict Pods with a lower priority.',
  };
  const check = objectCheck(
    { resource: priorityResource, name },
    'class',
    `PriorityClass ${name} has the required priority`,
    'The value orders the scheduling queue, and decides which Pods can be preempted.',
    { that: `object.value == ${value}`, expect: reference ? references[reference].expect : plainText(valueText) },
    neverPreempts ? asSetting('preemption', 'Its Pods never preempt others', preemption) : preemption,
    isDefault &&
      asSetting('default', 'It is the global default', {
        ...expectGlobalDefault(true),
        why: 'Without a global default, a Pod that names no class has the priority 0.',
      }),
  );
  return {
    steps: [
      paragraph(
        reference && references[reference].lookup,
        `Create a PriorityClass named ${code(name)} with ${valueText}.`,
        `Its Pods must ${neverPreempts ? 'never' : 'be able to'} preempt other Pods.`,
        isDefault && 'It must apply to all new Pods that name no PriorityClass.',
      ),
    ],
    passage: 'priority#overview',
    checks: [
      { ...check, weight: 45 },
      !isDefault &&
        constraintCheck(
          { resource: priorityResource, name },
          'not-default',
          'The class is not the global default',
          'The global default applies to every new Pod that names no class.',
          expectGlobalDefault(false),
        ),
    ],
    ...(reference && {
      inspect: script(
        stepComment('List the existing classes by value', 'The classes whose names start with `system-` are built in.'),
        withOutput('kubectl get priorityclasses --sort-by=.value', tableColumns('VALUE')),
      ),
    }),
    run: createClass(spec),
    verify: withOutput(
      'kubectl get priorityclasses --sort-by=.value',
      tableColumns('VALUE', 'GLOBAL-DEFAULT', 'PREEMPTIONPOLICY'),
    ),
    wrong: listClassMistakes(spec),
    docs: [priorityDocs(neverPreempts ? 'Example Non-preempting PriorityClass' : 'Example PriorityClass')],
    hint: paragraph(
      reference && '`kubectl get priorityclasses` lists the classes. Those that start with `system-` are built in.',
      'See `kubectl create priorityclass --help`.',
    ),
    explanation: paragraph(
      'The scheduler takes Pods with a higher value first.',
      isDefault && '`globalDefault` affects only Pods that are created later.',
    ),
  };
}

const assignClass = (spec: PrioritySpec): Subtask => ({
  steps: [`Run the Pods of the ${describeApp(spec)} with this PriorityClass. ${ensureAvailable(spec)}`],
  passage: 'priority#overview',
  checks: [
    {
      ...createRolloutCheck(
        spec,
        {
          title: `The Pods of ${spec.app} run with this PriorityClass`,
          why: 'A Pod gets its priority when it is created, and keeps it if the class changes later.',
          weight: 40,
        },
        expectOfPods(
          `p.spec.?priorityClassName.orValue("") == "${spec.name}" && p.spec.priority == priorityClass.value`,
          `the PriorityClass ${spec.name}, with its current value`,
          'p.spec.?priorityClassName.orValue("no class") + " with the value " + string(p.spec.priority)',
        ),
        expectOfPods(
          'p.spec.?preemptionPolicy.orValue("PreemptLowerPriority") == priorityClass.preemptionPolicy',
          'Pods with the preemption policy of the class',
          'p.spec.?preemptionPolicy.orValue("PreemptLowerPriority")',
        ),
      ),
      needs: ['class'],
      with: {
        pods: { resource: 'pods', namespace: spec.namespace },
        priorityClass: { resource: priorityResource, name: spec.name },
      },
    },
  ],
  run: script(
    stepComment('Name the class in the Pod template', seeExplain('pod.spec.priorityClassName')),
    patchApp(spec, { priorityClassName: spec.name }),
  ),
  verify: script(
    awaitNewPods(spec),
    `kubectl get pods -n ${spec.namespace} -o custom-columns=NAME:.metadata.name,PRIORITY:.spec.priority`,
  ),
  also: [
    spec.isDefault &&
      taskScript(
        'restart',
        'Restarts the Deployment, so that its new Pods get the default class.',
        `kubectl rollout restart ${appArguments(spec)}`,
      ),
  ],
  wrong: [taskScript('unused', 'You created the class, but left the running Pods with their old priority.')],
  docs: [priorityDocs('Pod priority')],
  hint: 'Set `priorityClassName` in the Pod template.',
  explanation: 'A Pod gets its priority when it is created, so only new Pods have it.',
});

export const priorityGoal = defineGoal<PrioritySpec>({
  id: 'priority',
  draw(draw, level) {
    const low = draw.int(2, 9) * 100;
    const high = draw.int(11, 90) * 10_000;
    const fixed = draw.int(2, 9) * 1000;
    const reference = level === 1 ? undefined : draw.pick(['highest', 'lowest']);
    const classes = [low, 95_000, high].map((each) => ({ name: draw.name(neutralNames), value: each }));
    const name = draw.pick(['business', 'expedited', 'interactive', 'regular']);
    return {
      ...drawTaskApp(draw, 2),
      name,
      classes,
      value: reference ? { highest: high - 1, lowest: low + 1 }[reference] : fixed,
      reference,
      neverPreempts: draw.chance(level === 1 ? 0.2 : 0.5),
      isDefault: draw.chance((level - 1) * 0.35),
    };
  },
  outline: ({ reference, neverPreempts, isDefault }) => ({
    title: 'Assign a new PriorityClass',
    skills: ['pod-placement'],
    minutes: (reference ? 5 : 4) + Number(isDefault),
    shape: [reference && 'relative', neverPreempts && 'never', isDefault && 'default'],
  }),
  build: (spec) =>
    composeTask([defineClass(spec), assignClass(spec)], {
      namespace: spec.namespace,
      verify: stepComment(
        'Verify the class and the priority of the Pods',
        'Compare the row of the new class with the task. Every Pod must have its value.',
      ),
      setup: [namespaceManifest(spec.namespace), ...spec.classes.map(priorityManifest), appManifest(spec)],
      constraints: [
        !spec.isDefault && `Do not make ${code(spec.name)} the global default.`,
        'Do not modify the existing PriorityClasses.',
      ],
      checks: [
        protectObjects(
          'The existing PriorityClasses are unchanged',
          'Other workloads rely on the order of the existing classes.',
          15,
          { resource: priorityResource, except: [spec.name], allowRecreate: true },
        ),
      ],
    }),
});
