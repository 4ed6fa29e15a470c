// The goal that creates a static PersistentVolume and binds a PVC to it.

import type { CheckCondition } from '../../labs/checks/condition.ts';
import { asSetting, constraintCheck, expectThat, type TaskCheck } from '../checks.ts';
import { appManifest } from '../deployment.ts';
import { kubernetesDocs } from '../docs.ts';
import { defineGoal, type TaskContent } from '../family.ts';
import { namespaceManifest } from '../manifests.ts';
import { neutralNames } from '../names.ts';
import { applyCommand, script, spareScript, stepComment, tableColumns, taskScript, withOutput } from '../scripts.ts';
import { code, gradedBy, paragraph, presentItems, taughtIn } from '../text.ts';
import {
  type AccessMode,
  applyClaim,
  type Claim,
  claimDocs,
  createBoundCheck,
  createMountCheck,
  describeClass,
  describeMountStep,
  describeNewClaim,
  drawClassName,
  drawStorageApp,
  emptyClassNote,
  expectClass,
  expectMode,
  expectRequest,
  expectSize,
  expectVolume,
  hostPathSource,
  mountClaim,
  mountClaimStep,
  mountDocs,
  protectStorage,
  type StorageApp,
  showClaim,
  showMountedClaim,
  type Volume,
  volumeDocs,
  volumeManifest,
  writeClaim,
} from './volumes.ts';

interface StaticSpec extends StorageApp {
  type: 'hostPath' | 'local' | 'nfs';
  path: string;
  node: string;
  nfsServer: string;
  isMounted: boolean;
  /** An existing volume that fits the PVC better than the new one. */
  rival: string | undefined;
}

function volumeOf({ app, claim, type, path, node, nfsServer }: StaticSpec): Volume {
  const matchExpressions = [{ key: 'kubernetes.io/hostname', operator: 'In', values: [node] }];
  const sources = {
    hostPath: { hostPath: { path } },
    local: { local: { path }, nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions }] } } },
    nfs: { nfs: { server: nfsServer, path } },
  };
  return {
    name: `${app}-volume`,
    size: claim.size + 1,
    mode: claim.mode,
    className: claim.className,
    source: sources[type],
  };
}

const modeEffects: Partial<Record<AccessMode, string>> = { ReadWriteMany: 'read-write', ReadOnlyMany: 'read-only' };

function describeStaticTask(spec: StaticSpec) {
  const { claim, type, path, node, nfsServer, isMounted, rival } = spec;
  const volume = volumeOf(spec);
  const sources = {
    hostPath: `the \`hostPath\` ${code(path)}`,
    local: `the \`local\` directory ${code(path)}, which exists only on ${code(node)}`,
    nfs: `the NFS export ${code(path)} of the server ${code(nfsServer)}`,
  };
  const mode =
    type === 'nfs'
      ? `a single access mode that lets many nodes mount it ${modeEffects[claim.mode]}`
      : `the access mode ${code(claim.mode)}`;
  return {
    note: type === 'nfs' && 'The nodes have no NFS client yet, so Pods cannot mount NFS volumes.',
    steps: [
      taughtIn(
        type === 'local'
          ? 'access-modes#local-volumes'
          : type === 'nfs'
            ? 'access-modes#overview'
            : 'persistent-volumes#overview',
        gradedBy(
          `Create a PersistentVolume named ${code(volume.name)} for ${sources[type]}. ` +
            `Give it a capacity of ${code(`${volume.size}Gi`)}, ${describeClass(claim.className)}, and ${mode}. ` +
            `Its data must be kept when it is released.`,
          'volume',
        ),
      ),
      gradedBy(
        `Create ${describeNewClaim(claim)} that requests ${code(`${claim.size}Gi`)} and is bound to this volume.`,
        'bound',
      ),
      isMounted && describeMountStep(spec),
    ],
    passage: 'persistent-volumes#overview' as const,
    constraints: [rival !== undefined && 'Do not modify, delete or use the existing PersistentVolume.'],
  };
}

