// The goals that bind a PVC to an available volume: a particular one, or one that a faulty PVC misses.

import type { CheckCondition } from '../../labs/checks/condition.ts';
import type { PassageId } from '../../labs/pages/references.ts';
import { expectNone, expectThat, expectValue, type TaskCheck } from '../checks.ts';
import { appArguments, deploymentTarget, describeApp, showRollout } from '../deployment.ts';
import { defineGoal, type TaskContent, type TaskScript } from '../family.ts';
import { namespaceManifest } from '../manifests.ts';
import { neutralNames, teamNames } from '../names.ts';
import { applyCommand, script, spareScript, stepComment, tableColumns, taskScript, withOutput } from '../scripts.ts';
import { code, formatLabels, gradedBy, paragraph, taughtIn } from '../text.ts';
import {
  applyClaim,
  type Claim,
  claimManifest,
  clearClaimRef,
  createBoundCheck,
  createClaimCheck,
  createMountCheck,
  deleteClaim,
  describeNewClaim,
  drawClassName,
  drawStorageApp,
  emptyClassNote,
  expectRequest,
  expectVolume,
  hostPathSource,
  mountedApp,
  protectStorage,
  type StorageApp,
  showClaim,
  type Volume,
  volumeDocs,
  volumeManifest,
  writeClaim,
} from './volumes.ts';

export const volumeFor = ({ size, mode, className, isBlock = false }: Claim, name: string): Volume => ({
  name,
  size,
  mode,
  className,
  isBlock,
  source: hostPathSource(`/mnt/${name}`),
});

const protectVolumes = () =>
  protectStorage('The PersistentVolumes are unchanged', { resource: 'persistentvolumes', forbidNew: true });

/** `protectVolumes` ignores `claimRef`, which the controller sets. The controller also annotates the volume. */
const unreservedCheck: TaskCheck = {
  id: 'unreserved',
  kind: 'object',
  title: 'No PersistentVolume is reserved manually',
  why: 'Setting a claimRef modifies the volume, and a PVC can select its volume without that.',
  weight: 5,
  kept: true,
  resource: 'persistentvolumes',
  conditions: [
    expectNone(
      'objects.filter(v, has(v.spec.claimRef) && ["bound-by-controller", "provisioned-by"].all(a, ' +
        '!v.metadata.?annotations[?"pv.kubernetes.io/" + a].hasValue())).map(v, "spec.claimRef of " + v.metadata.name)',
      'no claimRef without the annotation pv.kubernetes.io/bound-by-controller',
    ),
  ],
};

/** A volume that is bound again has no trace of this edit, so only its history shows it. */
const createReleaseCheck = ({ name, namespace }: Claim, volume: string): TaskCheck => ({
  id: 'not-freed',
  kind: 'history',
  title: 'No released PersistentVolume is freed manually',
  why: 'Removing the claimRef of a released volume modifies it, and gives its data to the next PVC.',
  weight: 2,
  resource: 'persistentvolumes',
  name: volume,
  with: { claim: { resource: 'persistentvolumeclaims', namespace, name } },
  always: [
    expectThat(
      'object == null || object.?status.?phase.orValue("") != "Released" || ' +
        '!(object.spec.?claimRef.?uid.orValue("") in ["", claim == null ? "" : claim.metadata.uid])',
      'the claimRef that the controller has set',
      'it was removed or replaced',
    ),
  ],
});

interface SelectionSpec extends StorageApp {
  /** What identifies the volume in the task. */
  criterion: 'name' | 'labels' | 'single-pod' | 'block';
  names: [target: string, rival: string];
  labels: Record<string, string>;
}

/** The rival is smaller, so a PVC that does not exclude it binds to it. */
function planSelection({ claim, criterion, names: [name, rivalName], labels }: SelectionSpec) {
  const own: Claim = {
    ...claim,
    ...{
      name: { volumeName: name },
      labels: { selector: labels },
      'single-pod': { mode: 'ReadWriteOncePod' as const },
      block: { isBlock: true },
    }[criterion],
  };
  const withSource = (volume: Volume): Volume => ({
    ...volume,
    source: { csi: { driver: 'disk.example.com', volumeHandle: volume.name } },
  });
  const volumes = [
    { ...volumeFor(own, name), size: claim.size + 2, labels },
    { ...volumeFor(claim, rivalName), labels: { ...labels, stage: 'test' } },
  ];
  return { own, volumes: volumes.map(withSource).sort((a, b) => (a.name < b.name ? -1 : 1)) };
}

