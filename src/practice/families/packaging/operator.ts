// The goal `operator`: create a custom resource whose fields the user must look up, and first install its operator.

import { asSetting, expectThat, expectValue } from '../checks.ts';
import { kubernetesDocs } from '../docs.ts';
import { defineGoal, type TaskContent } from '../family.ts';
import { type Manifest, namespaceManifest } from '../manifests.ts';
import { namespaceNames, serverNames } from '../names.ts';
import {
  applyCommand,
  patchCommand,
  script,
  spareScript,
  stepComment,
  tableColumns,
  taskScript,
  withOutput,
} from '../scripts.ts';
import { composeTask, type Subtask } from '../subtasks.ts';
import { code, gradedBy } from '../text.ts';
import {
  addRepository,
  chartVersions,
  createVersionCheck,
  type HelmRelease,
  helmCommand,
  helmLink,
  listReleases,
  prepareRelease,
  repository,
} from './release.ts';

interface OperatorSpec {
  release: HelmRelease;
  operator: 'running' | 'missing' | 'scaled-down';
  /** Whether the custom resource exists, and must be changed. */
  exists: boolean;
  name: string;
  namespace: string;
  members: number;
  seal?: 'transit' | 'pkcs11';
  option?: StoreOption | undefined;
}

const sealMethods = { transit: 'another store', pkcs11: 'a hardware security module' };

/** The field varies as well as its value, so that a retest needs another lookup. */
const storeOptions = [
  { field: 'audit', value: 'stdout', effect: 'log its requests to the container log' },
  { field: 'audit', value: 'syslog', effect: 'log its requests to the system log of the node' },
  { field: 'reads', value: 'consistent', effect: 'serve reads only from the leader' },
  { field: 'reads', value: 'stale', effect: 'serve reads from every member' },
];

type StoreOption = (typeof storeOptions)[number];

const toFields = (option: StoreOption | undefined) => option && { [option.field]: option.value };

const storeManifest = ({ name, namespace, option }: OperatorSpec, members: number, seal?: string): Manifest => ({
  apiVersion: 'keeper.example.com/v1',
  kind: 'Vaultlet',
  metadata: { name, namespace },
  spec: { members, seal, ...toFields(option) },
});

function installOperator({ release }: OperatorSpec): Subtask {
  const install = (version: string): string =>
    script(addRepository, helmCommand('install', { ...release, version }, '--create-namespace --wait'));
  return {
    id: 'operator',
    steps: [
      `Install version ${code(release.version)} of the chart as the release ${code(release.name)} in the new namespace ${code(release.namespace)}.`,
    ],
    passage: 'helm#find-and-install-a-chart',
    checks: [createVersionCheck(release)],
    verify: listReleases(`-n ${release.namespace}`),
    run: script(
      stepComment('Install the operator', '`--wait` returns when its Pod is ready.'),
      install(release.version),
    ),
    wrong: [
      taskScript('latest', 'The release has the latest chart version. `--version` selects another one.', install('')),
    ],
    hint: '`helm install` takes `--version` and `--create-namespace`. The chart also installs the CRD.',
    explanation:
      'The chart installs the CRD, which adds the kind to the API, and the operator, which acts on objects of that kind.',
  };
}

const operatorNote = 'The operator watches this object, and creates or updates the Pods to match it.';

