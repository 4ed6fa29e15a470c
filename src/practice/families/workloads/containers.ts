// The goal that adds a sidecar or an init container to a Deployment.

import type { PodSpec } from '#kubernetes/apis/types.ts';
import { expectValue, objectCheck, type TaskCheck } from '../checks.ts';
import {
  appArguments,
  awaitNewPods,
  containerNamed,
  createKeptRolloutCheck,
  deploymentTarget,
  describeApp,
  drawTaskApp,
  execInApp,
  pausedScript,
  podFields,
  rolloutStep,
  showApp,
  type TaskApp,
} from '../deployment.ts';
import { kubernetesDocs } from '../docs.ts';
import { defineGoal, type TaskScript } from '../family.ts';
import { deploymentManifest, namespaceManifest } from '../manifests.ts';
import { adminKubectl, patchCommand, script, stepComment, taskScript, withOutput } from '../scripts.ts';
import { code, gradedBy, paragraph } from '../text.ts';
import { expectCommand } from './application.ts';

interface SidecarSpec extends TaskApp {
  role: 'sidecar' | 'container' | 'init';
  /** Whether the main container already has the volume. */
  hasVolume: boolean;
}

const helperName = 'helper';
const helperImage = 'busybox:1.36';

const roles = {
  sidecar: [
    'a native sidecar container',
    'A native sidecar is an entry of `initContainers` with `restartPolicy: Always`.',
  ],
  container: [
    'a second regular container',
    'The entries of `containers` run side by side for the lifetime of the Pod.',
  ],
  init: ['an init container', 'An entry of `initContainers` runs to completion before the other containers start.'],
} as const;

const directoryOf = ({ app, role }: SidecarSpec): string => (role === 'init' ? '/work' : `/var/log/${app}`);

function createEffectCheck(spec: SidecarSpec): TaskCheck {
  const { app, namespace, role } = spec;
  const directory = directoryOf(spec);
  const command =
    role === 'init'
      ? `exec deployment/${app} -c ${app} -- cat ${directory}/status`
      : `logs deployment/${app} -c ${helperName}`;
  const expect =
    role === 'init' ? `"prepared" in ${directory}/status` : `the lines of app.log in the log of ${helperName}`;
  return {
    id: 'effect',
    needs: ['*'],
    kind: 'host',
    title: role === 'init' ? 'The main container sees the file' : `${helperName} prints the application log`,
    why: 'A container can be defined correctly and still run the wrong command or use the wrong path.',
    weight: 25,
    host: 'controlplane',
    run: { result: `sleep 30; ${adminKubectl} -n ${namespace} ${command}` },
    conditions: [
      {
        that: `result.stdout.contains("${role === 'init' ? 'prepared' : 'request 3'}")`,
        expect,
        found: '(result.stderr + result.stdout).trim().split("\\n")[0]',
      },
    ],
  };
}