const selectionNotes: Record<SelectionSpec['criterion'], string> = {
  name: '`volumeName` selects a volume, but the class and the access mode must still match.',
  labels: '`selector.matchLabels` limits the candidates, but the class and the access mode must still match.',
  'single-pod': '`ReadWriteOncePod` allows one Pod. `ReadWriteOnce` allows one node, and so any number of Pods on it.',
  block: '`volumeMode: Block` requests a raw device. The default, `Filesystem`, does not match such a volume.',
};

function describeCriterion({ criterion, names: [name], labels }: SelectionSpec): string {
  return {
    name: `Ensure that it is bound to the existing PersistentVolume ${code(name)}.`,
    labels: `Use a label selector to bind it to the existing PersistentVolume that has the labels ${code(formatLabels(labels))}.`,
    'single-pod': 'Ensure that it is bound to the existing PersistentVolume that only one Pod at a time can use.',
    block: 'Ensure that it is bound to the existing PersistentVolume that provides a raw block device.',
  }[criterion];
}

/** It fails only together with the status, as one of its causes. */
const expectVolumeMode = ({ isBlock }: Claim): CheckCondition => ({
  ...expectValue(
    'object.spec.volumeMode',
    isBlock ? 'Block' : 'Filesystem',
    'the volume mode of that PersistentVolume',
  ),
  why: 'A PVC binds only to a volume with the same volumeMode, which defaults to Filesystem.',
});

function expectSelector(labels: Record<string, string>): CheckCondition {
  const selects = (own: object): string => `selects(object.spec.selector, ${JSON.stringify(own)})`;
  return {
    that: `has(object.spec.selector) && ${selects(labels)} && !${selects({ ...labels, stage: 'test' })}`,
    expect: 'a selector that matches only this volume',
    found: 'has(object.spec.selector) ? describeRequirements(object.spec.selector).join(", ") : "no selector"',
  };
}

const reserveVolume = (claim: Claim, volume: string): TaskScript =>
  taskScript(
    'claim-ref',
    'You reserved the volume with a `claimRef`, which modifies it.',
    `kubectl patch pv ${volume} -p '${JSON.stringify({ spec: { claimRef: { namespace: claim.namespace, name: claim.name } } })}'`,
    applyClaim(claim),
  );

const solveSelection = (spec: SelectionSpec, own: Claim): string =>
  script(
    stepComment(
      'Find the volume, its class and its access mode',
      paragraph(
        `The task describes ${code(spec.names[0])}.`,
        `Its access mode, ${own.mode === 'ReadWriteOnce' ? 'RWO' : 'RWOP'}, is short for ${code(own.mode)}.`,
        !own.className && 'It has no class.',
      ),
    ),
    withOutput(
      `kubectl get pv${own.isBlock ? ' -o wide' : ''}${own.selector ? ' --show-labels' : ''}`,
      tableColumns('ACCESS MODES', 'STORAGECLASS', own.isBlock && 'VOLUMEMODE', own.selector && 'LABELS'),
    ),
    writeClaim(own, selectionNotes[spec.criterion]),
    stepComment(
      'Verify that the PVC is bound to that volume',
      'A PVC can get the right volume by chance, so also read how it selects one.',
    ),
    'sleep 5',
    `kubectl get pvc ${own.name} -n ${own.namespace} -o jsonpath='{.spec.resources} {.spec.selector} {.spec.volumeName}'`,
    showClaim(own),
  );

const criterionPassages: Record<SelectionSpec['criterion'], PassageId> = {
  name: 'persistent-volumes#bind-to-a-specific-volume',
  labels: 'persistent-volumes#bind-to-a-specific-volume',
  'single-pod': 'access-modes#overview',
  block: 'persistent-volumes#overview',
};

const listSelectionSteps = (spec: SelectionSpec) => [
  gradedBy(`Create ${describeNewClaim(spec.claim)} that requests ${code(`${spec.claim.size}Gi`)}.`, 'request'),
  taughtIn(criterionPassages[spec.criterion], describeCriterion(spec)),
];

