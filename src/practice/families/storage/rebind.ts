// The goal that binds a new PVC to a released volume.

import { workerNodes } from '../cluster/common.ts';
import { appManifest } from '../deployment.ts';
import { defineGoal, type TaskContent } from '../family.ts';
import { namespaceManifest } from '../manifests.ts';
import { neutralNames } from '../names.ts';
import { script, spareScript, stepComment, tableColumns, taskScript, withOutput } from '../scripts.ts';
import { code, gradedBy, paragraph, presentItems, taughtIn } from '../text.ts';
import { volumeFor } from './bind.ts';
import {
  applyClaim,
  type Claim,
  claimDocs,
  claimManifest,
  clearClaimRef,
  createBoundCheck,
  createMountCheck,
  deleteClaim,
  describeMountStep,
  drawClassName,
  drawStorageApp,
  emptyClassNote,
  expectRequest,
  expectVolume,
  mountClaim,
  mountClaimStep,
  mountDocs,
  protectStorage,
  type StorageApp,
  showMountedClaim,
  volumeDocs,
  volumeManifest,
  writeClaim,
} from './volumes.ts';

interface RebindSpec extends StorageApp {
  volume: string;
  /** Another released volume. If there is one, the task does not name the volume. */
  rival: string | undefined;
}

/** The Pod can run on any worker, so each of them needs the file. */
const writeRecords = ({ name, namespace, volumeName }: Claim): string =>
  `mkdir -p /mnt/${volumeName} && echo "records of ${namespace}/${name}" > /mnt/${volumeName}/records.txt`;

function describeRebindTask(spec: RebindSpec): TaskContent['task'] {
  const { namespace, claim, volume, rival } = spec;
  return {
    context: [
      `The PersistentVolumeClaim (PVC) ${code(claim.name)} in namespace ${code(namespace)} was deleted by accident.`,
      `Its PersistentVolume${rival ? '' : `, ${code(volume)},`} was retained and still has the data.`,
    ],
    steps: [
      taughtIn(
        'persistent-volumes#bind-to-a-specific-volume',
        gradedBy('Create the PVC again, and bind it to that volume. Request its full capacity.', 'bound'),
      ),
      describeMountStep(spec),
    ],
    passage: 'persistent-volumes#overview',
    constraints: [
      'Do not create or delete any PersistentVolume, or change its source, capacity, access modes, class or reclaim policy.',
      rival !== undefined && 'Do not modify the other PersistentVolume.',
    ],
  };
}

function createRebindChecks(spec: RebindSpec): TaskContent['checks'] {
  const { claim, volume } = spec;
  return [
    createBoundCheck(claim, expectVolume(volume), expectRequest(claim)),
    createMountCheck(spec),
    protectStorage(
      'The PersistentVolumes keep their settings',
      {
        resource: 'persistentvolumes',
        name: volume,
        ignore: ['spec.claimRef', 'metadata.labels', 'metadata.annotations'],
      },
      { resource: 'persistentvolumes', except: [volume], forbidNew: true },
    ),
  ];
}

const solveRebind = (spec: RebindSpec): string =>
  script(
    stepComment(
      'Find the released volume',
      paragraph(
        'The CLAIM column shows the deleted PVC that a volume still refers to.',
        spec.rival && `Only ${code(spec.volume)} belonged to a PVC in ${code(spec.namespace)}.`,
      ),
    ),
    withOutput('kubectl get pv', tableColumns('CAPACITY', 'ACCESS MODES', 'STATUS', 'CLAIM', 'STORAGECLASS')),
    stepComment(
      'Remove the reference to the deleted PVC',
      'The `claimRef` contains the UID of that PVC, so not even a new one with the same name could bind.',
    ),
    clearClaimRef(spec.volume),
    writeClaim(
      { ...spec.claim, volumeName: spec.volume },
      'Use the values of the volume, and name it in `volumeName`.',
    ),
    mountClaimStep(spec),
    stepComment('Verify that the Pod runs with the old volume'),
    showMountedClaim(spec),
  );

export const rebindGoal = defineGoal<RebindSpec>({
  id: 'rebind',
  levels: [2, 3],
  draw: (draw, level) => ({
    ...drawStorageApp(draw, draw.chance() ? '' : drawClassName(draw)),
    volume: `pv-${draw.name(neutralNames)}`,
    rival: level === 3 || draw.chance(0.3) ? `pv-${draw.name(neutralNames)}` : undefined,
  }),
  outline: ({ claim, rival }) => ({
    title: 'Recover a released PersistentVolume',
    skills: ['reclaim-policies', 'persistent-volumes', 'volumes'],
    minutes: rival ? 9 : 7,
    shape: [!claim.className && 'no-class', rival && 'find-volume'],
  }),
  build(spec) {
    const { namespace, claim, volume, rival } = spec;
    const former = presentItems([
      { ...claim, volumeName: volume },
      rival !== undefined && { ...claim, namespace: 'default', volumeName: rival },
    ]);
    const use = (name: string, changes = {}): string =>
      script(applyClaim({ ...claim, volumeName: name, ...changes }), mountClaim(spec));
    const note =
      'A released volume keeps the UID of the deleted PVC in `spec.claimRef`, so not even a PVC with the same name can bind to it. Remove the `claimRef`, or only its `uid`.';
    return {
      namespace,
      docs: [volumeDocs('Reserving a PersistentVolume'), claimDocs, mountDocs],
      setup: [
        namespaceManifest(namespace),
        ...former.flatMap((each) => [volumeManifest(volumeFor(claim, each.volumeName)), claimManifest(each)]),
        appManifest(spec),
      ],
      prepare: [
        ...workerNodes.map((node) => `ssh ${node} '${former.map(writeRecords).join(' && ')}'`),
        'settle',
        ...former.map(deleteClaim),
      ],
      task: describeRebindTask(spec),
      hints: [
        gradedBy('`kubectl get pv` shows the status of each volume, and the PVC that it still refers to.', 'bound'),
        gradedBy(paragraph(note, !claim.className && emptyClassNote), 'bound'),
      ],
      checks: createRebindChecks(spec),
      solution: solveRebind(spec),
      also: [
        taskScript(
          'uid-only',
          'Alternative: Remove only `uid` from the `claimRef`. The volume then stays reserved for a PVC with that name, which is safer if other PVCs are waiting for a volume.',
          clearClaimRef(volume).replace('claimRef', 'claimRef/uid'),
          use(volume),
        ),
      ],
      wrong: [
        taskScript('still-released', 'You left the old `claimRef`, so the PVC stays Pending.', use(volume)),
        taskScript(
          'new-volume',
          'You used the default class, which provisions a new and empty volume.',
          use(volume, { className: undefined, volumeName: undefined }),
        ),
        rival !== undefined &&
          taskScript(
            'other-volume',
            'You bound the volume of a PVC from another namespace.',
            clearClaimRef(rival),
            use(rival),
          ),
        spareScript('rollout', clearClaimRef(volume), applyClaim({ ...claim, volumeName: volume })),
      ],
      breaks: { 'other-volume': ['bound', 'constraints'] },
      explanation: [
        'With the reclaim policy `Retain`, a volume keeps its data and becomes Released. Kubernetes never reuses it by itself, because the data may belong to another application.',
      ],
    };
  },
});
