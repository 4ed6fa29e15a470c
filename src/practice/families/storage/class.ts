// The goal that creates a StorageClass for dynamic provisioning.

import { asSetting, type TaskCheck } from '../checks.ts';
import { appManifest } from '../deployment.ts';
import { kubernetesDocs } from '../docs.ts';
import { defineGoal } from '../family.ts';
import { namespaceManifest } from '../manifests.ts';
import { applyCommand, script, spareScript, stepComment, tableColumns, taskScript, withOutput } from '../scripts.ts';
import { code, gradedBy, paragraph, presentItems, taughtIn } from '../text.ts';
import {
  applyClaim,
  claimDocs,
  classManifest,
  createClaimCheck,
  createMountCheck,
  createVolumePolicyCheck,
  defaultClass,
  describeMountStep,
  describeNewClaim,
  drawClassName,
  drawStorageApp,
  expectClass,
  expectMode,
  expectRequest,
  mountClaim,
  mountClaimStep,
  mountDocs,
  protectStorage,
  provisioner,
  type StorageApp,
  showMountedClaim,
  writeClaim,
} from './volumes.ts';

interface ClassSpec extends StorageApp {
  name: string;
  retains: boolean;
  expands: boolean;
  isDefault: boolean;
  isUsed: boolean;
}

const defaultAnnotation = 'storageclass.kubernetes.io/is-default-class';
const defaultAnnotations = [defaultAnnotation, 'storageclass.beta.kubernetes.io/is-default-class'];
const markDefault = (name: string, isDefault: boolean): string =>
  `kubectl annotate storageclass ${name} ${defaultAnnotation}=${isDefault} --overwrite`;

const applyClass = ({ name, retains, expands }: ClassSpec, fields: object = {}): string =>
  applyCommand(
    classManifest(name, {
      ...(retains && { reclaimPolicy: 'Retain' }),
      ...(expands && { allowVolumeExpansion: true }),
      ...fields,
    }),
  );

function createClassChecks(spec: ClassSpec): TaskCheck[] {
  const { name, retains, expands, isDefault, isUsed, claim } = spec;
  const resource = 'storageclasses.storage.k8s.io';
  const defaults = 'objects.filter(c, isDefaultClass(c)).map(c, c.metadata.name)';
  const expected = isDefault ? name : defaultClass;
  const policy = retains ? 'Retain' : 'Delete';
  return presentItems<TaskCheck>([
    {
      kind: 'object',
      resource,
      name,
      id: 'class',
      title: `StorageClass ${name} has the required provisioner`,
      why: 'A volume gets the settings of its class when it is provisioned, and most of them are immutable in the class.',
      weight: 45,
      conditions: presentItems([
        { that: `object.provisioner == "${provisioner}"`, expect: `the provisioner ${provisioner}` },
        asSetting('binding', 'It has the required binding mode', {
          that: 'object.volumeBindingMode == "WaitForFirstConsumer"',
          expect: 'a binding mode that waits for a Pod',
        }),
        asSetting('reclaim', 'It has the required reclaim policy', {
          that: `object.reclaimPolicy == "${policy}"`,
          expect: `volumes that are ${retains ? 'kept' : 'deleted'} after their PVC is deleted`,
        }),
        expands &&
          asSetting('expansion', 'Its volumes can be expanded', {
            that: 'object.?allowVolumeExpansion.orValue(false) == true',
            expect: 'volumes that can be expanded',
          }),
      ]),
    },
    {
      kind: 'object',
      resource,
      id: 'default',
      title: `${expected} is the only default StorageClass`,
      why: 'A PVC that names no class gets the default one. With several defaults, it gets the newest.',
      weight: 30,
      ...(isDefault
        ? { needs: ['class'], waitsWhile: `objects.all(c, c.metadata.name != "${name}")` }
        : { kept: true }),
      conditions: [{ that: `${defaults} == ["${expected}"]`, expect: `${expected} as the only default class` }],
    },
    isUsed && createVolumePolicyCheck(name, policy),
    isUsed && {
      ...createClaimCheck(claim, 'bound', expectClass(name), expectRequest(claim), expectMode(claim.mode)),
      weight: 35,
    },
    isUsed && createMountCheck(spec),
    protectStorage(`StorageClass ${defaultClass} keeps its settings`, {
      resource,
      name: defaultClass,
      ...(isDefault && { ignore: defaultAnnotations.map((key) => `metadata.annotations.${key}`) }),
    }),
  ]);
}

const explainClass = ({ retains, expands, isDefault }: ClassSpec): string =>
  paragraph(
    '`volumeBindingMode: WaitForFirstConsumer` keeps a PVC Pending until a Pod uses it.',
    retains ? '`reclaimPolicy: Retain` keeps the volume.' : 'The `reclaimPolicy` defaults to `Delete`.',
    expands && '`allowVolumeExpansion: true` allows a PVC to grow.',
    isDefault &&
      `The annotation ${code(defaultAnnotation)} marks a default class. Set it to \`false\` on ${code(defaultClass)}.`,
  );

const classDocs = kubernetesDocs(
  'Storage Classes',
  'concepts/storage/storage-classes',
  'storage class',
  'StorageClass objects',
);