function configureStore(spec: OperatorSpec): Subtask {
  const { name, namespace, members, seal, option, exists } = spec;
  const more = option ? ` Configure it to ${option.effect}.` : '';
  const target = { resource: 'vaultlets.keeper.example.com', namespace, name };
  const settings = `${members} members${seal ? `, and is unsealed (unlocked) automatically by ${sealMethods[seal]}` : ''}`;
  return {
    id: 'store',
    steps: [
      exists
        ? `Change the secret store ${code(name)} in namespace ${code(namespace)} so that it has ${settings}.${more}`
        : `Using the operator's custom resource, create a secret store ${code(name)} in namespace ${code(namespace)} that has ${settings}.${more}`,
    ],
    passage: 'operators#create-a-custom-resource',
    checks: [
      {
        ...target,
        id: 'store',
        kind: 'object',
        needs: ['version'],
        title: 'The custom resource has the required number of members',
        why: 'An operator derives everything that it manages from the spec of the custom resource.',
        weight: 40,
        conditions: [
          expectValue('object.spec.members', members, `${members} members`),
          ...(seal
            ? [
                asSetting(
                  'seal',
                  'The store is unsealed as required',
                  expectValue('object.spec.seal', seal, `unsealing by ${sealMethods[seal]}`),
                ),
              ]
            : []),
          ...(option
            ? [
                asSetting(
                  'option',
                  'The store has the other required setting',
                  expectValue(
                    `object.spec.?${option.field}.orValue("not set")`,
                    option.value,
                    `a store that is set to ${option.effect}`,
                  ),
                ),
              ]
            : []),
        ],
      },
    ],
    inspect: script(
      stepComment('Find the kind and its fields'),
      withOutput("kubectl api-resources | grep -E 'NAME|keeper'", tableColumns('APIVERSION', 'KIND')),
      withOutput(
        'kubectl explain vaultlet.spec',
        '^ {2}members|of members',
        seal && 'seal|shamir|transit|pkcs11',
        option && `${option.field}|${option.value}`,
      ),
    ),
    run: script(
      stepComment(`${exists ? 'Edit' : 'Write'} the custom resource`, operatorNote),
      exists
        ? patchCommand(`vaultlet ${name} -n ${namespace} --type=merge`, {
            spec: { members, seal, ...toFields(option) },
          })
        : applyCommand(storeManifest(spec, members, seal)),
    ),
    wrong: [
      taskScript(
        'members',
        'You set the wrong number of members.',
        applyCommand(storeManifest(spec, members + 1, seal)),
      ),
      seal
        ? taskScript('seal', 'The field for unsealing has its default.', applyCommand(storeManifest(spec, members)))
        : taskScript(
            'namespace',
            'You used the `default` namespace instead of the one that the task names.',
            applyCommand(storeManifest({ ...spec, namespace: 'default' }, members)),
          ),
    ],
    hint: '`kubectl explain KIND.spec` documents the fields of a custom resource.',
    explanation: [],
  };
}

const startOperator = ({ namespace, release }: OperatorSpec): string =>
  script(
    stepComment(
      'Check whether the operator acts on the store',
      'The status does not follow the spec, and the Deployment of the operator has no replicas.',
    ),
    'sleep 10',
    `kubectl get vaultlets -n ${namespace}`,
    `kubectl get deployments -n ${release.namespace}`,
    `operator=$(kubectl get deployments -n ${release.namespace} -o jsonpath='{.items[0].metadata.name}')`,
    stepComment('Start the operator'),
    `kubectl scale deployment $operator -n ${release.namespace} --replicas=1`,
  );

