// The goals about the resources of a namespace: set a quota and defaults, or fit a Deployment into a quota.
import { joinWithAnd } from '#lib/formats/stringFormat.ts';
import type { CheckCondition } from '../../checks/condition.ts';
import { expectNone, expectThat, protectObjects, type TaskCheck } from '../checks.ts';
import {
  awaitApp,
  createRolloutCheck,
  deploymentTarget,
  describeApp,
  drawTaskApp,
  containerNamed,
  type TaskApp,
} from '../deployment.ts';
import { kubernetesDocs } from '../docs.ts';
import { defineGoal, type TaskContent } from '../family.ts';
import { coreManifest, type Manifest, namespaceManifest, toYaml } from '../manifests.ts';
import { clientNames, namespaceNames } from '../names.ts';
import { applyCommand, script, taskScript } from '../scripts.ts';
import { code, codeList, formatLabels, paragraph, presentItems } from '../text.ts';
import { ensureAvailable, recreatedApp } from './placement.ts';

type Amounts = Record<string, string>;

const quotaDocs = kubernetesDocs(
  'Configure Memory and CPU Quotas for a Namespace',
  'tasks/administer-cluster/manage-resources/quota-memory-cpu-namespace',
  'memory cpu quota',
  'Create a ResourceQuota',
);

const quotaManifest = (name: string, namespace: string, hard: Amounts): Manifest =>
  coreManifest('ResourceQuota', name, namespace, { spec: { hard } });

/** The keys of a quota, each with an equivalent key, possible amounts, and the text that follows the amount. */
const quotaItems = {
  pods: ['count/pods', ['8', '10', '15'], 'Pods'],
  'requests.cpu': ['cpu', ['1500m', '2', '3'], 'of CPU requests'],
  'requests.memory': ['memory', ['2Gi', '3Gi'], 'of memory requests'],
  'limits.memory': ['limits.memory', ['4Gi', '6Gi'], 'of memory limits'],
  'requests.storage': ['requests.storage', ['10Gi', '25Gi'], 'of requested storage'],
  'services.nodeports': ['services.nodeports', ['2', '3'], 'node ports'],
  'count/deployments.apps': ['count/deployments.apps', ['4', '6'], 'Deployments'],
} as const;

interface LimitsSpec {
  namespace: string;
  quota: { key: keyof typeof quotaItems; amount: string }[];
  range: { defaultRequest: Amounts; default: Amounts; max?: Amounts } | undefined;
}

const describeAmounts = (amounts: Amounts): string =>
  joinWithAnd(Object.entries(amounts).map(([name, amount]) => `${code(amount)} ${name === 'cpu' ? 'CPU' : name}`));

const hasAmount = (expression: string, amount: string, expect: string): CheckCondition => ({
  that: `quantity(${expression}) == quantity("${amount}")`,
  expect,
  found: `${expression} == "0" ? "not set" : ${expression}`,
});

/** A second object would add limits, or compete with the defaults. */
const forbidOthers = ({ namespace, quota, range }: LimitsSpec): TaskCheck =>
  protectObjects(
    'No other limits are set in the namespace',
    'All ResourceQuotas and LimitRanges of a namespace apply together.',
    5,
    { resource: 'resourcequotas', namespace, forbidNew: true, ...(quota.length > 0 && { except: ['budget'] }) },
    { resource: 'limitranges', namespace, forbidNew: true, ...(range && { except: ['containers'] }) },
  );

function createQuotaCheck({ namespace, quota }: LimitsSpec): TaskCheck {
  const hard = 'object.spec.?hard.orValue({})';
  return {
    id: 'quota',
    kind: 'object',
    title: 'The ResourceQuota has the required limits',
    why: 'A quota limits the totals of a namespace, and only for the keys that it lists.',
    weight: 50,
    resource: 'resourcequotas',
    namespace,
    name: 'budget',
    conditions: [
      ...quota.map(({ key, amount }) =>
        hasAmount(
          `${hard}[?"${key}"].orValue(${hard}[?"${quotaItems[key][0]}"].orValue("0"))`,
          amount,
          `at most ${amount} ${quotaItems[key][2]}`,
        ),
      ),
      { that: `size(${hard}) <= ${quota.length}`, expect: 'no other limits', found: `${hard}.map(key, key)` },
      expectThat(
        '!has(object.spec.scopes) && !has(object.spec.scopeSelector)',
        'a quota for the whole namespace',
        'a quota with a scope',
      ),
    ],
  };
}