const solveClass = (spec: ClassSpec): string =>
  script(
    stepComment(
      'Write the StorageClass',
      paragraph(
        '`WaitForFirstConsumer` delays provisioning until a Pod uses the PVC.',
        spec.retains ? '`Retain` keeps a released volume.' : 'The reclaim policy defaults to `Delete`.',
      ),
      classDocs,
    ),
    applyClass(spec),
    spec.isDefault &&
      script(
        stepComment(
          'Move the default to the new class',
          'An annotation marks the default class. `kubectl describe` shows its key, which you can copy.',
        ),
        withOutput(`kubectl describe storageclass ${defaultClass}`, '^IsDefaultClass', `(${defaultAnnotation}=true)`),
        markDefault(defaultClass, false),
        markDefault(spec.name, true),
      ),
    spec.isUsed && script(writeClaim(spec.claim, 'It stays Pending until a Pod uses it.'), mountClaimStep(spec)),
    stepComment(
      `Verify the class${spec.isUsed ? ' and the mounted volume' : ' and the default'}`,
      'Compare each column with the task. The table can mark only the newest of several defaults, whereas `describe` shows all.',
    ),
    withOutput(
      'kubectl get storageclass',
      tableColumns('RECLAIMPOLICY', 'VOLUMEBINDINGMODE', spec.expands && 'ALLOWVOLUMEEXPANSION'),
    ),
    `kubectl describe storageclass | grep -E '^(Name|IsDefault)'`,
    spec.isUsed && showMountedClaim(spec),
  );

const listClassSteps = (spec: ClassSpec) => [
  gradedBy(
    `Create a StorageClass named ${code(spec.name)} with the provisioner ${code(provisioner)}. ` +
      `Its volumes must be provisioned only when a Pod needs them, ` +
      `${spec.expands ? 'be expandable, ' : ''}and be ${spec.retains ? 'kept' : 'deleted'} when they are released.`,
    'class*',
  ),
  spec.isDefault &&
    taughtIn('storage-classes#default-storageclass', gradedBy('Make it the only default StorageClass.', 'default')),
  spec.isUsed &&
    gradedBy(
      `Create ${describeNewClaim(spec.claim)} that requests ${code(`${spec.claim.size}Gi`)} of this class with the access mode ${code(spec.claim.mode)}.`,
      'bound',
    ),
  spec.isUsed && describeMountStep(spec),
];

export const classGoal = defineGoal<ClassSpec>({
  id: 'class',
  draw(draw, level) {
    const name = drawClassName(draw);
    const isUsed = level === 3 || (level === 2 && draw.chance());
    return {
      ...drawStorageApp(draw, name),
      name,
      retains: draw.chance(),
      expands: draw.chance(),
      isDefault: level === 3 || (level === 2 && !isUsed),
      isUsed,
    };
  },
  outline: ({ retains, expands, isDefault, isUsed }) => ({
    title: isUsed ? 'Provision a volume from a new StorageClass' : 'Create a StorageClass',
    skills: ['storage-classes', retains && 'reclaim-policies', isUsed && 'persistent-volumes'],
    minutes: 3 + (isDefault ? 2 : 0) + (isUsed ? 4 : 0),
    shape: [retains && 'retain', expands && 'expansion', isDefault && 'default', isUsed && 'claim'],
  }),
  build(spec) {
    const { namespace, name, claim, retains, isDefault, isUsed } = spec;
    const switchDefault = isDefault && script(markDefault(defaultClass, false), markDefault(name, true));
    const use = isUsed && script(applyClaim(claim), mountClaim(spec));
    return {
      ...(isUsed && { namespace, setup: [namespaceManifest(namespace), appManifest(spec)] }),
      docs: [classDocs, isUsed && claimDocs, isUsed && mountDocs],
      task: {
        steps: listClassSteps(spec),
        passage: 'storage-classes#overview',
        constraints: [
          isDefault
            ? `Do not delete ${code(defaultClass)} or change its other settings.`
            : `Do not modify or delete ${code(defaultClass)}, which must remain the only default StorageClass.`,
        ],
      },
      hints: [
        gradedBy(
          '`kubectl explain storageclass` lists the fields. They are at the top level, because a StorageClass has no `spec`.',
          'class',
        ),
        gradedBy(explainClass(spec), 'class', 'default'),
      ],
      checks: createClassChecks(spec),
      solution: solveClass(spec),
      wrong: [
        taskScript(
          'immediate',
          'The class has the default binding mode, `Immediate`, which does not wait for a Pod.',
          applyClass(spec, { volumeBindingMode: undefined }),
          switchDefault,
          use,
        ),
        taskScript(
          'policy',
          'The class has the opposite reclaim policy.',
          applyClass({ ...spec, retains: !retains }),
          switchDefault,
          use,
          isUsed && 'sleep 20',
        ),
        taskScript(
          'two-defaults',
          'You left two classes marked as the default.',
          applyClass(spec),
          markDefault(name, true),
          use,
        ),
        spareScript('bound', applyClass(spec), switchDefault, mountClaim(spec)),
        spareScript('rollout', applyClass(spec), switchDefault, applyClaim(claim)),
      ],
      breaks: { 'two-defaults': ['default'] },
      explanation: [
        'A volume gets the settings of its class when it is provisioned. The provisioner, the reclaim policy and the binding mode of a class are immutable. If several classes are marked as the default, a PVC that names none gets the newest.',
      ],
    };
  },
});
