// The goal that sets a quota and defaults for a namespace.

import { joinWithAnd } from '#lib/formats/stringFormat.ts';
import type { CheckCondition } from '../../labs/checks/condition.ts';
import {
  asSetting,
  asSlight,
  constraintCheck,
  expectNone,
  expectThat,
  protectObjects,
  type TaskCheck,
} from '../checks.ts';
import { kubernetesDocs } from '../docs.ts';
import { defineGoal } from '../family.ts';
import { coreManifest, type Manifest, namespaceManifest } from '../manifests.ts';
import { namespaceNames } from '../names.ts';
import { applyCommand, proofScript, script, stepComment, taskScript, withOutput } from '../scripts.ts';
import { composeTask, type Subtask } from '../subtasks.ts';
import { code, codeList, paragraph } from '../text.ts';

export type Amounts = Record<string, string>;

export const quotaDocs = kubernetesDocs(
  'Configure Memory and CPU Quotas for a Namespace',
  'tasks/administer-cluster/manage-resources/quota-memory-cpu-namespace',
  'memory cpu quota',
  'Create a ResourceQuota',
);

const quotaKeysDocs = kubernetesDocs('Resource Quotas', 'concepts/policy/resource-quotas', 'resource quotas');

const rangeDocs = kubernetesDocs(
  'Limit Ranges',
  'concepts/policy/limit-range',
  'limit range',
  'LimitRange and admission checks for Pods',
);

export const quotaManifest = (name: string, namespace: string, hard: Amounts): Manifest =>
  coreManifest('ResourceQuota', name, namespace, { spec: { hard } });

/** The keys of a quota, each with an equivalent key, possible amounts, and what it limits. */
const quotaItems = {
  pods: ['count/pods', ['8', '10', '15'], 'the number of Pods'],
  'requests.cpu': ['cpu', ['1500m', '2', '3'], 'the total CPU requests'],
  'requests.memory': ['memory', ['2Gi', '3Gi'], 'the total memory requests'],
  'limits.memory': ['limits.memory', ['4Gi', '6Gi'], 'the total memory limits'],
  'requests.storage': ['requests.storage', ['10Gi', '25Gi'], 'the total storage requests'],
  'services.nodeports': ['services.nodeports', ['2', '3'], 'the number of node ports'],
  'count/deployments.apps': ['count/deployments.apps', ['4', '6'], 'the number of Deployments'],
} as const;

interface LimitsSpec {
  namespace: string;
  quota: { key: keyof typeof quotaItems; amount: string }[];
  range: { defaultRequest: Amounts; default: Amounts; max?: Amounts } | undefined;
}

const describeAmounts = (amounts: Amounts): string =>
  joinWithAnd(Object.entries(amounts).map(([name, amount]) => `${code(amount)} ${name === 'cpu' ? 'CPU' : name}`));

export const hasAmount = (expression: string, amount: string, expect: string): CheckCondition => ({
  that: `quantity(${expression}) == quantity("${amount}")`,
  expect,
  found: `${expression} == "0" ? "not set" : ${expression}`,
});

/** A second object would add limits, or compete with the defaults. */
const forbidOthers = ({ namespace, quota, range }: LimitsSpec): TaskCheck =>
  asSlight(
    protectObjects(
      'No other limits are set in the namespace',
      'All ResourceQuotas and LimitRanges of a namespace apply together.',
      5,
      { resource: 'resourcequotas', namespace, forbidNew: true, ...(quota.length > 0 && { except: ['budget'] }) },
      { resource: 'limitranges', namespace, forbidNew: true, ...(range && { except: ['containers'] }) },
    ),
  );

const otherLimitsEffect = 'An additional limit rejects objects that the namespace is meant to accept.';

const hasNoScope = expectThat(
  '!has(object.spec.scopes) && !has(object.spec.scopeSelector)',
  'a quota for the whole namespace',
  'a quota with a scope',
);