function createRangeCheck(namespace: string, range: NonNullable<LimitsSpec['range']>): TaskCheck {
  const item = 'object.spec.limits.filter(item, item.type == "Container")';
  const settings =
    'object.spec.limits.map(item, item.filter(field, field != "type").map(field, item[field].map(name, item.type + " " + field + "." + name)).flatten()).flatten()';
  const wanted = Object.keys(range).flatMap((field) => ['cpu', 'memory'].map((name) => `Container ${field}.${name}`));
  const names = { defaultRequest: 'a default request', default: 'a default limit', max: 'a maximum' };
  return {
    id: 'range',
    kind: 'object',
    title: 'The LimitRange has the required values',
    why: 'Defaults apply to containers that omit a request or a limit, which a quota on that resource would reject.',
    weight: 50,
    resource: 'limitranges',
    namespace,
    name: 'containers',
    conditions: [
      ...(['defaultRequest', 'default', 'max'] as const).flatMap((field) =>
        Object.entries(range[field] ?? {}).map(([name, amount]) =>
          hasAmount(
            `(${item}.map(item, item.?${field}.?${name}.orValue("0")) + ["0"])[0]`,
            amount,
            `${names[field]} of ${amount} ${name} for each container`,
          ),
        ),
      ),
      expectNone(`${settings}.filter(each, !(each in ${JSON.stringify(wanted)}))`, 'no other limits or defaults'),
    ],
  };
}

function createLimits({ namespace, quota, range }: LimitsSpec): string {
  const hard = formatLabels(Object.fromEntries(quota.map(({ key, amount }) => [key, amount])));
  return script(
    quota.length > 0 && `kubectl create quota budget -n ${namespace} --hard=${hard}`,
    range &&
      applyCommand(
        coreManifest('LimitRange', 'containers', namespace, { spec: { limits: [{ type: 'Container', ...range }] } }),
      ),
  );
}

const describeLimitsTask = ({ namespace, quota, range }: LimitsSpec): TaskContent['task'] => ({
  steps: [
    quota.length > 0 &&
      `Create a ResourceQuota named \`budget\` that limits namespace ${code(namespace)} to a total of ${joinWithAnd(quota.map(({ key, amount }) => `${code(amount)} ${quotaItems[key][2]}`))}.`,
    range &&
      paragraph(
        `Create a LimitRange named \`containers\` in namespace ${code(namespace)}.`,
        `By default, each container must request ${describeAmounts(range.defaultRequest)}, and be limited to ${describeAmounts(range.default)}.`,
        range.max && `No container may have limits above ${describeAmounts(range.max)}.`,
      ),
  ],
  constraints: ['Do not set any other limits or defaults in the namespace.'],
});

function listLimitsMistakes(spec: LimitsSpec): TaskContent['wrong'] {
  const { quota, range } = spec;
  return [
    taskScript(
      'default-namespace',
      'You created the limits in the `default` namespace instead of the one that the task names.',
      createLimits({ ...spec, namespace: 'default' }),
    ),
    quota.length > 0 &&
      taskScript(
        'missing-key',
        'The ResourceQuota lacks one of the required keys.',
        createLimits({ ...spec, quota: quota.slice(1) }),
      ),
    range &&
      taskScript(
        'default-only',
        'You set only `default`, so the requests default to the limits.',
        createLimits({ ...spec, range: { ...range, defaultRequest: {} } }),
      ),
  ];
}