function createVolumeCheck(spec: StaticSpec): TaskCheck {
  const { type, path, node } = spec;
  const { name, size, mode, className } = volumeOf(spec);
  const terms = 'nodeSelectorTerms(object)';
  const actualPath = `object.spec.?${type}.?path.orValue("no ${type} source")`;
  return {
    id: 'volume',
    kind: 'object',
    title: `PersistentVolume ${name} has the required source and class`,
    why: 'The source says where the data is, and the other fields decide which PVCs can bind to the volume.',
    weight: 40,
    resource: 'persistentvolumes',
    name,
    conditions: presentItems<CheckCondition>([
      { that: `${actualPath} in ["${path}", "${path}/"]`, expect: `the ${type} path ${path}` },
      type === 'nfs' && {
        that: `object.spec.?nfs.?server.orValue("none") == "${spec.nfsServer}"`,
        expect: `the server ${spec.nfsServer}`,
      },
      { that: 'object.spec.volumeMode == "Filesystem"', expect: 'a volume with a file system' },
      mode !== 'ReadOnlyMany' &&
        expectThat(
          '!object.spec.?nfs.?readOnly.orValue(false) && !("ro" in object.spec.?mountOptions.orValue([]))',
          'a volume that can be mounted read-write',
          'it is always mounted read-only',
        ),
      type === 'local' && {
        that: `size(${terms}) > 0 && ${terms}.all(t, requiresLabel(t, "kubernetes.io/hostname", "${node}"))`,
        expect: `a node affinity for ${node} only`,
        found: `size(${terms}) == 0 ? ["no node affinity"] : ${terms}.map(t, (t.?matchExpressions.orValue([]) + t.?matchFields.orValue([])).map(e, e.key + " " + e.operator + " [" + e.?values.orValue([]).join(", ") + "]").join(" and "))`,
      },
      asSetting(
        'capacity',
        'It has the required capacity',
        expectSize('object.spec.capacity.storage', size, 'capacity'),
      ),
      asSetting('access-mode', 'It has the required access mode', expectMode(mode)),
      expectClass(className),
      asSetting('reclaim', 'It has the required reclaim policy', {
        that: 'object.spec.persistentVolumeReclaimPolicy == "Retain"',
        expect: 'a reclaim policy that keeps the data',
      }),
    ]),
  };
}

const explainStatic = ({ claim, type, rival }: StaticSpec): string =>
  paragraph(
    `The PVC needs the class and the access mode of the volume, ${code(claim.mode)}, and may request less than its capacity.`,
    !claim.className && emptyClassNote,
    type === 'local' && 'A `local` volume requires `nodeAffinity`, which also places the Pods that use it.',
    rival !== undefined &&
      `The smallest matching volume is chosen, which is ${code(rival)}, unless the PVC sets \`volumeName\`.`,
  );

function createStaticChecks(spec: StaticSpec): TaskContent['checks'] {
  const { claim, isMounted, rival } = spec;
  const volume = volumeOf(spec);
  return [
    createVolumeCheck(spec),
    {
      ...createBoundCheck(claim, expectVolume(volume.name), expectRequest(claim)),
      needs: ['volume'],
    },
    isMounted && createMountCheck(spec),
    rival !== undefined &&
      constraintCheck(
        { resource: 'persistentvolumes', name: rival },
        'unused',
        'The existing PersistentVolume is not used',
        'A volume that was bound once is not available to other PVCs.',
        {
          that: '!has(object.spec.claimRef)',
          expect: `${rival} unused`,
          found: '"a claimRef to " + object.spec.claimRef.name',
        },
      ),
    rival !== undefined &&
      protectStorage('The existing PersistentVolume is unchanged', { resource: 'persistentvolumes', name: rival }),
  ];
}

const sourceDocs = ({ type }: StaticSpec) =>
  type === 'local'
    ? kubernetesDocs('Volume Types', 'reference/storage/volume-types', 'volume types', 'local')
    : volumeDocs('Persistent Volumes');

function solveStatic(spec: StaticSpec, own: Claim): string {
  const { type, claim, rival, isMounted } = spec;
  const note = paragraph(
    'Adapt the example. `Retain` keeps the data of a released volume.',
    type === 'local' && 'A `local` volume requires `nodeAffinity`, which also places the Pods that use it.',
    type === 'nfs' && `${code(claim.mode)} lets many nodes mount it ${modeEffects[claim.mode]}.`,
  );
  return script(
    rival &&
      script(
        stepComment(
          'Look at the existing volume',
          'It also fits the PVC and is smaller than the new volume, so the PVC would bind to it.',
        ),
        withOutput('kubectl get pv', tableColumns('CAPACITY', 'ACCESS MODES', 'STATUS', 'STORAGECLASS')),
      ),
    stepComment('Write the PersistentVolume', note, sourceDocs(spec)),
    applyCommand(volumeManifest(volumeOf(spec))),
    writeClaim(own, `Use the class and the access mode of the volume${rival ? ', and name it in `volumeName`' : ''}.`),
    isMounted && mountClaimStep(spec),
    stepComment(
      `Verify that the PVC is bound${isMounted ? ' and mounted' : ''}`,
      'Compare the settings of the volume with the task.',
    ),
    withOutput(
      `kubectl describe pv ${volumeOf(spec).name}`,
      '^(?:StorageClass|Reclaim Policy|Access Modes|Capacity|Node Affinity|Source):',
      '^ +(?:Term \\d|Type|Server|Path):',
    ),
    isMounted ? showMountedClaim(spec) : script('sleep 5', showClaim(claim)),
  );
}

