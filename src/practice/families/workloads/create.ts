// The goals that create a Pod or a controller from a list of requirements.

import type { CheckCondition } from '../../labs/checks/condition.ts';
import type { DocsLink } from '../../labs/lab.ts';
import type { PassageId } from '../../labs/pages/references.ts';
import { asSlight, constraintCheck, expectValue, type NamedTarget, protectObjects, type TaskCheck } from '../checks.ts';
import { drawTaskApp, type TaskApp } from '../deployment.ts';
import { kubernetesDocs } from '../docs.ts';
import type { TaskDraw } from '../draw.ts';
import { defineGoal, type TaskContent, type TaskGoal, type TaskLevel, type TaskScript } from '../family.ts';
import { type Fields, fieldsAt, namespaceManifest, serviceManifest } from '../manifests.ts';
import { combineRequirements, type Requirement, requireFields, requireSetting, type Setting } from '../requirements.ts';
import { applyFields, proofScript, taskScript } from '../scripts.ts';
import type { SkillId } from '../skills.ts';
import { composeTask } from '../subtasks.ts';
import { code, gradedBy } from '../text.ts';
import { expectCommand } from './application.ts';
import {
  drawCronSettings,
  drawJobSettings,
  drawParallelSettings,
  drawRolloutSettings,
  onDeleteSetting,
  parallelPodsSetting,
} from './controls.ts';
import { type CreationSpec, type CreationValues, type Extra, verifyWorkload, writeWorkload } from './createSolution.ts';
import { createRunningCheck, type WorkloadKind as Kind } from './running.ts';

const createIdleBusybox = (name: string) => ({ name, image: 'busybox:1.36', command: ['sleep', 'infinity'] });

interface KindFacts {
  group: string;
  /** The path of the PodSpec. */
  pod: string;
  skill: SkillId;
  docs: DocsLink;
}

const factsOf = (group: string, skill: SkillId, title: string, page: string, section: string): KindFacts => ({
  group,
  pod: 'spec.template.spec',
  skill,
  docs: kubernetesDocs(title, `concepts/workloads/${page}`, title.toLowerCase(), section),
});

const kinds: Readonly<Record<Kind, KindFacts>> = {
  Pod: { ...factsOf('', 'pods', 'Pods', 'pods', 'Using Pods'), pod: 'spec' },
  Deployment: factsOf('apps', 'deployments', 'Deployments', 'controllers/deployment', 'Creating a Deployment'),
  DaemonSet: factsOf('apps', 'daemonsets-statefulsets', 'DaemonSet', 'controllers/daemonset', 'Create a DaemonSet'),
  StatefulSet: factsOf('apps', 'daemonsets-statefulsets', 'StatefulSets', 'controllers/statefulset', 'Components'),
  Job: factsOf('batch', 'jobs', 'Jobs', 'controllers/job', 'Running an example Job'),
  CronJob: {
    ...factsOf('batch', 'jobs', 'CronJob', 'controllers/cron-jobs', 'Example'),
    pod: 'spec.jobTemplate.spec.template.spec',
  },
};

const isBatch = (kind: Kind): boolean => kinds[kind].group === 'batch';

const targetOf = ({ kind, app, namespace }: CreationSpec): NamedTarget => ({
  resource: [`${kind.toLowerCase()}s`, kinds[kind].group].filter(Boolean).join('.'),
  namespace,
  name: app,
});

const passagesOfKinds: Record<Kind, PassageId> = {
  Pod: 'pod-spec#overview',
  Deployment: 'deployments#overview',
  DaemonSet: 'daemonsets#overview',
  StatefulSet: 'statefulsets#overview',
  Job: 'jobs#overview',
  CronJob: 'jobs#overview',
};

function drawSettings(draw: TaskDraw, kind: Kind, level: TaskLevel): Setting[] {
  if (kind === 'Job')
    return [
      ...(level > 1 ? drawParallelSettings(draw) : []),
      ...draw.sample(drawJobSettings(draw, 'spec'), level === 2 ? draw.int(1, 2) : Math.min(level, 2)),
    ];
  if (kind === 'CronJob')
    return [
      ...draw.sample(drawCronSettings(draw), level === 3 ? 2 : 1),
      ...draw.sample(drawJobSettings(draw, 'spec.jobTemplate.spec'), level - 1),
    ];
  const [minReady, history, ...rest] = drawRolloutSettings(draw);
  const own = { Pod: [], Deployment: [minReady, history, ...rest], DaemonSet: [minReady, onDeleteSetting] };
  const updates = [history, onDeleteSetting].map(
    (setting): Setting | undefined => setting && { ...setting, passage: 'statefulsets#updates-and-retention' },
  );
  const pool = kind === 'StatefulSet' ? [...updates, parallelPodsSetting] : own[kind];
  return draw.sample(
    pool.flatMap((setting) => setting ?? []),
    level - 1,
  );
}

