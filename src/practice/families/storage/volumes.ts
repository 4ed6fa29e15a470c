// PersistentVolumes, PVCs and their mounts: manifests, commands and the checks that the goals have in common.

import type { Labels } from '#kubernetes/apimachinery/labels.ts';
import type { CheckCondition } from '../../labs/checks/condition.ts';
import type { ProtectedSelection } from '../../labs/checks/protection/spec.ts';
import { objectCheck, protectObjects, type TaskCheck } from '../checks.ts';
import {
  appManifest,
  createRolloutCheck,
  drawTaskApp,
  patchApp,
  showApp,
  showRollout,
  type TaskApp,
} from '../deployment.ts';
import { kubernetesDocs } from '../docs.ts';
import type { TaskDraw } from '../draw.ts';
import { coreManifest, type Manifest } from '../manifests.ts';
import { applyCommand, script, stepComment, tableColumns, withOutput } from '../scripts.ts';
import { code, type OptionalItems, paragraph, plainText, presentItems } from '../text.ts';

export type AccessMode = 'ReadWriteOnce' | 'ReadWriteMany' | 'ReadOnlyMany' | 'ReadWriteOncePod';

interface StorageFields {
  name: string;
  /** In GiB. */
  size: number;
  mode: AccessMode;
  /** Empty for no class. A PVC without the field gets the default class. */
  className: string | undefined;
  isBlock?: boolean;
}

export interface Volume extends StorageFields {
  /** The fields that say where the data is, such as `hostPath`. */
  source: object;
  policy?: 'Retain' | 'Delete';
  labels?: Labels;
}

export interface Claim extends StorageFields {
  namespace: string;
  volumeName?: string | undefined;
  selector?: Labels | undefined;
}

/** A Deployment with one replica, and the PVC that it has or needs. */
export interface StorageApp extends TaskApp {
  claim: Claim;
  mountPath: string;
}

export const provisioner = 'rancher.io/local-path';
export const defaultClass = 'local-path';

export function drawStorageApp(draw: TaskDraw, className: string): StorageApp {
  const app = drawTaskApp(draw);
  const claim: Claim = {
    name: `${app.app}-data`,
    namespace: app.namespace,
    size: draw.int(1, 4),
    mode: 'ReadWriteOnce',
    className,
  };
  return { ...app, claim, mountPath: draw.pick(['/data', '/var/lib/app', '/srv/files', '/mnt/store']) };
}

export const drawClassName = (draw: TaskDraw): string =>
  draw.name(['manual', 'archive-tier', 'fast', 'bulk', 'durable']);

export const hostPathSource = (path: string) => ({ hostPath: { path, type: 'DirectoryOrCreate' } });

const commonFields = ({ mode, className, isBlock }: StorageFields) => ({
  accessModes: [mode],
  storageClassName: className,
  ...(isBlock && { volumeMode: 'Block' }),
});

export const volumeManifest = (volume: Volume): Manifest => ({
  apiVersion: 'v1',
  kind: 'PersistentVolume',
  metadata: { name: volume.name, ...(volume.labels && { labels: volume.labels }) },
  spec: {
    capacity: { storage: `${volume.size}Gi` },
    ...commonFields(volume),
    persistentVolumeReclaimPolicy: volume.policy ?? 'Retain',
    ...volume.source,
  },
});

export const claimManifest = (claim: Claim): Manifest =>
  coreManifest('PersistentVolumeClaim', claim.name, claim.namespace, {
    spec: {
      ...commonFields(claim),
      resources: { requests: { storage: `${claim.size}Gi` } },
      volumeName: claim.volumeName,
      selector: claim.selector && { matchLabels: claim.selector },
    },
  });

export const classManifest = (name: string, fields: object = {}): Manifest => ({
  apiVersion: 'storage.k8s.io/v1',
  kind: 'StorageClass',
  metadata: { name },
  provisioner,
  volumeBindingMode: 'WaitForFirstConsumer',
  ...fields,
});

export const applyClaim = (claim: Claim): string => applyCommand(claimManifest(claim));
export const deleteClaim = ({ name, namespace }: Claim): string => `kubectl delete pvc ${name} -n ${namespace}`;
export const clearClaimRef = (volume: string): string =>
  `kubectl patch pv ${volume} --type=json -p '[{"op":"remove","path":"/spec/claimRef"}]'`;

/** The fields of a Pod template that mount the PVC. */
const mountFields = ({ claim, mountPath }: StorageApp) => ({
  volumes: [{ name: 'data', persistentVolumeClaim: { claimName: claim.name } }],
  volumeMounts: [{ name: 'data', mountPath }],
});

export function mountedApp(spec: StorageApp): Manifest {
  const { volumes, volumeMounts } = mountFields(spec);
  return appManifest(spec, { volumes }, { volumeMounts });
}

export function mountClaim(spec: StorageApp): string {
  const { volumes, volumeMounts } = mountFields(spec);
  return patchApp(spec, { containers: [{ name: spec.app, volumeMounts }], volumes });
}

export const describeClass = (className: string | undefined): string =>
  className ? `the StorageClass name ${code(className)}` : 'no StorageClass';

export const describeNewClaim = ({ name, namespace }: Claim): string =>
  `a PersistentVolumeClaim (PVC) named ${code(name)} in namespace ${code(namespace)}`;

export const describeMountStep = ({ app, mountPath }: StorageApp): string =>
  `Mount the PVC read-write at ${code(mountPath)} in the Deployment ${code(app)} in that namespace. Ensure that its Pod is running.`;

export const emptyClassNote =
  'A PVC that omits `storageClassName` gets the default class. Only `storageClassName: ""` matches a volume without a class.';

