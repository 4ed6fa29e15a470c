// The goal that keeps a dynamically provisioned volume beyond its PVC.
import { expectThat, type TaskCheck } from '../checks.ts';
import { describeApp, showApp } from '../deployment.ts';
import { kubernetesDocs } from '../docs.ts';
import type { TaskDraw } from '../draw.ts';
import { defineGoal } from '../family.ts';
import { type Manifest, namespaceManifest } from '../manifests.ts';
import { clientNames, namespaceNames, neutralNames } from '../names.ts';
import { requireToPass } from '../points.ts';
import { script, stepComment, tableColumns, taskScript, withOutput } from '../scripts.ts';
import { composeTask, type Subtask } from '../subtasks.ts';
import { code, gradedBy } from '../text.ts';
import {
  applyClaim,
  type Claim,
  claimDocs,
  claimManifest,
  clearClaimRef,
  createBoundCheck,
  defaultClass,
  deleteClaim,
  drawStorageApp,
  mountedApp,
  protectStorage,
  type StorageApp,
  volumeDocs,
} from './volumes.ts';

export interface NeighborsSpec extends StorageApp {
  /** Another application in the namespace, with a PVC of the same class. */
  neighbor: StorageApp;
}

/** The names of the PVCs do not reveal which application uses them. */
export function drawNeighbors(draw: TaskDraw, className: string): NeighborsSpec {
  const first = drawStorageApp(draw, className);
  const claim = (): Claim => ({ ...first.claim, name: `data-${draw.name(neutralNames)}` });
  return { ...first, claim: claim(), neighbor: { ...first, app: draw.name(clientNames), claim: claim() } };
}

export const listNeighbors = (spec: NeighborsSpec): Manifest[] => [
  namespaceManifest(spec.namespace),
  ...[spec, spec.neighbor].flatMap((each) => [claimManifest(each.claim), mountedApp(each)]),
];

const writeRecords = ({ app, namespace, mountPath }: StorageApp): string =>
  `kubectl exec -n ${namespace} deployment/${app} -- sh -c 'echo "records of ${app}" > ${mountPath}/records.txt'`;

export const findClaimStep = (spec: NeighborsSpec): string =>
  script(
    stepComment(
      'Find the PVC that the Deployment uses',
      'The namespace has two PVCs, and their names do not show which application uses them.',
    ),
    showApp(spec, 'ClaimName:'),
  );

interface ReclaimSpec extends NeighborsSpec {
  /** What follows the change of the policy. */
  sequel: 'nothing' | 'delete' | 'free' | 'move';
  destination: string;
}

export const findVolume = ({ name, namespace }: Claim): string =>
  `volume=$(kubectl get pvc ${name} -n ${namespace} -o jsonpath='{.spec.volumeName}')`;
const retainVolume = `kubectl patch pv "$volume" -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'`;

const createDeletionCheck = (
  namespace: string,
  id: string,
  resource: string,
  name: string,
  title: string,
): TaskCheck => ({
  id,
  kind: 'converge',
  title,
  why: 'A PVC stays Terminating as long as a Pod uses it.',
  weight: 10,
  resource,
  namespace,
  within: 45,
  hold: 0,
  conditions: [expectThat(`!objects.exists(o, o.metadata.name == "${name}")`, `${name} is deleted`, 'it still exists')],
});

const atStart = ({ name, namespace }: Claim) =>
  ({ resource: 'persistentvolumeclaims', namespace, name, when: 'start' }) as const;

const ownPolicy =
  'objects.filter(v, v.metadata.name == own.spec.volumeName && !has(v.metadata.deletionTimestamp)).map(v, v.spec.persistentVolumeReclaimPolicy)';

const ownPhase = 'objects.filter(v, v.metadata.name == own.spec.volumeName).map(v, v.status.phase)';

/** The names of provisioned volumes are not known in advance, so a protected selection cannot tell them apart. */
const describeOthers = (volumes: string): string =>
  `${volumes}.filter(v, v.metadata.name == other.spec.volumeName).map(v, [v.metadata.uid, ` +
  `has(v.metadata.deletionTimestamp), v.metadata.?labels.orValue({}), v.metadata.?annotations.orValue({}), v.spec])`;

const protectNeighbor = ({ app, claim }: ReclaimSpec['neighbor']): TaskCheck => ({
  id: 'other-volume',
  kind: 'object',
  title: `The volume of ${app} is unchanged`,
  why: 'A retained volume is never cleaned up, so only the volume whose data is needed gets that policy.',
  weight: 8,
  kept: true,
  resource: 'persistentvolumes',
  with: { other: atStart(claim), before: { resource: 'persistentvolumes', when: 'start' } },
  conditions: [
    {
      that: `${describeOthers('objects')} == ${describeOthers('before')}`,
      expect: `the original volume of ${app}, with the reclaim policy Delete`,
      found:
        '(objects.filter(v, v.metadata.name == other.spec.volumeName).map(v, "a modified volume with the reclaim policy " + v.spec.persistentVolumeReclaimPolicy) + ["it was deleted"])[0]',
    },
  ],
});