export const selectGoal = defineGoal<SelectionSpec>({
  id: 'select',
  levels: [1, 2],
  draw: (draw, level) => ({
    ...drawStorageApp(draw, level > 1 && draw.chance() ? '' : drawClassName(draw)),
    criterion: draw.pick(level === 1 ? ['name', 'single-pod'] : ['name', 'labels', 'labels', 'single-pod', 'block']),
    names: [`pv-${draw.name(neutralNames)}`, `pv-${draw.name(neutralNames)}`],
    labels: { team: draw.name(teamNames), stage: 'production' },
  }),
  outline: ({ criterion, claim }) => ({
    title: 'Claim a particular PersistentVolume',
    skills: criterion === 'single-pod' ? ['access-modes', 'persistent-volumes'] : ['persistent-volumes'],
    minutes: claim.className ? 4 : 5,
    shape: [criterion, !claim.className && 'no-class'],
  }),
  build(spec) {
    const {
      namespace,
      claim,
      criterion,
      names: [name, rival],
      labels,
    } = spec;
    const { own, volumes } = planSelection(spec);
    const notes = paragraph(selectionNotes[criterion], !claim.className && emptyClassNote);
    return {
      hidesFault: true,
      symptoms: [
        { passage: 'persistent-volumes#overview', tutorial: 'storage', checks: ['request'] },
        { passage: criterionPassages[spec.criterion], tutorial: 'storage' },
      ],
      namespace,
      docs: [volumeDocs('PersistentVolumeClaims')],
      setup: [namespaceManifest(namespace), ...volumes.map(volumeManifest)],
      task: {
        steps: listSelectionSteps(spec),
        passage: 'persistent-volumes#overview',
        constraints: ['Do not create, modify or delete any PersistentVolume.'],
      },
      hints: [
        'Inspect the volumes with `kubectl get pv -o wide --show-labels` first. A volume that was bound by mistake does not become available again by itself.',
        notes,
      ],
      checks: [
        {
          ...createBoundCheck(
            own,
            expectVolume(name),
            expectVolumeMode(own),
            criterion === 'labels' && expectSelector(labels),
          ),
          weight: 60,
          needs: ['request'],
        },
        unreservedCheck,
        createClaimCheck(claim, 'request', expectRequest(claim)),
        protectVolumes(),
      ],
      solution: solveSelection(spec, own),
      also: [
        criterion !== 'name' &&
          taskScript('volume-name', 'Also names the volume.', applyClaim({ ...own, volumeName: name })),
      ],
      wrong: [
        taskScript('any-volume', 'The PVC also matches another volume, and was bound to that one.', applyClaim(claim)),
        taskScript(
          'default-class',
          'The PVC has the default class, so it stays Pending.',
          applyClaim({ ...own, className: undefined }),
        ),
        reserveVolume(own, name),
        spareScript('request', applyClaim({ ...own, size: own.size + 1 })),
      ],
      breaks: { '*': ['bound'], 'claim-ref': ['constraints'] },
      explanation: [
        `The class and the access mode must always match. A less specific PVC binds to ${code(rival)} instead of ${code(name)}, because that is the smallest volume that matches it.`,
      ],
    };
  },
});

const claimFaults = {
  class: 'The PVC names a different StorageClass than the volume.',
  mode: 'The PVC requests an access mode that the volume does not have.',
  size: 'The PVC requests more than the capacity of the volume.',
  selector: 'The PVC has a selector that does not match the labels of the volume.',
};

interface ClaimRepairSpec extends StorageApp {
  volume: string;
  faults: (keyof typeof claimFaults)[];
}

const breakClaim = (claim: Claim, faults: ClaimRepairSpec['faults']): Claim => ({
  ...claim,
  ...(faults.includes('class') && { className: 'standard' }),
  ...(faults.includes('mode') && { mode: 'ReadWriteMany' }),
  ...(faults.includes('size') && { size: claim.size * 10 }),
  ...(faults.includes('selector') && { selector: { tier: 'gold' } }),
});

function describeRepairTask(spec: ClaimRepairSpec): TaskContent['task'] {
  const { claim, volume } = spec;
  return {
    context: [
      `The Pod of the ${describeApp(spec)} is Pending, because its PersistentVolumeClaim (PVC) ${code(claim.name)} is not bound.`,
    ],
    steps: [
      `Fix or replace the PVC so that it is bound to the PersistentVolume ${code(volume)}. Keep its name.`,
      gradedBy('Ensure that the Pod is running.', 'rollout'),
    ],
    passage: 'persistent-volumes#if-a-pvc-stays-pending',
    constraints: ['Do not modify the Deployment.', 'Do not create, modify or delete any PersistentVolume.'],
  };
}