function createQuotaChecks({ namespace, quota }: LimitsSpec): TaskCheck[] {
  const hard = 'object.spec.?hard.orValue({})';
  const required: TaskCheck = {
    id: 'quota',
    kind: 'object',
    title: 'The ResourceQuota has the required limits',
    why: 'A quota limits the totals of a namespace, and only for the keys that it lists.',
    weight: 50,
    resource: 'resourcequotas',
    namespace,
    name: 'budget',
    conditions: quota.flatMap(({ key, amount }) => {
      const [alias, , subject] = quotaItems[key];
      const found = `${hard}[?"${key}"].orValue(${hard}[?"${alias}"].orValue("0"))`;
      return [hasAmount(found, amount, `a limit of ${amount} on ${subject}`), hasNoScope].map((condition) =>
        asSetting(key.replace(/\W/g, '-'), `The ResourceQuota limits ${subject}`, condition),
      );
    }),
  };

  return [
    required,
    asSlight(
      constraintCheck(
        { resource: 'resourcequotas', namespace, name: 'budget' },
        'other-quotas',
        'The ResourceQuota has no other limits',
        otherLimitsEffect,
        { that: `size(${hard}) <= ${quota.length}`, expect: 'no other limits', found: `${hard}.map(key, key)` },
      ),
    ),
  ];
}

function createRangeChecks(namespace: string, range: NonNullable<LimitsSpec['range']>): TaskCheck[] {
  const item = 'object.spec.limits.filter(item, item.type == "Container")';
  const settings =
    'object.spec.limits.map(item, item.filter(field, field != "type").map(field, item[field].map(name, item.type + " " + field + "." + name)).flatten()).flatten()';
  const wanted = Object.keys(range).flatMap((field) => ['cpu', 'memory'].map((name) => `Container ${field}.${name}`));
  const names = { defaultRequest: 'a default request', default: 'a default limit', max: 'a maximum' };
  const required: TaskCheck = {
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
          asSetting(
            field.toLowerCase(),
            `The LimitRange sets ${names[field]}`,
            hasAmount(
              `(${item}.map(item, item.?${field}.?${name}.orValue("0")) + ["0"])[0]`,
              amount,
              `${names[field]} of ${amount} ${name} for each container`,
            ),
          ),
        ),
      ),
    ],
  };

  return [
    required,
    asSlight(
      constraintCheck(
        { resource: 'limitranges', namespace, name: 'containers' },
        'other-ranges',
        'The LimitRange has no other limits or defaults',
        otherLimitsEffect,
        expectNone(`${settings}.filter(each, !(each in ${JSON.stringify(wanted)}))`, 'no other limits or defaults'),
      ),
    ),
  ];
}

function setQuota(spec: LimitsSpec): Subtask {
  const { namespace, quota } = spec;
  const create = (items: LimitsSpec['quota'], target = namespace): string =>
    `kubectl create quota budget -n ${target} --hard=${items.map(({ key, amount }) => `${key}=${amount}`).join(',')}`;
  const limits = quota.map(({ key, amount }) => `${quotaItems[key][2]} to ${code(amount)}`);
  const equivalent = Object.fromEntries(quota.map(({ key, amount }) => [quotaItems[key][0], amount]));
  return {
    id: 'quota',
    steps: [`Create a ResourceQuota named \`budget\` in namespace ${code(namespace)}. Limit ${joinWithAnd(limits)}.`],
    passage: 'quotas#overview',
    checks: createQuotaChecks(spec),
    run: script(
      stepComment(
        'Create the ResourceQuota',
        paragraph(
          '`--hard` takes all limits as `KEY=AMOUNT`.',
          quota.some(({ key }) => key.startsWith('count/')) &&
            'A key of the form `count/RESOURCE.GROUP` limits the number of objects.',
        ),
        quotaKeysDocs,
      ),
      create(quota),
    ),
    verify: withOutput(
      `kubectl describe quota budget -n ${namespace}`,
      '^Resource',
      `^(?:${quota.map(({ key }) => key).join('|')}) `,
    ),
    also: [
      taskScript(
        'manifest',
        'Applies a manifest for the quota, with equivalent keys.',
        applyCommand(quotaManifest('budget', namespace, equivalent)),
      ),
    ],
    wrong: [
      taskScript('namespace', 'You created the ResourceQuota in the `default` namespace.', create(quota, 'default')),
      taskScript('missing-key', 'The ResourceQuota lacks one of the required keys.', create(quota.slice(1))),
      proofScript('extra-key', 'other-quotas', `${create(quota)},secrets=5`),
    ],
    docs: [quotaDocs, quotaKeysDocs],
    hint: `Use \`kubectl create quota\`, and pass ${codeList(quota.map(({ key }) => key))} to \`--hard\`.`,
    explanation: 'A ResourceQuota limits the totals of a namespace, and rejects a new object that would exceed one.',
  };
}

