// The goals about dynamically provisioned volumes that are in use: keep one beyond its PVC, or expand one.
import { expectThat, type TaskCheck } from '../checks.ts';
import { describeApp } from '../deployment.ts';
import { kubernetesDocs } from '../docs.ts';
import type { TaskDraw } from '../draw.ts';
import { defineGoal } from '../family.ts';
import { type Manifest, namespaceManifest } from '../manifests.ts';
import { clientNames, namespaceNames, neutralNames } from '../names.ts';
import { script, taskScript } from '../scripts.ts';
import { code, paragraph, presentItems } from '../text.ts';
import {
  applyClaim,
  type Claim,
  claimManifest,
  classManifest,
  clearClaimRef,
  createBoundCheck,
  defaultClass,
  deleteClaim,
  drawClassName,
  drawStorageApp,
  expectRequest,
  mountedApp,
  protectStorage,
  type StorageApp,
  volumeDocs,
} from './volumes.ts';

interface NeighborsSpec extends StorageApp {
  /** Another application in the namespace, with a PVC of the same class. */
  neighbor: StorageApp;
}

/** The names of the PVCs do not reveal which application uses them. */
function drawNeighbors(draw: TaskDraw, className: string): NeighborsSpec {
  const first = drawStorageApp(draw, className);
  const claim = (): Claim => ({ ...first.claim, name: `data-${draw.name(neutralNames)}` });
  return { ...first, claim: claim(), neighbor: { ...first, app: draw.name(clientNames), claim: claim() } };
}

const listNeighbors = (spec: NeighborsSpec): Manifest[] => [
  namespaceManifest(spec.namespace),
  ...[spec, spec.neighbor].flatMap((each) => [claimManifest(each.claim), mountedApp(each)]),
];

interface ReclaimSpec extends NeighborsSpec {
  /** What follows the change of the policy. */
  sequel: 'nothing' | 'delete' | 'move';
  destination: string;
}

const findVolume = ({ name, namespace }: Claim): string =>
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

function createReclaimChecks({ app, namespace, claim, neighbor, sequel, destination }: ReclaimSpec): TaskCheck[] {
  const retained: TaskCheck = {
    id: 'retained',
    kind: 'converge',
    title: 'The right volume is retained',
    why: 'With the reclaim policy Delete, the volume and its data are deleted as soon as the PVC is.',
    weight: 50,
    resource: 'persistentvolumes',
    with: { own: atStart(claim) },
    within: 0,
    hold: 5,
    conditions: [
      {
        that: `${ownPolicy} == ["Retain"]`,
        expect: `the volume of ${app} with the reclaim policy Retain`,
        found: `(${ownPolicy} + ["the volume " + own.spec.volumeName + " was deleted"])[0]`,
      },
    ],
  };
  const moved = createBoundCheck(
    { ...claim, namespace: destination },
    { that: 'object.spec.?volumeName.orValue("none") == own.spec.volumeName', expect: 'the original PersistentVolume' },
  );
  return presentItems<TaskCheck>([
    retained,
    protectNeighbor(neighbor),
    sequel !== 'nothing' &&
      createDeletionCheck(namespace, 'no-app', 'deployments.apps', app, `Deployment ${app} is deleted`),
    sequel !== 'nothing' &&
      createDeletionCheck(namespace, 'no-claim', 'persistentvolumeclaims', claim.name, 'Its PVC is deleted'),
    sequel === 'move' && {
      ...moved,
      title: `The volume is bound in namespace ${destination}`,
      with: { own: atStart(claim) },
    },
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
    ),
  ]);
}

function describeReclaimTask(spec: ReclaimSpec) {
  const { sequel, destination, claim } = spec;
  return {
    context: [`The ${describeApp(spec)} stores its data on a dynamically provisioned volume.`],
    steps: [
      'Ensure that this PersistentVolume still exists after its PersistentVolumeClaim (PVC) is deleted.',
      sequel !== 'nothing' && 'Delete the Deployment and the PVC.',
      sequel === 'move' &&
        `Create a PVC with the same name in namespace ${code(destination)}, and bind it to that volume.`,
    ],
    constraints: [
      `Do not modify the StorageClass, other volumes, or ${sequel === 'nothing' ? 'any' : 'other'} PVCs and Deployments in namespace ${code(claim.namespace)}.`,
    ],
  };
}