function solveRepair(spec: ClaimRepairSpec): string {
  const { claim, volume, faults } = spec;
  const hasSelector = faults.includes('selector');
  return script(
    stepComment(
      'Compare the PVC with the volume',
      paragraph(
        'A PVC binds only if its class, access modes, size and selector all fit.',
        ...faults.map((fault) => claimFaults[fault]),
      ),
    ),
    withOutput(
      `kubectl get pvc ${claim.name} -n ${claim.namespace} -o yaml`,
      '^  (?:accessModes|storageClassName|selector):',
      '^  - Read',
      '^ +(?:resources|requests|storage):',
      hasSelector && '^ +(?:matchLabels|tier):',
    ),
    withOutput(
      `kubectl get pv ${volume}${hasSelector ? ' --show-labels' : ''}`,
      tableColumns('CAPACITY', 'ACCESS MODES', 'STORAGECLASS', hasSelector && 'LABELS'),
    ),
    stepComment('Delete the PVC', 'These fields are immutable. The PVC was never bound, so no data is lost.'),
    deleteClaim(claim),
    writeClaim(claim, 'Use the values of the volume.'),
    stepComment('Verify that the PVC is bound and the Pod runs'),
    showRollout(spec),
    showClaim(claim),
    `kubectl get pods -n ${claim.namespace}`,
  );
}

export const repairGoal = defineGoal<ClaimRepairSpec>({
  id: 'repair',
  draw: (draw, level) => ({
    ...drawStorageApp(draw, level > 1 && draw.chance(0.4) ? '' : drawClassName(draw)),
    volume: `pv-${draw.name(neutralNames)}`,
    faults: draw.sample(['class', 'mode', 'size', 'selector'], level),
  }),
  outline: ({ faults }) => ({
    title: 'A PersistentVolumeClaim stays Pending',
    skills: ['persistent-volumes', faults.includes('mode') && 'access-modes'],
    minutes: 4 + faults.length,
    shape: [],
    causes: faults,
  }),
  build(spec) {
    const { app, namespace, claim, volume, faults } = spec;
    const replace = (fixed: Claim): string => script(deleteClaim(claim), applyClaim(fixed));
    const misplaced = { ...claim, namespace: 'default' };
    const causes = paragraph(...faults.map((fault) => claimFaults[fault]), !claim.className && emptyClassNote);
    return {
      hidesFault: true,
      symptoms: [{ passage: 'persistent-volumes#if-a-pvc-stays-pending', tutorial: 'storage' }],
      namespace,
      docs: [volumeDocs('PersistentVolumeClaims')],
      setup: [
        namespaceManifest(namespace),
        volumeManifest({ ...volumeFor(claim, volume), labels: { tier: 'silver' } }),
        claimManifest(breakClaim(claim, faults)),
        mountedApp(spec),
      ],
      task: describeRepairTask(spec),
      hints: [
        'Compare the class, access modes, size and selector of the PVC with the volume.',
        'The requirements of an unbound PVC are immutable, so delete the PVC and create it again.',
        causes,
      ],
      checks: [
        createBoundCheck(claim, expectVolume(volume)),
        { ...unreservedCheck, weight: 3 },
        createReleaseCheck(claim, volume),
        createMountCheck(spec),
        protectStorage(
          'The volume and the Deployment are unchanged',
          { resource: 'persistentvolumes', forbidNew: true },
          { ...deploymentTarget(app, namespace), allowRecreate: true },
        ),
      ],
      solution: solveRepair(spec),
      also: [taskScript('volume-name', 'Names the volume in the new PVC.', replace({ ...claim, volumeName: volume }))],
      wrong: [
        taskScript(
          'default-class',
          'The PVC has the default class, so a new and empty volume is provisioned.',
          replace({ ...claim, className: undefined }),
        ),
        taskScript(
          'changed-volume',
          'You recreated the volume to match the PVC.',
          `kubectl delete pv ${volume}`,
          applyCommand(volumeManifest({ ...volumeFor(breakClaim(claim, faults), volume), labels: { tier: 'gold' } })),
        ),
        { ...reserveVolume(claim, volume), run: script(deleteClaim(claim), reserveVolume(claim, volume).run) },
        taskScript(
          'freed-volume',
          'A PVC in the wrong namespace took the volume, and you modified the volume to free it.',
          replace(misplaced),
          'sleep 20',
          deleteClaim(misplaced),
          'sleep 5',
          clearClaimRef(volume),
          applyClaim(claim),
        ),
        faults.length > 1 &&
          taskScript(
            'one-cause',
            'You fixed only some of the differences between the PVC and the volume.',
            replace(breakClaim(claim, faults.slice(-1))),
          ),
        {
          ...spareScript('rollout', replace(claim), `kubectl scale ${appArguments(spec)} --replicas=0`),
          breaks: ['rollout', 'constraints'],
        },
      ],
      breaks: { 'changed-volume': ['constraints'], 'freed-volume': ['constraints'], 'claim-ref': ['constraints'] },
      explanation: [
        'A PVC stays Pending if a single one of its requirements does not fit, so compare all of them. The Pod needs no change: it is scheduled as soon as the PVC is bound.',
      ],
    };
  },
});