export const staticGoal = defineGoal<StaticSpec>({
  id: 'static',
  draw(draw, level) {
    const app = drawStorageApp(draw, level > 1 && draw.chance() ? '' : drawClassName(draw));
    const type = draw.pick(level === 1 ? ['hostPath', 'nfs'] : ['hostPath', 'local', 'local', 'nfs']);
    const mode = type === 'nfs' ? draw.pick(['ReadWriteMany', 'ReadOnlyMany']) : 'ReadWriteOnce';
    return {
      ...app,
      claim: { ...app.claim, mode },
      type,
      path: `${type === 'nfs' ? '/exports' : '/mnt'}/${app.app}`,
      node: draw.pick(['node01', 'node02']),
      nfsServer: `10.40.0.${draw.fork('server').int(5, 99)}`,
      isMounted: level > 1 && type !== 'nfs',
      rival: level === 3 ? `pv-${draw.name(neutralNames)}` : undefined,
    };
  },
  outline: ({ type, claim, isMounted, rival }) => ({
    title: 'Provision a volume manually',
    skills: ['persistent-volumes', 'access-modes', isMounted && 'volumes'],
    minutes: 5 + (isMounted ? 2 : 0) + (type === 'local' ? 2 : 0),
    shape: [type, !claim.className && 'no-class', isMounted && 'mount', rival && 'volume-name'],
  }),
  build(spec) {
    const { namespace, claim, type, path, node, isMounted, rival } = spec;
    const volume = volumeOf(spec);
    const own = { ...claim, volumeName: rival && volume.name };
    const create = (changed = volume, request = own): string =>
      script(applyCommand(volumeManifest(changed)), applyClaim(request), isMounted && mountClaim(spec));
    return {
      namespace,
      docs: [sourceDocs(spec), claimDocs, isMounted && mountDocs],
      setup: [
        namespaceManifest(namespace),
        isMounted && appManifest(spec),
        rival !== undefined && volumeManifest({ ...claim, name: rival, source: hostPathSource(`/mnt/${rival}`) }),
      ],
      prepare: [type === 'local' && `ssh ${node} mkdir -p ${path}`],
      task: describeStaticTask(spec),
      hints: [
        gradedBy(
          `There is no \`kubectl create\` command for these objects. See \`kubectl explain pv.spec.${type}\`.`,
          'volume',
        ),
        gradedBy(explainStatic(spec), 'volume', 'bound'),
      ],
      checks: createStaticChecks(spec),
      solution: solveStatic(spec, own),
      also: [
        taskScript(
          'volume-name',
          'Names the volume in the PVC, and requests the size in another unit.',
          create(volume, { ...claim, volumeName: volume.name }).replace(
            `storage: ${claim.size}Gi`,
            `storage: ${claim.size * 1024}Mi`,
          ),
        ),
      ],
      wrong: [
        taskScript(
          'default-class',
          'The PVC has the default class, which it gets unless it names another one.',
          create(volume, { ...own, className: undefined }),
        ),
        taskScript(
          'delete-policy',
          'The volume has the reclaim policy `Delete`, which does not keep the data.',
          create({ ...volume, policy: 'Delete' }),
        ),
        rival !== undefined &&
          taskScript(
            'other-volume',
            'The PVC is bound to a smaller volume than the required one.',
            create(volume, { ...claim, volumeName: undefined }),
          ),
        spareScript('rollout', applyCommand(volumeManifest(volume)), applyClaim(own)),
      ],
      breaks: { 'default-class': ['bound'], 'other-volume': ['bound', 'constraints'] },
      explanation: [
        'Of the matching volumes that have the same access modes, a PVC binds to the smallest. For a static volume, the class is only a name that must match: no StorageClass object is needed.',
      ],
    };
  },
});
