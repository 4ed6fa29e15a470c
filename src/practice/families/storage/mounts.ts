// The goal that adds volumes of several types to a Deployment with two containers.

import type { PersistentVolumeClaimSpec, Volume as PodVolume, VolumeMount } from '#kubernetes/apis/types.ts';
import type { DocsLink } from '../../labs/lab.ts';
import type { PassageId } from '../../labs/pages/references.ts';
import { asSlight, limitChanges, type TaskCheck } from '../checks.ts';
import {
  appImage,
  appManifest,
  awaitNewPods,
  createKeptRolloutCheck,
  deploymentTarget,
  describeApp,
  execInApp,
  patchApp,
  pausedScript,
  showApp,
} from '../deployment.ts';
import { kubernetesDocs, seeExplain } from '../docs.ts';
import { defineGoal, type TaskContent } from '../family.ts';
import { idleContainer, namespaceManifest } from '../manifests.ts';
import { script, spareScript, stepComment, taskScript, withOutput } from '../scripts.ts';
import { code, gradedBy, paragraph, taughtIn } from '../text.ts';
import { claimManifest, defaultClass, drawStorageApp, expectMount, type StorageApp, usesClaim } from './volumes.ts';

type MountType = 'scratch' | 'memory' | 'host' | 'sub-path' | 'ephemeral';

interface MountSpec extends StorageApp {
  types: MountType[];
  /** In MiB. */
  limit: number;
  /** Whether the second container reads the first volume. */
  isShared: boolean;
}

interface MountPlan {
  /** Set if the overview of volumes lacks this type. */
  passage?: PassageId;
  source: Omit<PodVolume, 'name'>;
  mount: Omit<VolumeMount, 'name'>;
  /** Completes "Mount". */
  text: string;
  /** A CEL condition on the volume `v` and the mount `m`. */
  that: string;
  note: string;
  /** The heading in the documentation. */
  section: string;
}

const reader = 'reader';
const readerPath = '/input';

function planMount({ app, claim, limit }: MountSpec, type: MountType): MountPlan {
  const size = `${limit}Mi`;
  const isLimited = `has(m.volume.emptyDir) && quantity(m.volume.emptyDir.?sizeLimit.orValue("0")) == quantity("${size}")`;
  const request: PersistentVolumeClaimSpec = {
    accessModes: ['ReadWriteOnce'],
    storageClassName: defaultClass,
    resources: { requests: { storage: size } },
  };
  const template = 'm.volume.ephemeral.volumeClaimTemplate.spec';
  const plans: Record<MountType, MountPlan> = {
    scratch: {
      source: { emptyDir: { sizeLimit: size } },
      mount: { mountPath: '/scratch' },
      text: `an \`emptyDir\` volume on the node's disk, limited to ${code(size)}`,
      that: `${isLimited} && m.volume.emptyDir.?medium.orValue("") == ""`,
      note: 'An `emptyDir` lasts as long as its Pod, and `sizeLimit` limits it.',
      section: 'emptyDir',
    },
    memory: {
      source: { emptyDir: { medium: 'Memory', sizeLimit: size } },
      mount: { mountPath: '/cache' },
      text: `a temporary volume that is backed by RAM and limited to ${code(size)}`,
      that: `${isLimited} && m.volume.emptyDir.?medium.orValue("") == "Memory"`,
      note: 'An `emptyDir` with `medium: Memory` is a tmpfs, and `sizeLimit` limits it.',
      section: 'emptyDir',
    },
    host: {
      source: { hostPath: { path: `/srv/${app}`, type: 'DirectoryOrCreate' } },
      mount: { mountPath: '/host-files' },
      text: `the node's directory ${code(`/srv/${app}`)}, with the type that creates it if it is missing`,
      that: `m.volume.?hostPath.?path.orValue("") in ["/srv/${app}", "/srv/${app}/"] && m.volume.hostPath.?type.orValue("") == "DirectoryOrCreate"`,
      note: 'A `hostPath` with `type: DirectoryOrCreate` creates the directory on the node.',
      section: 'hostPath',
    },
    'sub-path': {
      passage: 'volumes#mount-one-file-or-subdirectory',
      source: { persistentVolumeClaim: { claimName: claim.name } },
      mount: { mountPath: '/uploads', subPath: 'incoming' },
      text: `only the directory \`incoming\` of the PersistentVolumeClaim ${code(claim.name)}`,
      that: usesClaim(claim.name),
      note: '`subPath` belongs to the mount, and is relative to the root of the volume.',
      section: 'Using subPath',
    },
    ephemeral: {
      passage: 'volumes#use-a-pvc-or-create-one-for-each-pod',
      source: { ephemeral: { volumeClaimTemplate: { spec: request } } },
      mount: { mountPath: '/work' },
      text: `a ${code(size)} \`ReadWriteOnce\` volume of the StorageClass ${code(defaultClass)} that is created and deleted with each Pod`,
      that:
        `has(m.volume.ephemeral) && ${template}.?storageClassName.orValue("${defaultClass}") == "${defaultClass}" && ` +
        `${template}.accessModes == ["ReadWriteOnce"] && ` +
        `quantity(${template}.resources.requests.storage) == quantity("${size}")`,
      note: 'A generic `ephemeral` volume has a `volumeClaimTemplate`, from which each Pod gets its own PVC.',
      section: 'Generic ephemeral volumes',
    },
  };
  return plans[type];
}