function drawExtras(draw: TaskDraw, kind: Kind, level: TaskLevel): Extra[] {
  if (isBatch(kind)) return [];
  if (kind === 'Pod') return draw.sample(['variable', 'downward-api', 'port', 'second-container'], level + 1);
  const extras = draw.sample<Extra>(['variable', 'downward-api', 'port'], level === 3 ? 2 : 1);
  return kind === 'DaemonSet' && draw.chance(0.7) ? [...extras.slice(1), 'control-plane'] : extras;
}

const drawValues = (draw: TaskDraw): CreationValues => ({
  variable: draw.pick(['WORKERS', 'THREADS', 'POOL_SIZE', 'MAX_CLIENTS', 'RETRIES', 'BATCH_SIZE']),
  value: draw.int(2, 32),
  nodeVariable: draw.pick(['NODE_NAME', 'MY_NODE', 'HOST_NODE', 'POD_NODE', 'K8S_NODE', 'CURRENT_NODE']),
  portName: draw.pick(['http', 'web', 'www', 'site', 'main', 'public']),
  secondContainer: draw.pick(['tools', 'helper', 'toolbox', 'shell', 'agent', 'utils']),
  seconds: draw.int(2, 9),
});

function requireAllNodes(spec: CreationSpec): Requirement {
  const { pod } = kinds[spec.kind];
  const key = 'node-role.kubernetes.io/control-plane';
  return requireFields(targetOf(spec), {
    id: 'control-plane',
    step: 'Run a Pod on every node, including the control plane node.',
    passage: 'daemonsets#select-the-nodes',
    title: 'The DaemonSet covers all nodes',
    why: `A DaemonSet needs a toleration for the taint ${code(key)} to run on that node.`,
    conditions: [
      { that: 'size(tolerations(object)) > 0', expect: 'a toleration', found: '"none"' },
      expectValue('object.status.desiredNumberScheduled', 3, 'Pods for 3 nodes'),
    ],
    fields: fieldsAt(pod, { tolerations: [{ key, operator: 'Exists', effect: 'NoSchedule' }] }),
    mistake: { comment: 'The toleration is missing, so the control plane node gets no Pod.', fields: {} },
  });
}

function requireExtra(spec: CreationSpec, extra: Extra): Requirement {
  const { app, kind, variable, value, nodeVariable, portName, secondContainer } = spec;
  const { pod } = kinds[kind];
  const named = (container: string): string => `object.${pod}.containers.filter(c, c.name == "${container}")[0]`;

  // A wrong name of the container is a mistake in the first item only.
  const main = `mainContainer(object, "${app}")`;
  const inMain = (fields: Fields): Fields => fieldsAt(pod, { containers: [{ name: app, ...fields }] });

  // The last entry of a name takes effect.
  const entryOf = (key: string): string => `${main}.env.filter(e, e.name == "${key}").reverse()[0]`;
  const ports = `${main}.ports.map(p, p.?name.orValue("") + " " + string(p.containerPort) + "/" + p.protocol)`;
  const describe = (step: string, title: string, why: string, fields: Fields, ...conditions: CheckCondition[]) =>
    requireFields(targetOf(spec), {
      id: extra,
      step,
      passage: extra === 'second-container' ? 'sidecars#overview' : 'pod-spec#overview',
      title,
      why,
      conditions,
      fields,
    });
  switch (extra) {
    case 'variable':
      return describe(
        `Set the environment variable ${code(variable)} to the literal value ${code(value)} in the container ${code(app)}.`,
        `${variable} is set`,
        'The values in `env` are strings, so a number needs quotes. If a name is repeated, its last value applies.',
        inMain({ env: [{ name: variable, value: String(value) }] }),
        expectValue(`${entryOf(variable)}.value`, String(value), `${variable}=${value}`),
      );
    case 'downward-api':
      return describe(
        `Set the environment variable ${code(nodeVariable)} of the container ${code(app)} to the name of the Pod's node, using the downward API.`,
        `${nodeVariable} has the name of the node`,
        '`valueFrom.fieldRef` reads a field of the Pod, such as `spec.nodeName`, when the container starts.',
        inMain({ env: [{ name: nodeVariable, valueFrom: { fieldRef: { fieldPath: 'spec.nodeName' } } }] }),
        expectValue(
          `${entryOf(nodeVariable)}.valueFrom.fieldRef.fieldPath`,
          'spec.nodeName',
          'a reference to the node name',
        ),
      );
    case 'port':
      return describe(
        `Declare TCP port \`80\` with the name ${code(portName)} in the container ${code(app)}.`,
        'The container declares its port',
        'Services and probes can refer to an entry of `ports` by its `name`.',
        inMain({ ports: [{ name: portName, containerPort: 80 }] }),
        { that: `"${portName} 80/TCP" in ${ports}`, expect: `${portName} 80/TCP`, found: ports },
      );
    case 'second-container':
      return describe(
        `Add a second container named ${code(secondContainer)} that uses the image \`busybox:1.36\` and runs \`sleep infinity\`.`,
        `The Pod has the container ${secondContainer}`,
        'A busybox container runs only as long as its `command` does.',
        fieldsAt(pod, { containers: [createIdleBusybox(secondContainer)] }),
        expectValue(`shortImage(${named(secondContainer)}.image)`, 'busybox:1.36', 'the image busybox:1.36'),
        expectCommand(`commandLine(${named(secondContainer)})`, 'sleep infinity'),
      );
    case 'control-plane':
      return requireAllNodes(spec);
  }
}