function listSidecarChecks(spec: SidecarSpec): TaskCheck[] {
  const { app, namespace, role } = spec;
  const target = deploymentTarget(app, namespace);
  const directory = directoryOf(spec);
  const pod = 'object.spec.template.spec';
  const helpers = `${role === 'container' ? `${pod}.containers` : 'initContainers(object)'}.filter(c, c.name == "${helperName}")`;
  const mountsVolume = (container: string): string =>
    `volumeMounts(${container}).exists(m, m.name == v.name && m.mountPath == "${directory}")`;
  const shared = {
    that:
      `${pod}.volumes.exists(v, has(v.emptyDir)${spec.hasVolume ? ' && v.name == "shared"' : ''} && ` +
      `${mountsVolume(containerNamed(app))} && allContainers(object).exists(c, c.name != "${app}" && ` +
      `${mountsVolume('c')}))`,
    expect: `${spec.hasVolume ? 'the existing' : 'one emptyDir'} volume at ${directory} in both containers`,
    found: 'describeMounts(object)',
  };
  return [
    objectCheck(
      target,
      'container',
      `${helperName} is ${roles[role][0]}`,
      roles[role][1],
      expectValue(
        `${helpers}.map(c, shortImage(c.image))`,
        [helperImage],
        `${roles[role][0]} with the image ${helperImage}`,
      ),
      {
        that: `${helpers}.exists(c, c.?restartPolicy.orValue("") == "Always") == ${role === 'sidecar'}`,
        expect: role === 'sidecar' ? 'a container that is restarted' : 'no restart policy of its own',
        found: `(${helpers}.map(c, "restartPolicy: " + c.?restartPolicy.orValue("not set")) + ["no such container"])[0]`,
        main: true,
      },
      expectCommand(`commandLine(${helpers}[0])`, helperCommand(spec)),
    ),
    objectCheck(
      target,
      'volume',
      'The containers share a volume',
      'Each container has its own file system, and shares only the volumes that both mount.',
      shared,
    ),
    createEffectCheck(spec),
    { ...createKeptRolloutCheck(spec), weight: 8 },
    {
      id: 'main-container',
      kind: 'unchanged',
      title: 'The main container has its original image and command',
      why: 'The purpose of an additional container is to extend an application without modifying it.',
      weight: 8,
      ...target,
      allowRecreate: true,
      condition: {
        that: `[${containerNamed(app)}].all(c, c.image == old.spec.template.spec.containers[0].image && c.command == old.spec.template.spec.containers[0].command && !has(c.args))`,
        expect: `the original image and command of container ${app}`,
      },
    },
  ];
}

const sharedVolumeOf = (spec: SidecarSpec) => ({
  volumeMounts: [{ name: 'shared', mountPath: directoryOf(spec) }],
  volumes: [{ name: 'shared', emptyDir: {} }],
});

const helperCommand = (spec: SidecarSpec): string =>
  spec.role === 'init' ? `echo prepared > ${directoryOf(spec)}/status` : `tail -n+1 -F ${directoryOf(spec)}/app.log`;

function initialPodOf(spec: SidecarSpec): PodSpec {
  const { app, role, hasVolume } = spec;
  const directory = directoryOf(spec);
  const { volumeMounts, volumes } = sharedVolumeOf(spec);
  const loop = `mkdir -p ${directory}; i=0; while true; do i=$((i+1)); echo "request $i" >> ${directory}/app.log; sleep 5; done`;
  const main = { name: app, image: helperImage, command: role === 'init' ? ['sleep', 'infinity'] : ['sh', '-c', loop] };
  return {
    terminationGracePeriodSeconds: 1,
    containers: [{ ...main, ...(hasVolume && { volumeMounts }) }],
    ...(hasVolume && { volumes }),
  };
}

function addHelper(spec: SidecarSpec, as: SidecarSpec['role'], isMounted = true): string {
  const { app, hasVolume } = spec;
  const { volumeMounts, volumes } = sharedVolumeOf(spec);
  const helper = {
    name: helperName,
    image: helperImage,
    ...(as === 'sidecar' && { restartPolicy: 'Always' }),
    command: ['sh', '-c', helperCommand(spec)],
    ...(isMounted && { volumeMounts }),
  };
  const containers = [...(hasVolume ? [] : [{ name: app, volumeMounts }]), ...(as === 'container' ? [helper] : [])];
  const fields = {
    ...(as !== 'container' && { initContainers: [helper] }),
    ...(containers.length > 0 && { containers }),
    ...(!hasVolume && { volumes }),
  };
  return patchCommand(appArguments(spec), podFields(fields));
}

const listSidecarMistakes = (spec: SidecarSpec): TaskScript[] => [
  pausedScript(spec, addHelper(spec, spec.role)),
  taskScript('no-mount', 'You did not mount the volume in the new container.', addHelper(spec, spec.role, false)),
  spec.role === 'sidecar'
    ? taskScript(
        'init-container',
        'The init container has no restart policy, so the Pod never finishes initializing.',
        addHelper(spec, 'init'),
      )
    : taskScript(
        'native-sidecar',
        'You added a sidecar container under `initContainers` instead of a regular container.',
        addHelper(spec, 'sidecar'),
      ),
];