export const limitsGoal = defineGoal<LimitsSpec>({
  id: 'namespace-limits',
  draw(draw, level) {
    const parts = draw.sample(['quota', 'range'], level === 1 ? 1 : 2);
    const keys = [
      ...draw.sample(['pods', 'requests.cpu', 'requests.memory', 'limits.memory'], 2),
      ...draw.sample(['requests.storage', 'services.nodeports', 'count/deployments.apps'], level - 1),
    ];
    const [cpu, memory] = [draw.pick([50, 100]), draw.pick([64, 128])];
    const times = (factor: number): Amounts => ({ cpu: `${cpu * factor}m`, memory: `${memory * factor}Mi` });
    return {
      namespace: draw.name(namespaceNames),
      quota: parts.includes('quota') ? keys.map((key) => ({ key, amount: draw.pick(quotaItems[key][1]) })) : [],
      range: parts.includes('range')
        ? { defaultRequest: times(1), default: times(2), ...(draw.chance(level / 3) && { max: times(6) }) }
        : undefined,
    };
  },
  outline: ({ quota, range }) => ({
    title: 'Limit the resources of a namespace',
    skills: ['resources'],
    minutes: 1 + quota.length + (range ? 4 : 0),
    shape: [
      quota.length > 0 && 'quota',
      ...quota.slice(2).map(({ key }) => key),
      range && 'defaults',
      range?.max && 'max',
    ],
  }),
  build(spec) {
    const { namespace, quota, range } = spec;
    const notes = presentItems([
      quota.length > 0 && `The keys of the quota are ${codeList(quota.map(({ key }) => key))}.`,
      range &&
        'In a LimitRange item of the type `Container`, `defaultRequest` is the default request, and `default` is the default limit.',
    ]);
    return {
      namespace,
      docs: [
        quota.length > 0 && quotaDocs,
        range &&
          kubernetesDocs(
            'Limit Ranges',
            'concepts/policy/limit-range',
            'limit range',
            'LimitRange and admission checks for Pods',
          ),
      ],
      setup: [namespaceManifest(namespace)],
      task: describeLimitsTask(spec),
      hints: [
        paragraph(
          quota.length > 0 && 'See `kubectl create quota --help`.',
          range && 'A LimitRange needs a manifest. See `kubectl explain limitrange.spec.limits`.',
        ),
        ...notes,
      ],
      checks: [
        quota.length > 0 && createQuotaCheck(spec),
        range && createRangeCheck(namespace, range),
        forbidOthers(spec),
      ],
      solution: createLimits(spec),
      also: [
        quota.length > 0 &&
          taskScript(
            'manifest',
            'Applies a manifest for the quota, with equivalent keys.',
            createLimits({ ...spec, quota: [] }) || false,
            applyCommand(
              quotaManifest(
                'budget',
                namespace,
                Object.fromEntries(quota.map(({ key, amount }) => [quotaItems[key][0], amount])),
              ),
            ),
          ),
      ],
      wrong: listLimitsMistakes(spec),
      explanation: [paragraph(...notes), 'Admission checks new objects only, so existing Pods are not affected.'],
    };
  },
});

interface QuotaFitSpec extends TaskApp {
  /** The share of one Pod, by the key of the quota. */
  shares: { field: 'requests' | 'limits'; name: 'cpu' | 'memory'; amount: number }[];
  /** Another Deployment, whose one Pod uses twice a share. */
  neighbor: string | undefined;
}

const formatAmount = (name: string, amount: number): string => `${amount}${name === 'cpu' ? 'm' : 'Mi'}`;

const amountsOf = ({ shares }: QuotaFitSpec, field: string, factor: number): Amounts =>
  Object.fromEntries(
    shares
      .filter((share) => share.field === field)
      .map(({ name, amount }) => [name, formatAmount(name, amount * factor)]),
  );

function setResources(spec: QuotaFitSpec, factor = 1): string {
  const flags = ['requests', 'limits']
    .map((field) => `--${field}=${formatLabels(amountsOf(spec, field, factor))}`)
    .filter((flag) => !flag.endsWith('='));
  return `kubectl set resources deployment ${spec.app} -n ${spec.namespace} ${flags.join(' ')}`;
}

function createFitChecks(spec: QuotaFitSpec): TaskCheck[] {
  const { namespace, app, shares, neighbor } = spec;
  const conditions = shares.map(({ field, name, amount }) => {
    // A request defaults to the limit.
    const read = (own: string, fallback: string): string =>
      `${containerNamed(app)}.?resources.?${own}.?${name}.orValue(${fallback})`;
    return hasAmount(
      read(field, read('limits', '"0"')),
      formatAmount(name, amount),
      `an equal share of the available ${field}.${name} on the container`,
    );
  });
  return [
    createRolloutCheck(spec, {
      title: `All replicas of ${app} are available`,
      why: 'A quota rejects Pods that exceed it, and Pods that omit a request or limit that it covers.',
      weight: 35,
    }),
    createRolloutCheck(
      spec,
      {
        id: 'shares',
        title: 'The Pods use the available quota in equal shares',
        why: 'Lower values leave quota unused, and higher values keep the last Pod from being created.',
        weight: 45,
      },
      ...conditions,
    ),
    protectObjects(
      `The quota${neighbor ? ' and the other Deployment are' : ' is'} unchanged`,
      'A quota is a budget that the workloads of a namespace share.',
      15,
      { resource: 'resourcequotas', namespace },
      neighbor !== undefined && deploymentTarget(neighbor, namespace),
    ),
  ];
}