function requireBasics(spec: CreationSpec): Requirement {
  const { kind, app, namespace, image, replicas, seconds } = spec;
  const { pod, group } = kinds[kind];
  const main = `object.${pod}.containers.filter(c, c.name == "${app}")`;

  const hasReplicas = kind === 'Deployment' || kind === 'StatefulSet';
  const labels = { app };
  const container = { name: app, image, ...(isBatch(kind) && { command: ['sleep', String(seconds)] }) };
  const conditions = [
    expectValue(`${main}.map(c, shortImage(c.image))`, [image], `a container ${app} with the image ${image}`),

    ...(hasReplicas ? [expectValue('object.spec.replicas', replicas, `${replicas} replicas`)] : []),
    isBatch(kind)
      ? expectCommand(`commandLine(${main}[0])`, `sleep ${seconds}`)
      : expectValue(`object.${pod.replace(/spec$/, 'metadata')}.labels.app`, app, `the Pod label app=${app}`),
  ];
  return requireFields(targetOf(spec), {
    id: 'basics',
    step: isBatch(kind)
      ? `Run \`sleep ${seconds}\` in a container named ${code(app)} with the image ${code(image)}.`
      : `Run ${hasReplicas ? `${replicas} replicas of ` : ''}a container named ${code(app)} with the image ${code(image)}. Label the Pod${kind === 'Pod' ? '' : 's'} ${code(`app=${app}`)}.`,
    title: `${kind} ${app} has the required Pod settings`,
    why: isBatch(kind)
      ? 'A Job runs the image and the command of its Pod template, which needs the `restartPolicy` Never or OnFailure.'
      : kind === 'Pod'
        ? 'Services select a Pod by its labels, and commands select a container by its name.'
        : `The Pod template defines the containers, and the \`selector\` of a ${kind} must match its labels.`,
    ...(kind === 'Pod' && {
      hint: 'Most fields of a Pod are immutable, so complete the manifest before you create it.',
    }),
    conditions,
    fields: {
      apiVersion: group ? `${group}/v1` : 'v1',
      kind,
      metadata: { name: app, namespace, ...(kind === 'Pod' && { labels }) },
      ...fieldsAt(pod, { containers: [container], ...(isBatch(kind) && { restartPolicy: 'Never' }) }),
      ...(group === 'apps' && {
        spec: {
          ...(hasReplicas && { replicas }),
          selector: { matchLabels: labels },
          template: { metadata: { labels }, spec: { containers: [container] } },
        },
      }),
    },
  });
}