export const reclaimGoal = defineGoal<ReclaimSpec>({
  id: 'reclaim',
  draw: (draw, level) => ({
    ...drawNeighbors(draw, defaultClass),
    sequel: ({ 1: 'nothing', 2: 'delete', 3: 'move' } as const)[level],
    destination: draw.name(namespaceNames),
  }),
  outline: ({ sequel }) => ({
    title: sequel === 'move' ? 'Move a volume to another namespace' : 'Keep a volume after its PVC is deleted',
    skills: ['reclaim-policies', 'persistent-volumes'],
    minutes: { nothing: 3, delete: 5, move: 9 }[sequel],
    shape: [sequel],
  }),
  build(spec) {
    const { app, namespace, claim, neighbor, sequel, destination } = spec;
    const remove = script(`kubectl delete deployment ${app} -n ${namespace}`, deleteClaim(claim));
    const moved = applyClaim({ ...claim, namespace: destination, volumeName: '$volume' }).replace("<<'EOF'", '<<EOF');
    const rest =
      script(
        sequel !== 'nothing' && remove,
        sequel === 'move' && clearClaimRef('"$volume"'),
        sequel === 'move' && moved,
      ) || false;
    const notes = paragraph(
      'A volume copies the reclaim policy of its class when it is provisioned. Change `persistentVolumeReclaimPolicy` on the PersistentVolume before you delete the PVC.',
      sequel === 'move' &&
        'Then remove the `claimRef` of the released volume, and set `volumeName` and the same class in the new PVC.',
    );
    return {
      namespace,
      docs: [
        kubernetesDocs(
          'Change the Reclaim Policy of a PersistentVolume',
          'tasks/administer-cluster/change-pv-reclaim-policy',
          'change reclaim policy',
          'Changing the reclaim policy of a PersistentVolume',
        ),
        sequel === 'move' && volumeDocs('Reserving a PersistentVolume'),
      ],
      setup: [...listNeighbors(spec), sequel === 'move' && namespaceManifest(destination)],
      task: describeReclaimTask(spec),
      hints: [
        'The Deployment names its PVC under `volumes`, and `kubectl get pvc` shows the volume of each PVC.',
        notes,
      ],
      checks: createReclaimChecks(spec),
      solution: script(findVolume(claim), retainVolume, rest),
      wrong: [
        taskScript('data-lost', 'You deleted the PVC while the reclaim policy is still `Delete`.', remove),
        taskScript(
          'both-volumes',
          'You also changed the volume of the other application.',
          findVolume(neighbor.claim),
          retainVolume,
          findVolume(claim),
          retainVolume,
          rest,
        ),
        sequel === 'move' &&
          taskScript(
            'still-released',
            'You left the old `claimRef`, so the new PVC stays Pending.',
            findVolume(claim),
            retainVolume,
            remove,
            moved,
          ),
      ],
      explanation: [`${code(app)} uses the PVC ${code(claim.name)}. ${notes}`],
    };
  },
});

interface ExpansionSpec extends NeighborsSpec {
  className: string;
  isAllowed: boolean;
  /** Whether the class must refuse expansion again afterward. */
  isTemporary: boolean;
  growth: number;
}

const allowExpansion = (name: string, isAllowed: boolean): string =>
  `kubectl patch storageclass ${name} -p '{"allowVolumeExpansion":${isAllowed}}'`;
const resize = ({ name, namespace }: Claim, size: number): string =>
  `kubectl patch pvc ${name} -n ${namespace} -p '{"spec":{"resources":{"requests":{"storage":"${size}Gi"}}}}'`;