export const quotaFitGoal = defineGoal<QuotaFitSpec>({
  id: 'fit-quota',
  draw(draw, level) {
    const [cpu, memory] = [draw.pick([50, 100, 150]), draw.pick([64, 96, 128])];
    const requests: QuotaFitSpec['shares'] = [
      { field: 'requests', name: 'cpu', amount: cpu },
      { field: 'requests', name: 'memory', amount: memory },
    ];
    const limits: QuotaFitSpec['shares'] =
      level === 3 || draw.chance() ? [{ field: 'limits', name: 'memory', amount: memory * 2 }] : [];
    return {
      ...drawTaskApp(draw, draw.int(3, 4)),
      shares: [...requests, ...limits],
      neighbor: level > 1 ? draw.name(clientNames) : undefined,
    };
  },
  outline: ({ shares, neighbor }) => ({
    title: 'A Deployment cannot create Pods under a quota',
    skills: ['resources'],
    minutes: 2 + shares.length + (neighbor ? 2 : 0),
    shape: [shares.length > 2 && 'limits'],
  }),
  build(spec) {
    const { namespace, replicas, shares, neighbor } = spec;
    const total = replicas + (neighbor ? 2 : 0);
    const hard = Object.fromEntries(
      shares.map(({ field, name, amount }) => [`${field}.${name}`, formatAmount(name, amount * total)]),
    );
    const resources = { requests: amountsOf(spec, 'requests', 2), limits: amountsOf(spec, 'limits', 2) };
    return {
      namespace,
      docs: [quotaDocs],
      setup: [namespaceManifest(namespace), quotaManifest('budget', namespace, hard)],
      files: {
        'app.yaml': toYaml(
          ...presentItems([
            neighbor !== undefined && recreatedApp({ app: neighbor, namespace, replicas: 1 }, {}, { resources }),
            recreatedApp(spec),
          ]),
        ),
      },
      prepare: ['settle', 'kubectl apply -f app.yaml'],
      task: {
        context: [`The ${describeApp(spec)} has no Pods because of a ResourceQuota.`],
        steps: [
          `For each request or limit that the quota covers, divide the ${neighbor ? 'unused' : 'whole'} amount equally among the ${replicas} replicas, and give the container one share.`,
          ensureAvailable(spec),
        ],
        constraints: [`Do not modify the ResourceQuota${neighbor ? ` or the Deployment ${code(neighbor)}` : ''}.`],
      },
      hints: [
        `\`kubectl describe quota -n ${namespace}\` shows what is used and what is allowed.`,
        'Every container must set each request and limit that the quota covers. See `kubectl set resources --help`.',
      ],
      checks: createFitChecks(spec),
      solution: script(`kubectl describe quota -n ${namespace}`, setResources(spec), awaitApp(spec)),
      wrong: [
        taskScript(
          'no-quota',
          'You deleted the quota instead of fitting into it.',
          `kubectl delete quota budget -n ${namespace}`,
          setResources(spec),
        ),
        taskScript(
          'too-high',
          'You gave each Pod twice its share, so only some Pods are created.',
          setResources(spec, 2),
        ),
        taskScript('too-low', 'You gave each Pod half of its share.', setResources(spec, 0.5)),
      ],
      explanation: [
        `A quota rejects Pods that omit a request or limit that it covers. ` +
          `${neighbor ? `After subtracting what ${code(neighbor)} uses, each` : 'Each'} Pod gets ` +
          `${joinWithAnd(shares.map(({ field, name, amount }) => `${code(formatAmount(name, amount))} of ${code(`${field}.${name}`)}`))}.`,
      ],
    };
  },
});