function requireSchedule(spec: CreationSpec): Requirement {
  const { hour, minute } = spec.time;
  const everyDay = ['1-31', '1-12|jan-dec', '0-6|sun-sat|0,1,2,3,4,5,6'].map((all) => ` +([*?]|${all})(/1)?`).join('');
  const time = `${String(hour).padStart(2, '0')}:${minute}`;
  return requireFields(targetOf(spec), {
    id: 'schedule',
    step: `Start a Job every day at ${time}.`,
    title: `A Job starts every day at ${time}`,
    why: 'A `schedule` lists the minute, hour, day of the month, month and day of the week. A suspended CronJob starts no Jobs.',
    conditions: [
      {
        that: `object.spec.schedule.trim().lowerAscii().matches("^${minute} +0?${hour}${everyDay}$") && !object.spec.suspend`,
        expect: `an active schedule for ${time} every day`,
        found: 'object.spec.schedule + (object.spec.suspend ? " (suspended)" : "")',
      },
      {
        that: 'object.spec.?startingDeadlineSeconds.orValue(10) >= 10',
        expect: 'no starting deadline below 10 seconds, which can skip runs',
      },
    ],
    fields: fieldsAt('spec.schedule', `${minute} ${hour} * * *`),
    mistake: {
      comment: 'You swapped the hour and the minute in the schedule, which starts with the minute.',
      fields: fieldsAt('spec.schedule', `${hour} ${minute} * * *`),
    },
  });
}

const serviceNameSetting = ({ app }: TaskApp): Setting => ({
  path: 'spec.serviceName',
  value: `${app}-peers`,
  step: `Give the Pods stable DNS names through the existing headless Service ${code(`${app}-peers`)}.`,
  title: 'The Pods have stable DNS names',
  why: '`serviceName` names the headless Service under which each Pod gets a DNS record.',
  wrong: [app, 'You used the name of the StatefulSet as the name of its Service.'],
});

const protectService = ({ app, namespace }: TaskApp): TaskCheck =>
  protectObjects('The Service is unchanged', 'The DNS names of the Pods depend on this headless Service.', 8, {
    resource: 'services',
    namespace,
    name: `${app}-peers`,
    allowRecreate: true,
  });

function forbidAdditions(spec: CreationSpec): TaskCheck {
  const count = spec.extras.includes('second-container') ? 2 : 1;
  const names = 'allContainers(object).map(c, c.name)';
  const ports = 'allContainers(object).map(c, containerPorts(c).map(p, p.containerPort)).flatten()';

  return asSlight(
    constraintCheck(
      targetOf(spec),
      'no-additions',
      'Nothing else is added to the Pod',
      'Whatever is left over from an example runs in every Pod.',
      { that: `size(${names}) <= ${count}`, expect: count === 1 ? 'one container' : 'two containers', found: names },
      spec.extras.includes('port') && { that: `size(${ports}) <= 1`, expect: 'one port', found: ports },
    ),
  );
}

const taintCheck: TaskCheck = {
  id: 'taints',
  kind: 'unchanged',
  title: 'The taints of the nodes are unchanged',
  why: 'Taints affect every workload, whereas a toleration affects only the Pods that have it.',
  weight: 8,
  objects: [{ resource: 'nodes', fields: ['spec.taints'] }],
};

const listMistakes = (
  { kind, image, extras, variable, value }: CreationSpec,
  solution: string,
  fields: Fields,
): TaskContent['wrong'] => [
  extras.includes('variable') &&
    taskScript(
      'repeated-variable',
      `You set ${code(variable)} twice, and the last value applies.`,
      solution.replace(
        new RegExp(`^( *)- name: ${variable}\n.*\n`, 'm'),
        `$&$1- name: ${variable}\n$1  value: "${value + 1}"\n`,
      ),
    ),
  taskScript(
    'no-tag',
    'The image has no tag, which selects `latest`.',
    solution.replace(image, image.replace(/:.*/, '')),
  ),
  taskScript(
    'default-namespace',
    `You created the ${kind} in the \`default\` namespace.`,
    applyFields(fields, { metadata: { namespace: 'default' } }),
  ),
  proofScript(
    'init-container',
    'no-additions',
    applyFields(
      fields,
      fieldsAt(kinds[kind].pod, { initContainers: [{ name: 'extra', image: 'busybox:1.36', command: ['true'] }] }),
    ),
  ),
];

/** The exported Pod already has its token volume, which the new container does not mount yet. */
function addContainerLater(
  { app, namespace, secondContainer }: CreationSpec,
  requirements: readonly Requirement[],
): TaskScript {
  const others = requirements.filter(({ id }) => id !== 'second-container');
  return taskScript(
    'recreated',
    'Create the Pod, add the second container to its export, and recreate it.',
    combineRequirements(passagesOfKinds.Pod, others, applyFields).run,
    `kubectl get pod ${app} -n ${namespace} -o json | jq '.spec.containers += [${JSON.stringify(createIdleBusybox(secondContainer))}]' > live.json`,
    'kubectl replace --force -f live.json',
  );
}