/** `change` turns each plan into a mistake. */
function addVolumes(spec: MountSpec, change = (plan: MountPlan): MountPlan => plan, readOnly = true): string {
  const plans = spec.types.map((name) => ({ name, ...change(planMount(spec, name)) }));
  const shared = plans.slice(0, 1).map(({ name, mount }) => ({ name, ...mount, mountPath: readerPath, readOnly }));
  const containers = [
    { name: spec.app, volumeMounts: plans.map(({ name, mount }) => ({ name, ...mount })) },
    ...(spec.isShared ? [{ name: reader, volumeMounts: shared }] : []),
  ];
  return patchApp(spec, { containers, volumes: plans.map(({ name, source }) => ({ name, ...source })) });
}

/** Two volumes with the same host path or PVC have the same files. */
const identifySource = (volume: string): string =>
  `${volume}.?hostPath.?path.orValue(${volume}.claimName == "" ? "volume " + ${volume}.name : "pvc " + ${volume}.claimName)`;

function createMountChecks(spec: MountSpec): TaskCheck[] {
  const { app, namespace, types, isShared } = spec;
  const plans = types.map((type) => planMount(spec, type));
  const target = deploymentTarget(app, namespace);
  const otherMounts = asSlight(
    limitChanges(
      target,
      'other-mounts',
      'There are no other mounts',
      'A mount hides the files that the image has at its path.',
      {
        that: `size(allContainers(object).map(c, volumeMounts(c)).flatten()) <= ${plans.length + Number(isShared)}`,
        expect: 'only the required mounts',
      },
    ),
  );
  const checks = plans.map(
    ({ mount: { mountPath, subPath = '' }, that }, i): TaskCheck => ({
      kind: 'object',
      ...target,
      id: `mount-${i + 1}`,
      title: `The required volume is mounted at ${mountPath}`,
      why: 'The volume decides where the data is stored and how long it lasts, and the mount decides what a container sees.',
      weight: 40,
      conditions: [
        expectMount(
          app,
          mountPath,
          `${that} && m.subPath == "${subPath}" && !m.readOnly`,
          `${subPath && `the directory ${subPath} of `}the volume that the task describes, writable,`,
        ),
      ],
    }),
  );
  const sharing = plans.slice(0, isShared ? 1 : 0).map(({ mount: { mountPath } }): TaskCheck => {
    const isOwn = `own.container == "${app}" && own.mountPath == "${mountPath}" && own.subPath == m.subPath`;
    const isSame = `mounts(object).exists(own, ${isOwn} && ${identifySource('own.volume')} == ${identifySource('m.volume')})`;
    return {
      id: 'rollout',
      kind: 'object',
      ...target,
      needs: ['mount-1'],
      waitsWhile: `!mounts(object).exists(m, m.container == "${reader}" && (m.mountPath != "${readerPath}" || !m.readOnly))`,
      title: `${reader} can read the same files, but not change them`,
      why: 'Containers share files only through mounts of the same volume, and each mount has its own permissions.',
      weight: 25,
      conditions: [expectMount(reader, readerPath, `${isSame} && m.readOnly`, 'the same files, read-only,')],
    };
  });

  // A patch can reorder the containers, so they are compared by name.
  const describe = (name: string): string =>
    `[${name}.name, shortImage(${name}.image), ${name}.?command.orValue([]), ${name}.?args.orValue([])]`;
  const commands: TaskCheck = {
    id: 'unchanged',
    kind: 'unchanged',
    title: 'The images and commands are unchanged',
    why: 'Adding a volume must not change what the containers run.',
    weight: 15,
    ...deploymentTarget(app, namespace),
    allowRecreate: true,
    condition: {
      that: `old.spec.template.spec.containers.all(a, object.spec.template.spec.containers.exists(b, ${describe('a')} == ${describe('b')}))`,
      expect: 'the original image, command and arguments in each container',
    },
  };
  return [...checks, ...sharing, createKeptRolloutCheck(spec), otherMounts, commands];
}