function ensureReady(spec: OperatorSpec): Subtask {
  const { name, namespace, operator, exists, release } = spec;
  const isDown = operator === 'scaled-down';
  return {
    id: 'ready',
    steps: ['Ensure that the operator reports the store as `Ready`, with all of its members.'],
    passage: 'operators#check-the-status',
    checks: [
      {
        id: 'ready',
        kind: 'converge',
        ...(exists ? { kept: !isDown } : { needs: ['*'] }),
        title: 'The operator reports the store as Ready',
        why: 'The API server only stores a custom resource. Nothing happens unless its operator is running.',
        weight: 30,
        resource: 'vaultlets.keeper.example.com',
        namespace,
        name,
        with: { operators: { resource: 'deployments.apps', selector: 'app.kubernetes.io/name=keeper' } },
        within: 90,
        conditions: [
          expectThat(
            'operators.exists(d, replicas(d).available > 0)',
            'a status that the operator maintains',
            'the operator is not running',
          ),
          expectValue('object.?status.?phase.orValue("no status")', 'Ready', 'the phase Ready'),
          {
            that: 'object.?status.?ready.orValue("no status") == string(object.spec.members) + "/" + string(object.spec.members)',
            expect: 'all members ready',
          },
        ],
      },
    ],
    run: isDown ? startOperator(spec) : '',
    verify: script(
      'sleep 45',
      `kubectl get vaultlets -n ${namespace}`,
      `kubectl get vaultlet ${name} -n ${namespace} -o jsonpath='{.spec}'`,
    ),
    wrong: [
      spareScript('ready', `kubectl scale deployments --all -n ${release.namespace} --replicas=0`),
      isDown &&
        taskScript(
          'no-operator',
          'The operator is not running, so nothing acts on the custom resource.',
          `kubectl get vaultlets -n ${namespace}`,
        ),
    ],
    hint: 'If the status of a custom resource does not change, check the Pod of its operator.',
    explanation:
      'The API server only stores a custom resource. Its operator creates the Pods, and reports them in the status.',
  };
}

function buildOperatorTask(spec: OperatorSpec): TaskContent {
  const { release, operator, namespace, exists } = spec;
  const isMissing = operator === 'missing';
  return composeTask([isMissing && installOperator(spec), configureStore(spec), ensureReady(spec)], {
    profile: 'solo',
    verify: stepComment(
      'Verify that the store becomes Ready',
      'It also becomes Ready with other settings, so compare them with the task.',
    ),
    namespace,
    context: [
      isMissing
        ? `The chart \`keeper\` in the Helm repository ${code(repository)} installs an operator that manages secret stores.`
        : `The operator in namespace ${code(release.namespace)} manages secret stores through a custom resource in the API group \`keeper.example.com\`.`,
    ],
    docs: [
      kubernetesDocs(
        'Extend the Kubernetes API with CustomResourceDefinitions',
        'tasks/extend-kubernetes/custom-resources/custom-resource-definitions',
        'customresourcedefinition',
        'Create custom objects',
      ),
      isMissing && helmLink('install'),
    ],
    hints: [gradedBy('`kubectl api-resources` lists the kinds that the installed CRDs define.', 'store')],
    setup: [namespaceManifest(namespace)],
    ...(exists && { files: { 'store.yaml': JSON.stringify(storeManifest({ ...spec, option: undefined }, 1)) } }),
    prepare: [
      !isMissing && prepareRelease(release),
      'settle',
      exists && 'kubectl apply -f store.yaml',
      'settle',
      operator === 'scaled-down' &&
        `kubectl scale deployment -n ${release.namespace} -l app.kubernetes.io/name=keeper --replicas=0`,
    ],
  });
}

export const operatorGoal = defineGoal<OperatorSpec>({
  id: 'operator',
  draw(draw, level) {
    const operator =
      level === 1 ? 'running' : draw.pick(level === 2 ? ['missing', 'missing', 'running'] : ['scaled-down']);
    return {
      release: {
        name: 'keeper',
        namespace: 'keeper-system',
        chart: 'keeper',
        version: chartVersions.keeper[draw.pick([0, 1])],
        values: [],
      },
      operator,
      exists: operator !== 'missing' && draw.chance(),
      name: draw.name(serverNames),
      namespace: draw.name(namespaceNames),
      members: draw.int(2, 3),
      ...(level > 1 && { seal: draw.pick(['transit', 'pkcs11']), option: draw.pick(storeOptions) }),
    };
  },
  outline: ({ operator, exists, seal }) => ({
    title:
      operator === 'missing'
        ? 'Install an operator and use its CRD'
        : `${exists ? 'Change' : 'Create'} a custom resource for an operator`,
    skills: ['crds', 'api-discovery', operator === 'missing' && 'helm'],
    minutes: operator === 'running' ? 4 : 7,
    shape: [operator, exists && 'change', seal && 'seal'],
  }),
  build: buildOperatorTask,
});