const helperDocs = ({ role }: SidecarSpec) =>
  role === 'init'
    ? kubernetesDocs(
        'Configure Pod Initialization',
        'tasks/configure-pod-container/configure-pod-initialization',
        'pod initialization',
        'Create a Pod that has an Init Container',
      )
    : kubernetesDocs(
        'Sidecar Containers',
        'concepts/workloads/pods/sidecar-containers',
        'sidecar',
        'Example application',
      );

function solveSidecar(spec: SidecarSpec): string {
  const { app, namespace, role, hasVolume } = spec;
  return script(
    hasVolume && script(stepComment('Look up the name of the volume'), showApp(spec, `${directoryOf(spec)} from`)),
    stepComment(`Add the container${hasVolume ? '' : ' and the shared volume'}`, roles[role][1], helperDocs(spec)),
    addHelper(spec, role),
    stepComment(
      role === 'init' ? 'Verify that the main container sees the file' : 'Verify that the new container prints the log',
      'Compare the list that has the new container, its image and both mounts with the task.',
    ),
    awaitNewPods(spec),
    showApp(spec, 'Containers:|Image:| from \\S+ \\(r'),
    `kubectl get pods -n ${namespace}`,
    role === 'init'
      ? execInApp(spec, `cat ${directoryOf(spec)}/status`, app)
      : withOutput(`kubectl logs deploy/${app} -n ${namespace} -c ${helperName} --tail=2`, '^request'),
  );
}

export const sidecarGoal = defineGoal<SidecarSpec>({
  id: 'sidecar',
  levels: [1, 2],
  draw: (draw, level) => ({
    ...drawTaskApp(draw),
    role: draw.pick(['sidecar', 'container', 'init']),
    hasVolume: level === 1,
  }),
  outline: ({ role, hasVolume }) => ({
    title: role === 'init' ? 'Add an init container' : 'Add a logging sidecar',
    skills: ['pods', 'manifests'],
    minutes: hasVolume ? 5 : 7,
    shape: [role, !hasVolume && 'volume'],
  }),
  build(spec) {
    const { app, namespace, role, hasVolume } = spec;
    const directory = directoryOf(spec);
    const notes = paragraph(
      roles[role][1],
      'An `emptyDir` volume is shared by the containers that mount it, and is deleted with the Pod.',
    );
    return {
      profile: 'solo',
      namespace,
      docs: [helperDocs(spec)],
      setup: [namespaceManifest(namespace), deploymentManifest(app, namespace, initialPodOf(spec))],
      task: {
        context: [
          role === 'init'
            ? `The ${describeApp(spec)} needs the file ${code(`${directory}/status`)} before it starts.`
            : `The ${describeApp(spec)} writes its log to ${code(`${directory}/app.log`)}, where \`kubectl logs\` cannot read it.`,
        ],
        steps: [
          gradedBy(
            `Add ${roles[role][0]} named ${code(helperName)} to the Deployment. Use the image ${code(helperImage)} and the command ${code(`sh -c '${helperCommand(spec)}'`)}.`,
            'container',
          ),
          hasVolume
            ? `Mount the existing volume at ${code(directory)} in the new container.`
            : `Mount one \`emptyDir\` volume at ${code(directory)} in both containers.`,
          rolloutStep,
        ],
        passage: 'sidecars#overview',
        constraints: ['Do not change the image or the command of the existing container.'],
      },
      hints: [
        `Use ${code(`kubectl edit ${appArguments(spec)}`)}. Each container needs its own \`volumeMounts\`.`,
        notes,
      ],
      checks: listSidecarChecks(spec),
      solution: solveSidecar(spec),
      wrong: listSidecarMistakes(spec),
      breaks: { 'no-mount': ['volume'] },
      explanation: [
        'Each container has its own file system. Containers share files only through a volume that both mount, and an `emptyDir` lasts as long as the Pod.',
      ],
    };
  },
});