const listMountScripts = (spec: MountSpec): Pick<TaskContent, 'also' | 'wrong' | 'breaks'> => ({
  also: [
    spec.types.includes('sub-path') &&
      taskScript(
        'sub-path-expression',
        'Selects the directory with `subPathExpr` in one mount.',
        addVolumes(spec).replace('subPath: incoming', 'subPathExpr: ./incoming'),
      ),
  ],
  wrong: [
    taskScript(
      'plain-volume',
      'You used an `emptyDir` without any settings.',
      addVolumes(spec, (plan) => ({ ...plan, source: { emptyDir: {} } })),
    ),
    taskScript(
      'other-path',
      'You mounted the volume below the required path.',
      addVolumes(spec, (plan) => ({ ...plan, mount: { mountPath: `${plan.mount.mountPath}/data` } })),
    ),
    spec.isShared &&
      taskScript(
        'writable',
        'The mount of the second container is not `readOnly`.',
        addVolumes(spec, undefined, false),
      ),
    taskScript(
      'arguments',
      'You also set `args`, which replaces the command of the image.',
      addVolumes(spec),
      patchApp(spec, { containers: [{ name: spec.app, args: ['sleep', 'infinity'] }] }),
    ),
    spareScript('rolled-out', pausedScript(spec, addVolumes(spec)).run),
  ],
  breaks: { '*': ['mount-*'], writable: ['rollout'], arguments: ['constraints'] },
});

const solveMounts = (spec: MountSpec, plans: readonly MountPlan[], docs: readonly DocsLink[], notes: string): string =>
  script(
    stepComment(
      `Add the ${plans.length > 1 ? 'volumes and their mounts' : `volume and its mount${spec.isShared ? 's' : ''}`}`,
      paragraph(notes, seeExplain('pod.spec.containers.volumeMounts')),
      ...docs,
    ),
    addVolumes(spec),
    stepComment(
      spec.isShared
        ? 'Verify that the second container can read the files, but not write'
        : 'Verify that the new Pod can write to the volume',
      'Compare each mount and the settings of its volume with the task.',
    ),
    awaitNewPods(spec),
    ...plans
      .slice(0, 1)
      .map(({ mount: { mountPath } }) =>
        script(
          showApp(
            spec,
            ...plans.map(({ mount }) => `${mount.mountPath} from`),
            spec.isShared && `${readerPath} from`,
            '^  Volumes:|^ +(?:Type|Medium|SizeLimit|Path|HostPathType|ClaimName):',
          ),
          execInApp(spec, `touch ${mountPath}/test`, spec.isShared ? spec.app : undefined),
          spec.isShared ? execInApp(spec, `ls ${readerPath}`, reader) : execInApp(spec, `ls ${mountPath}`),
          spec.isShared &&
            withOutput(`${execInApp(spec, `touch ${readerPath}/other`, reader)} 2>&1 || true`, 'Read-only'),
          execInApp(spec, `rm ${mountPath}/test`, spec.isShared ? spec.app : undefined),
        ),
      ),
  );