const explanations: Record<Kind, string> = {
  Pod: 'No controller replaces a standalone Pod. To change an immutable field, recreate it with `kubectl replace --force`.',
  Deployment: 'A Deployment creates its Pods through a ReplicaSet, and replaces them when its Pod template changes.',
  DaemonSet: 'A DaemonSet has no replica count: it runs one Pod on each eligible node.',
  StatefulSet: 'A StatefulSet numbers its Pods, and a replacement Pod gets the same name.',
  Job: 'A Job retries until enough Pods have succeeded, or until it reaches its retry limit or deadline.',
  CronJob: 'A CronJob copies its Job template for each run, so a change affects only later Jobs.',
};

export const createGoal = (kind: Kind): TaskGoal =>
  defineGoal<CreationSpec>({
    id: `create-${kind.toLowerCase()}`,
    levels: kind === 'Pod' || kind === 'Deployment' ? [1, 2] : [1, 2, 3],
    draw: (draw, level) => ({
      ...drawTaskApp(draw),
      kind,
      image: isBatch(kind) ? 'busybox:1.36' : draw.pick(['nginx:1.28', 'nginx:1.29', 'httpd:2.4']),
      replicas: draw.int(2, 3),
      time: { hour: draw.int(1, 9), minute: draw.pick([10, 15, 20]) },
      extras: drawExtras(draw, kind, level),
      settings: drawSettings(draw, kind, level),
      ...drawValues(draw.fork('values')),
    }),
    outline: ({ extras, settings }) => ({
      title: `Create a ${kind}`,
      skills: [kinds[kind].skill, 'manifests'],
      minutes: 3 + extras.length + settings.length,
      shape: [...extras, ...settings.map(({ path }) => path)],
    }),
    build(spec) {
      const { app, namespace, extras } = spec;
      const settings = [...(kind === 'StatefulSet' ? [serviceNameSetting(spec)] : []), ...spec.settings];
      const added = [
        ...extras.map((extra) => requireExtra(spec, extra)),
        ...settings.map((setting) => requireSetting(targetOf(spec), setting)),
      ];
      const basics = requireBasics(spec);
      const task = combineRequirements(
        passagesOfKinds[spec.kind],
        [basics, kind === 'CronJob' && requireSchedule(spec), ...added],
        applyFields,
      );
      const run = writeWorkload(spec, added, kinds[kind], task.run);
      const generator = kind === 'Pod' ? 'run' : `create ${isBatch(kind) ? kind.toLowerCase() : 'deployment'}`;
      const peers = { clusterIP: 'None', selector: { app }, ports: [{ port: 80 }] };
      const also = [
        kind === 'Pod' && extras.includes('second-container') && addContainerLater(spec, [basics, ...added]),
      ];
      return composeTask([{ ...task, run, also, explanation: explanations[kind] }], {
        profile: kind === 'DaemonSet' ? 'standard' : 'solo',
        namespace,
        verify: verifyWorkload(spec, settings),
        docs: [kinds[kind].docs],
        setup: [
          namespaceManifest(namespace),
          kind === 'StatefulSet' && serviceManifest(`${app}-peers`, namespace, peers),
        ],
        lead: `Create a ${kind} named ${code(app)} in namespace ${code(namespace)}:`,
        hints: [
          gradedBy(
            `Start from the output of ${code(`kubectl ${generator}`)} with \`--dry-run=client -o yaml\`. ${code(`kubectl explain ${kind.toLowerCase()}.spec`)} lists the fields.`,
            'basics',
          ),
        ],
        constraints: [
          `Do not add other containers${extras.includes('port') ? ' or ports' : ''}.`,
          extras.includes('control-plane') && 'Do not change the taints of any node.',
          kind === 'StatefulSet' && 'Do not modify the Service.',
        ],
        checks: [
          createRunningCheck(kind, targetOf(spec), spec.replicas),
          forbidAdditions(spec),
          extras.includes('control-plane') && taintCheck,
          kind === 'StatefulSet' && protectService(spec),
        ],
        mistakes: listMistakes(spec, task.run, task.fields),
        breaks: { 'repeated-variable': ['variable'], 'default-namespace': ['all'] },
      });
    },
  });
