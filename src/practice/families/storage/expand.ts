// The goal that expands a volume that is in use.
import type { TaskCheck } from '../checks.ts';
import { describeApp } from '../deployment.ts';
import { defineGoal } from '../family.ts';
import { script, stepComment, tableColumns, taskScript, withOutput } from '../scripts.ts';
import { composeTask, type Subtask } from '../subtasks.ts';
import { code, gradedBy, paragraph, presentItems } from '../text.ts';
import { drawNeighbors, findClaimStep, findVolume, listNeighbors, type NeighborsSpec } from './lifecycle.ts';
import {
  type Claim,
  classManifest,
  createBoundCheck,
  drawClassName,
  expectRequest,
  protectStorage,
  volumeDocs,
} from './volumes.ts';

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
      // The class refuses expansion from the start.
      conditions: [setting],
      kept: true,
    },
    protectStorage(
      'The PVC is not recreated, and the objects that the task protects are unchanged',
      { resource: 'persistentvolumeclaims', namespace, name: claim.name, fields: [] },
      { resource: 'persistentvolumeclaims', namespace, except: [claim.name] },
      { resource: 'persistentvolumes' },
      isAllowed && { resource },
    ),
  ]);
}

const solveExpansion = ({ claim, className, isAllowed, isTemporary }: ExpansionSpec, size: number): string =>
  script(
    !isAllowed &&
      script(
        stepComment(
          'Allow expansion in the class',
          'Otherwise, a larger request is rejected. See `kubectl explain storageclass`.',
        ),
        allowExpansion(className, true),
      ),
    stepComment('Raise the request of the PVC'),
    resize(claim, size),
    isTemporary &&
      script(
        stepComment('Disallow further expansions', 'The request that was already accepted stays.'),
        allowExpansion(className, false),
      ),
  );

function expandClaim(spec: ExpansionSpec): Subtask {
  const { claim, neighbor, className, isAllowed, isTemporary, growth } = spec;
  const size = claim.size + growth;
  const expand = (...claims: Claim[]): string =>
    script(
      !isAllowed && allowExpansion(className, true),
      ...claims.map((each) => resize(each, size)),
      isTemporary && allowExpansion(className, false),
    );
  return {
    steps: [
      paragraph(
        `Increase the storage request of its PersistentVolumeClaim (PVC) to ${code(`${size}Gi`)}.`,
        !isAllowed && 'Adjust the settings of its StorageClass as needed.',
      ),
      isTemporary && gradedBy('Afterward, ensure that the StorageClass does not allow further expansions.', 'class'),
    ],
    passage: 'storage-classes#expand-a-volume',
    checks: createExpansionChecks(spec),
    inspect: script(
      findClaimStep(spec),
      withOutput(`kubectl get pvc -n ${claim.namespace}`, tableColumns('CAPACITY', 'STORAGECLASS')),
      withOutput(`kubectl get storageclass ${className}`, tableColumns('ALLOWVOLUMEEXPANSION')),
    ),
    run: solveExpansion(spec, size),
    verify: script(
      `kubectl get pvc ${claim.name} -n ${claim.namespace} -o jsonpath='{.spec.resources.requests.storage}'`,
      isTemporary && withOutput(`kubectl get storageclass ${className}`, tableColumns('ALLOWVOLUMEEXPANSION')),
    ),
    breaks: { 'both-claims': ['constraints'], 'volume-capacity': ['bound', 'constraints'], 'left-open': ['class'] },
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
    docs: [volumeDocs('Expanding Persistent Volumes Claims')],
    hint: paragraph(
      !isAllowed && 'First set `allowVolumeExpansion` in the StorageClass.',
      'Edit `spec.resources.requests.storage` of the PVC.',
    ),
    explanation: paragraph(
      'The API server accepts a larger request only if the class has `allowVolumeExpansion: true`.',
      'The volume keeps its data, and a request cannot be lowered below the capacity.',
    ),
  };
}

export const expandGoal = defineGoal<ExpansionSpec>({
  id: 'expand',
  draw(draw, level) {
    const className = drawClassName(draw);
    const permissions = {
      1: ['allowed'],
      2: ['allowed', 'refused', 'refused', 'temporary'],
      3: ['temporary'],
    } as const;
    const permission = draw.pick(permissions[level]);
    return {
      ...drawNeighbors(draw, className),
      className,
      isAllowed: permission === 'allowed',
      isTemporary: permission === 'temporary',
      growth: draw.int(1, 4),
    };
  },
  outline: ({ isAllowed, isTemporary }) => ({
    title: 'Expand a volume',
    skills: ['storage-classes', 'persistent-volumes'],
    minutes: 3 + Number(!isAllowed) + Number(isTemporary),
    shape: [!isAllowed && 'class', isTemporary && 'restore'],
  }),
  build: (spec) =>
    composeTask([expandClaim(spec)], {
      namespace: spec.namespace,
      setup: [classManifest(spec.className, { allowVolumeExpansion: spec.isAllowed }), ...listNeighbors(spec)],
      context: [
        `The ${describeApp(spec)} needs more storage.`,
        'The volume resizer will be installed later, so the reported capacity will not change yet.',
      ],
      constraints: [
        'Do not recreate the PVC.',
        `Do not modify or delete the other PVC${spec.isAllowed ? ', the StorageClasses' : ''} or any PersistentVolume.`,
      ],
      hints: ['The Deployment names its PVC under `volumes`.'],
      verify: stepComment(
        'Verify the request',
        '`kubectl get pvc` shows the capacity, which changes only after the resizer has run.',
      ),
    }),
});