function createExpansionChecks({
  app,
  namespace,
  claim,
  className,
  isAllowed,
  isTemporary,
  growth,
}: ExpansionSpec): TaskCheck[] {
  const resource = 'storageclasses.storage.k8s.io';
  const grown = expectRequest({ ...claim, size: claim.size + growth });
  const request = {
    ...createBoundCheck(claim, grown),
    title: `The PVC of ${app} requests the new size`,
    why: 'A volume is expanded by raising the request of its PVC, not by editing the PersistentVolume.',
    within: 0,
  };
  const setting = {
    that: 'storageClass != null && !storageClass.?allowVolumeExpansion.orValue(false)',
    expect: 'a class that no longer allows expansion',
    found: 'storageClass == null ? "the class was deleted" : "allowVolumeExpansion is true"',
  };
  return presentItems<TaskCheck>([
    request,
    isTemporary && {
      ...request,
      id: 'class',
      title: 'Further expansions are refused',
      why: 'While a class allows expansion, any user who can edit a PVC can make it larger.',
      weight: 20,
      with: { storageClass: { resource, name: className } },
      conditions: [grown, setting],
    },
    protectStorage(
      'The PVC is not recreated, and the other storage objects are unchanged',
      { resource: 'persistentvolumeclaims', namespace, name: claim.name, fields: [] },
      { resource: 'persistentvolumeclaims', namespace, except: [claim.name] },
      { resource: 'persistentvolumes' },
      isAllowed && { resource },
    ),
  ]);
}

export const expandGoal = defineGoal<ExpansionSpec>({
  id: 'expand',
  draw(draw, level) {
    const className = drawClassName(draw);
    return {
      ...drawNeighbors(draw, className),
      className,
      isAllowed: level === 1,
      isTemporary: level === 3,
      growth: draw.int(1, 4),
    };
  },
  outline: ({ isAllowed, isTemporary }) => ({
    title: 'Expand a volume',
    skills: ['storage-classes', 'persistent-volumes'],
    minutes: 3 + Number(!isAllowed) + Number(isTemporary),
    shape: [!isAllowed && 'class', isTemporary && 'restore'],
  }),
  build(spec) {
    const { namespace, claim, neighbor, className, isAllowed, isTemporary, growth } = spec;
    const size = claim.size + growth;
    const expand = (...claims: Claim[]): string =>
      script(
        !isAllowed && allowExpansion(className, true),
        ...claims.map((each) => resize(each, size)),
        isTemporary && allowExpansion(className, false),
      );
    const note = `The API server accepts a larger request only if the class has \`allowVolumeExpansion: true\`${isAllowed ? '' : ', which you can change in an existing class'}.`;
    return {
      namespace,
      docs: [volumeDocs('Expanding Persistent Volumes Claims')],
      setup: [classManifest(className, { allowVolumeExpansion: isAllowed }), ...listNeighbors(spec)],
      task: {
        context: [
          `The ${describeApp(spec)} is running out of space. The volume resizer will be installed later, so the reported capacity will not change yet.`,
        ],
        steps: [
          `Increase the storage request of its PersistentVolumeClaim (PVC) to ${code(`${size}Gi`)}.${isAllowed ? '' : ' Adjust the settings of its StorageClass as needed.'}`,
          isTemporary && 'Afterward, ensure that the StorageClass does not allow further expansions.',
        ],
        constraints: [
          `Do not recreate the PVC. Do not modify the other PVC${isAllowed ? ', the StorageClasses' : ''} or any PersistentVolume.`,
        ],
      },
      hints: [
        'The Deployment names its PVC under `volumes`. Edit `spec.resources.requests.storage` of that PVC.',
        note,
      ],
      checks: createExpansionChecks(spec),
      solution: expand(claim),
      wrong: [
        taskScript(
          'both-claims',
          'You also expanded the PVC of the other application, which cannot be undone.',
          expand(claim, neighbor.claim),
        ),
        taskScript(
          'volume-capacity',
          'You edited the capacity of the PersistentVolume, which resizes nothing.',
          findVolume(claim),
          `kubectl patch pv "$volume" -p '{"spec":{"capacity":{"storage":"${size}Gi"}}}'`,
        ),
        isTemporary &&
          taskScript(
            'left-open',
            'You left `allowVolumeExpansion` enabled in the StorageClass.',
            allowExpansion(className, true),
            resize(claim, size),
          ),
      ],
      explanation: [
        `${code(spec.app)} uses the PVC ${code(claim.name)}. ${note} The volume keeps its data, and a request cannot be lowered below the capacity.`,
      ],
    };
  },
});