export const volumeDocs = (section: string) =>
  kubernetesDocs('Persistent Volumes', 'concepts/storage/persistent-volumes', 'persistent volumes', section);

export const claimDocs = volumeDocs('PersistentVolumeClaims');
export const mountDocs = volumeDocs('Claims As Volumes');

export const writeClaim = (claim: Claim, note: string): string =>
  script(
    stepComment(
      'Write the PVC',
      paragraph(
        note,
        !claim.className && 'Set `storageClassName: ""`, because a PVC without the field gets the default class.',
      ),
      claimDocs,
    ),
    applyClaim(claim),
  );

export const mountClaimStep = (spec: StorageApp): string =>
  script(
    stepComment(
      'Mount the PVC in the Deployment',
      'The volume names the PVC, and the mount refers to the volume by its name.',
      mountDocs,
    ),
    mountClaim(spec),
  );

export const showClaim = ({ name, namespace }: Claim): string =>
  withOutput(
    `kubectl get pvc ${name} -n ${namespace}`,
    tableColumns('STATUS', 'VOLUME', 'CAPACITY', 'ACCESS MODES', 'STORAGECLASS'),
  );

export const showMountedClaim = (spec: StorageApp): string =>
  script(showRollout(spec), showClaim(spec.claim), showApp(spec, `${spec.mountPath} from`, 'ClaimName:'));

export const expectSize = (expression: string, size: number, noun: string): CheckCondition => ({
  that: `quantity(${expression}) == quantity("${size}Gi")`,
  expect: `a ${noun} of ${size}Gi`,
  found: expression,
});

export const expectMode = (mode: AccessMode): CheckCondition => ({
  that: `object.spec.accessModes == ["${mode}"]`,
  expect: `the access mode ${mode}`,
});

export const expectClass = (className: string | undefined): CheckCondition => ({
  that: `object.spec.?storageClassName.orValue("") == "${className ?? ''}"`,
  expect: plainText(describeClass(className)),
  found: 'object.spec.?storageClassName.orValue("") == "" ? "no StorageClass" : object.spec.storageClassName',
});

export const expectRequest = ({ size }: Claim): CheckCondition =>
  expectSize('object.spec.resources.requests.storage', size, 'request');

export const expectVolume = (name: string): CheckCondition => ({
  that: `object.spec.?volumeName.orValue("") == "${name}"`,
  expect: 'the PersistentVolume that the task describes',
  found: 'object.spec.?volumeName.orValue("no PersistentVolume")',
});

export const createBoundCheck = (
  { name, namespace }: Claim,
  ...conditions: OptionalItems<CheckCondition>
): TaskCheck & { kind: 'converge' } => ({
  id: 'bound',
  kind: 'converge',
  title: `PVC ${name} is bound as required`,
  why: 'A PVC binds only to an available volume with the same class and volume mode, its access modes, and enough capacity.',
  weight: 40,
  resource: 'persistentvolumeclaims',
  namespace,
  name,
  within: 30,
  hold: 0,
  conditions: [{ that: 'object.status.phase == "Bound"', expect: 'the status Bound' }, ...presentItems(conditions)],
});

/** A condition on the mount `m` at a path of a container. */
export const expectMount = (container: string, path: string, that: string, expect: string): CheckCondition => {
  const here = `mounts(object).filter(m, m.container == "${container}" && m.mountPath == "${path}")`;
  return {
    that: `size(${here}) > 0 && ${here}.all(m, ${that})`,
    expect: `${expect} at ${path} in the container ${container}`,
    found: `size(${here}) > 0 ? describeMount(${here}[0]) : (["nothing is mounted there"] + describeMounts(object)).join("; ")`,
  };
};

export const usesClaim = (name: string): string => `m.volume.claimName == "${name}"`;

export const createMountCheck = (spec: StorageApp): TaskCheck => ({
  ...createRolloutCheck(
    spec,
    {
      title: `${spec.app} runs with the PVC`,
      why: 'A container can use a PVC only through a volume of its Pod and a mount of that volume.',
      weight: 30,
    },
    expectMount(
      spec.app,
      spec.mountPath,
      `${usesClaim(spec.claim.name)} && !m.readOnly && m.subPath == ""`,
      `the whole PVC ${spec.claim.name}, writable,`,
    ),
  ),
  needs: ['class', 'volume', 'bound'],
});

export const protectStorage = (title: string, ...objects: OptionalItems<ProtectedSelection>): TaskCheck =>
  protectObjects(
    title,
    'Deleting or changing storage objects can lose data, and can affect other workloads.',
    15,
    ...objects,
  );

/** Grades the spec of a PVC, whether it is bound or not. */
export const createClaimCheck = ({ name, namespace }: Claim, id: string, ...conditions: CheckCondition[]): TaskCheck =>
  objectCheck(
    { resource: 'persistentvolumeclaims', namespace, name },
    id,
    `PVC ${name} has the required settings`,
    'The settings of a PVC decide which volume it can get.',
    ...conditions,
  );

/** Detects a volume that was provisioned before its class was corrected. */
export function createVolumePolicyCheck(className: string, policy: string): TaskCheck {
  const policies = `objects.filter(v, v.spec.?storageClassName.orValue("") == "${className}" && v.status.phase == "Bound").map(v, v.spec.persistentVolumeReclaimPolicy)`;
  const check = objectCheck(
    { resource: 'persistentvolumes' },
    'class-volumes',
    'Its volumes have the required reclaim policy',
    'A volume keeps the policy that its class had when it was provisioned.',
    {
      that: `${policies}.all(policy, policy == "${policy}")`,
      expect: `a volume with the reclaim policy ${policy}`,
      found: policies,
    },
  );
  return { ...check, weight: 5, kept: true };
}