function setRange(namespace: string, range: NonNullable<LimitsSpec['range']>): Subtask {
  const create = (item: typeof range & { min?: Amounts }, target = namespace): string =>
    applyCommand(
      coreManifest('LimitRange', 'containers', target, { spec: { limits: [{ type: 'Container', ...item }] } }),
    );
  return {
    id: 'range',
    steps: [
      paragraph(
        `Create a LimitRange named \`containers\` in namespace ${code(namespace)}.`,
        `By default, each container must request ${describeAmounts(range.defaultRequest)}, and be limited to ${describeAmounts(range.default)}.`,
        range.max && `No container may have limits above ${describeAmounts(range.max)}.`,
      ),
    ],
    passage: 'quotas#overview',
    checks: createRangeChecks(namespace, range),
    run: script(
      stepComment(
        'Write the LimitRange',
        '`defaultRequest` is the default request, and `default` is the default limit.',
        rangeDocs,
      ),
      create(range),
    ),
    verify: withOutput(`kubectl describe limitrange containers -n ${namespace}`, '^(?:Type|Container) '),
    wrong: [
      taskScript('namespace', 'You created the LimitRange in the `default` namespace.', create(range, 'default')),
      taskScript(
        'default-only',
        'The default requests equal the limits, as when only `default` is set.',
        create({ ...range, defaultRequest: {} }),
      ),
      proofScript('minimum', 'other-ranges', create({ ...range, min: { cpu: '10m' } })),
    ],
    docs: [rangeDocs],
    hint: `Write a LimitRange with one item of the type \`Container\`, and set ${codeList(Object.keys(range))}.`,
    explanation: 'This LimitRange applies to each container. Admission adds its defaults to new Pods only.',
  };
}

export const limitsGoal = defineGoal<LimitsSpec>({
  id: 'namespace-limits',
  draw(draw, level) {
    const parts = draw.sample(['quota', 'range'], level === 1 ? 1 : 2);
    const keys = [
      ...draw.sample(['pods', 'requests.cpu', 'requests.memory', 'limits.memory'], 2),
      ...draw.sample(['requests.storage', 'services.nodeports', 'count/deployments.apps'], level - 1),
    ];
    const cpu = draw.pick([50, 100]);
    const memory = draw.pick([64, 128]);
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
  build: (spec) =>
    composeTask([spec.quota.length > 0 && setQuota(spec), spec.range && setRange(spec.namespace, spec.range)], {
      namespace: spec.namespace,
      setup: [namespaceManifest(spec.namespace)],
      verify: stepComment('Verify the limits', 'Each value of the task must be in its own row and column.'),
      constraints: ['Do not set any other limits or defaults in the namespace.'],
      hints: [
        paragraph(
          spec.quota.length > 0 && 'See `kubectl explain resourcequota.spec`.',
          spec.range && 'See `kubectl explain limitrange.spec.limits`.',
        ),
      ],
      checks: [forbidOthers(spec)],
    }),
});