export const mountGoal = defineGoal<MountSpec>({
  id: 'mount',
  draw(draw, level) {
    const first = draw.pick(
      level === 1 ? ['scratch', 'memory', 'host'] : ['scratch', 'memory', 'host', 'sub-path', 'sub-path'],
    );
    const types: MountType[] =
      level === 3 ? [first, first === 'sub-path' ? 'memory' : draw.pick(['sub-path', 'ephemeral'])] : [first];
    return { ...drawStorageApp(draw, defaultClass), types, limit: draw.pick([64, 128, 256]), isShared: level > 1 };
  },
  outline: ({ types, isShared }) => ({
    title: `Add ${types.length > 1 ? 'volumes' : 'a volume'} to a Deployment`,
    skills: ['volumes'],
    minutes: 1 + types.length * 3 + (isShared ? 2 : 0),
    shape: [...types, isShared && 'shared'],
  }),
  build(spec) {
    const { app, namespace, claim, types, isShared } = spec;
    const plans = types.map((type) => planMount(spec, type));
    const notes = paragraph(
      ...plans.map(({ note }) => note),
      isShared && 'Both containers mount the same volume, and `readOnly: true` on a mount affects only that container.',
    );
    const containers = [
      { name: app, image: appImage },
      { ...idleContainer(reader), command: ['sh', '-c', 'trap exit TERM; sleep infinity & wait'] },
    ];
    const docs = plans.map(({ section }, i) =>
      types[i] === 'ephemeral'
        ? kubernetesDocs('Ephemeral Volumes', 'concepts/storage/ephemeral-volumes', 'ephemeral volumes', section)
        : types[i] === 'sub-path'
          ? kubernetesDocs('Volumes', 'concepts/storage/volumes', 'volumes', section)
          : kubernetesDocs('Volume Types', 'reference/storage/volume-types', 'volume types', section),
    );
    return {
      namespace,
      docs,
      setup: [
        namespaceManifest(namespace),
        types.includes('sub-path') && claimManifest(claim),
        appManifest(spec, isShared ? { containers } : {}),
      ],
      task: {
        lead: `Update the ${describeApp(spec)}:`,
        steps: [
          ...plans.map(({ text, mount, passage = 'volumes#overview' }, i) =>
            taughtIn(
              passage,
              gradedBy(`At ${code(mount.mountPath)} in the container ${code(app)}, mount ${text}.`, `mount-${i + 1}`),
            ),
          ),
          isShared &&
            gradedBy(
              `Make the files in ${code(plans[0]?.mount.mountPath ?? '')} available at ${code(readerPath)} in the container ${code(reader)}, read-only.`,
              'rollout',
            ),
          gradedBy('Ensure that the updated Pod is running.', 'rolled-out'),
        ],
        passage: 'volumes#overview',
        constraints: ['Do not add other mounts, or change any image, command or arguments.'],
      },
      hints: [
        gradedBy(
          'Declare a volume under `volumes` of the Pod template, and mount it under `volumeMounts` of a container. See `kubectl explain pod.spec.volumes`.',
          'mount-*',
          'rollout',
        ),
        gradedBy(notes, 'mount-*', 'rollout'),
      ],
      checks: createMountChecks(spec),
      solution: solveMounts(spec, plans, docs, notes),
      ...listMountScripts(spec),
      explanation: [
        'The volume decides where the data is stored and how long it lasts. Each mount decides where one container sees it, which part, and whether it is writable.',
      ],
    };
  },
});