const ownVolumeCheck = (claim: Claim) =>
  ({ kind: 'converge', resource: 'persistentvolumes', with: { own: atStart(claim) }, hold: 5 }) as const;

const retainOwnVolume = (spec: ReclaimSpec): Subtask => ({
  steps: ['Ensure that this PersistentVolume still exists after its PersistentVolumeClaim (PVC) is deleted.'],
  passage: 'access-modes#overview',
  checks: [
    {
      id: 'retained',
      title: 'The right volume is retained',
      why: 'With the reclaim policy Delete, the volume and its data are deleted as soon as the PVC is.',
      weight: 50,
      ...ownVolumeCheck(spec.claim),
      within: 0,
      conditions: [
        {
          that: `${ownPolicy} == ["Retain"]`,
          expect: `the volume of ${spec.app} with the reclaim policy Retain`,
          found: `(${ownPolicy} + ["the volume " + own.spec.volumeName + " was deleted"])[0]`,
        },
      ],
    },
    protectNeighbor(spec.neighbor),
  ],
  inspect: script(
    findClaimStep(spec),
    withOutput(
      `kubectl get pvc ${spec.claim.name} -n ${spec.namespace}`,
      spec.sequel === 'move'
        ? tableColumns('VOLUME', 'CAPACITY', 'ACCESS MODES', 'STORAGECLASS')
        : tableColumns('VOLUME'),
    ),
  ),
  run: script(
    stepComment(
      'Change the reclaim policy of its volume',
      spec.sequel !== 'nothing' && 'Do this first. With `Delete`, the volume is deleted together with the PVC.',
    ),
    findVolume(spec.claim),
    retainVolume,
  ),
  verify: script('sleep 5', withOutput('kubectl get pv', tableColumns('RECLAIM POLICY', 'STATUS', 'CLAIM'))),
  wrong: [
    taskScript(
      'both-volumes',
      'You also changed the volume of the other application.',
      ...[spec.neighbor.claim, spec.claim].flatMap((each) => [findVolume(each), retainVolume]),
    ),
  ],
  docs: [
    kubernetesDocs(
      'Change the Reclaim Policy of a PersistentVolume',
      'tasks/administer-cluster/change-pv-reclaim-policy',
      'change reclaim policy',
      'Changing the reclaim policy of a PersistentVolume',
    ),
  ],
  hint: 'Change `persistentVolumeReclaimPolicy` on the PersistentVolume before you delete the PVC.',
  explanation:
    'A volume copies the reclaim policy of its class when it is provisioned, so a new policy in the class does not affect it.',
});

const removeApp = ({ app, namespace, claim }: ReclaimSpec): string =>
  script(`kubectl delete deployment ${app} -n ${namespace}`, deleteClaim(claim));

const deleteApp = (spec: ReclaimSpec): Subtask => ({
  steps: ['Delete the Deployment and the PVC.'],
  passage: 'kubectl#update-and-delete-objects',
  checks: [
    createDeletionCheck(spec.namespace, 'no-app', 'deployments.apps', spec.app, `Deployment ${spec.app} is deleted`),
    createDeletionCheck(spec.namespace, 'no-claim', 'persistentvolumeclaims', spec.claim.name, 'Its PVC is deleted'),
  ],
  run: script(
    stepComment('Delete the Deployment, and then the PVC', 'A PVC stays Terminating as long as a Pod uses it.'),
    removeApp(spec),
  ),
  verify: `kubectl get deployments -n ${spec.namespace}`,
  wrong: [],
  hint: 'Delete the Deployment first.',
  explanation: 'After its PVC is deleted, a retained volume has the status Released.',
});

const releasedNote = 'A released volume still refers to the deleted PVC, so no other PVC can bind to it.';

const freeVolume = ({ claim }: ReclaimSpec): Subtask => ({
  steps: ['Make the volume available to new PVCs.'],
  passage: 'persistent-volumes#bind-to-a-specific-volume',
  checks: [
    {
      id: 'available',
      needs: ['retained', 'no-claim'],
      title: 'The volume is available',
      why: releasedNote,
      weight: 25,
      ...ownVolumeCheck(claim),
      within: 45,
      conditions: [
        {
          that: `${ownPhase} == ["Available"]`,
          expect: 'the status Available',
          found: `(${ownPhase} + ["the volume " + own.spec.volumeName + " was deleted"])[0]`,
        },
      ],
    },
  ],
  run: script(
    stepComment(
      'Remove the reference to the deleted PVC',
      'The volume stays Released as long as it has this `claimRef`.',
    ),
    clearClaimRef('"$volume"'),
  ),
  wrong: [taskScript('still-released', 'You left the old `claimRef`, so the volume stays Released.')],
  docs: [volumeDocs('Reserving a PersistentVolume')],
  hint: 'Remove the `claimRef` of the released volume.',
  explanation: releasedNote,
});

function moveVolume({ claim, destination }: ReclaimSpec): Subtask {
  const moved = { ...claim, namespace: destination };
  const create = applyClaim({ ...moved, volumeName: '$volume' }).replace("<<'EOF'", '<<EOF');
  const check = createBoundCheck(moved, {
    that: 'object.spec.?volumeName.orValue("none") == own.spec.volumeName',
    expect: 'the original PersistentVolume',
  });
  return {
    steps: [`Create a PVC with the same name in namespace ${code(destination)}, and bind it to that volume.`],
    passage: 'persistent-volumes#bind-to-a-specific-volume',
    checks: [
      {
        ...check,
        needs: ['retained', 'no-claim'],
        title: `The volume is bound in namespace ${destination}`,
        with: { own: atStart(claim) },
      },
    ],
    run: script(
      stepComment(
        'Remove the reference to the deleted PVC',
        'The volume stays Released as long as it has this `claimRef`.',
      ),
      clearClaimRef('"$volume"'),
      stepComment(
        'Write the new PVC',
        'Use the class, size and access mode of the old PVC, and name the volume in `volumeName`.',
        claimDocs,
      ),
      create,
    ),
    wrong: [taskScript('still-released', 'You left the old `claimRef`, so the new PVC stays Pending.', create)],
    docs: [claimDocs, volumeDocs('Reserving a PersistentVolume')],
    hint: 'Remove the `claimRef` of the released volume, and set `volumeName` and the same class in the new PVC.',
    explanation: `${releasedNote} Without \`volumeName\`, the new PVC could get another volume.`,
  };
}

const protectOthers = ({ app, namespace, claim, sequel }: ReclaimSpec): TaskCheck =>
  protectStorage(
    'The other storage objects and workloads are unchanged',
    { resource: 'storageclasses.storage.k8s.io' },
    {
      resource: 'persistentvolumes',
      allowDelete: true,
      allowRecreate: true,
      fields: ['spec.hostPath', 'spec.local', 'spec.nodeAffinity'],
    },
    ...['persistentvolumeclaims', 'deployments.apps'].map((resource) => ({
      resource,
      namespace,
      ...(sequel !== 'nothing' && { except: [app, claim.name] }),
    })),
  );

export const reclaimGoal = defineGoal<ReclaimSpec>({
  id: 'reclaim',
  draw: (draw, level) => ({
    ...drawNeighbors(draw, defaultClass),
    sequel: draw.pick(({ 1: ['nothing'], 2: ['delete', 'free', 'move'], 3: ['move'] } as const)[level]),
    destination: draw.name(namespaceNames),
  }),
  outline: ({ sequel }) => ({
    title: sequel === 'move' ? 'Move a volume to another namespace' : 'Keep a volume after its PVC is deleted',
    skills: ['reclaim-policies', 'persistent-volumes'],
    minutes: { nothing: 3, delete: 5, free: 6, move: 9 }[sequel],
    shape: [sequel],
  }),
  build(spec) {
    const { namespace, sequel, destination } = spec;
    const subtasks = [
      retainOwnVolume(spec),
      sequel !== 'nothing' && deleteApp(spec),
      sequel === 'free' && freeVolume(spec),
      sequel === 'move' && moveVolume(spec),
    ];
    return composeTask(subtasks, {
      namespace,
      setup: [...listNeighbors(spec), sequel === 'move' && namespaceManifest(destination)],
      prepare: ['settle', ...[spec, spec.neighbor].map(writeRecords)],
      context: [`The ${describeApp(spec)} stores its data on a dynamically provisioned volume.`],
      constraints: [
        `Do not modify or delete the StorageClass, other volumes, or ${sequel === 'nothing' ? 'any' : 'other'} PVCs and Deployments in namespace ${code(namespace)}.`,
      ],
      minPoints: [
        requireToPass('retained'),
        sequel === 'delete' ? requireToPass('no-*') : requireToPass('available', 'bound'),
      ],
      hints: [
        gradedBy(
          'The Deployment names its PVC under `volumes`, and `kubectl get pvc` shows the volume of each PVC.',
          'retained',
        ),
      ],
      verify: stepComment(
        'Verify the reclaim policy and the status of the volume',
        'Only the volume of this application may have changed to `Retain`.',
      ),
      checks: [protectOthers(spec)],
      mistakes: [
        taskScript('data-lost', 'You deleted the PVC while the reclaim policy is still `Delete`.', removeApp(spec)),
      ],
      breaks: { 'both-volumes': ['constraints'], 'data-lost': ['retained', sequel === 'nothing' && 'constraints'] },
    });
  },
});
