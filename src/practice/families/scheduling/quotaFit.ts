// The goal that fits a Deployment into the quota of its namespace.

import { protectObjects, type TaskCheck } from '../checks.ts';
import {
  appArguments,
  containerNamed,
  createRolloutCheck,
  deploymentTarget,
  describeApp,
  drawTaskApp,
  showRollout,
  type TaskApp,
} from '../deployment.ts';
import { defineGoal } from '../family.ts';
import { namespaceManifest, toYaml } from '../manifests.ts';
import { clientNames } from '../names.ts';
import { script, stepComment, taskScript, withOutput } from '../scripts.ts';
import { composeTask, type Subtask } from '../subtasks.ts';
import { code, gradedBy, paragraph, presentItems } from '../text.ts';
import { ensureAvailable, fewerReplicasScript, recreatedApp } from './placement.ts';
import { type Amounts, hasAmount, quotaDocs, quotaManifest } from './quotas.ts';

interface QuotaFitSpec extends TaskApp {
  /** The share of one Pod, by the key of the quota. */
  shares: { field: 'requests' | 'limits'; name: 'cpu' | 'memory'; amount: number }[];
  /** Another Deployment, whose one Pod uses twice a share. */
  neighbor: string | undefined;
}

const formatAmount = (name: string, amount: number | string): string => `${amount}${name === 'cpu' ? 'm' : 'Mi'}`;

const amountsOf = ({ shares }: QuotaFitSpec, field: string, factor: number): Amounts =>
  Object.fromEntries(
    shares
      .filter((share) => share.field === field)
      .map(({ name, amount }) => [name, formatAmount(name, amount * factor)]),
  );

/** The size of the quota, in shares. */
const countShares = ({ replicas, neighbor }: QuotaFitSpec): number => replicas + (neighbor ? 2 : 0);

/** `convert` returns the amount to set, which may be a shell variable. */
function setResources(spec: QuotaFitSpec, convert: (share: QuotaFitSpec['shares'][number]) => number | string): string {
  const flags = ['requests', 'limits'].flatMap((field) => {
    const own = spec.shares.filter((share) => share.field === field);
    const pairs = own.map((share) => `${share.name}=${formatAmount(share.name, convert(share))}`);
    return own.length > 0 ? `--${field}=${pairs.join(',')}` : [];
  });
  return `kubectl set resources ${appArguments(spec)} ${flags.join(' ')}`;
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
    {
      ...createRolloutCheck(spec, {
        title: `All replicas of ${app} are available`,
        why: 'A quota rejects Pods that exceed it, and Pods that lack a CPU or memory value that it covers.',
        weight: 35,
      }),
      needs: ['shares'],
    },
    {
      kind: 'object',
      ...deploymentTarget(app, namespace),
      id: 'shares',
      title: 'The Pods use the available quota in equal shares',
      why: 'Lower values leave quota unused, and higher values keep the last Pod from being created.',
      weight: 45,
      conditions,
    },
    protectObjects(
      `The quota${neighbor ? ' and the other Deployment are' : ' is'} unchanged`,
      'A quota is a budget that the workloads of a namespace share.',
      15,
      { resource: 'resourcequotas', namespace },
      neighbor !== undefined && deploymentTarget(neighbor, namespace),
    ),
  ];
}

function fitQuota(spec: QuotaFitSpec): Subtask {
  const { namespace, replicas, shares, neighbor } = spec;
  const calculations = shares.map(({ field, name, amount }) => {
    const [total, used] = [countShares(spec), 2].map((factor) => formatAmount(name, amount * factor));
    return `${code(`${field}.${name}`)}: ${neighbor ? `(${total} − ${used})` : total} / ${replicas} = ${formatAmount(name, `\${${field}_${name}}`)}`;
  });
  const showQuota = withOutput(`kubectl describe quota -n ${namespace}`, '^(?:Resource|requests|limits)');
  return {
    steps: [
      paragraph(
        'Set the requests and limits that the quota covers on the container.',
        `Together, the ${replicas} replicas must use exactly ${neighbor ? 'what is left of the quota' : 'the whole quota'}.`,
      ),
      gradedBy(ensureAvailable(spec), 'rollout'),
    ],
    passage: 'quotas#overview',
    checks: createFitChecks(spec),
    inspect: script(
      stepComment('See what the quota covers', 'Each Pod must set every request and limit in this list.'),
      showQuota,
    ),
    run: script(
      stepComment(
        'Give each replica an equal share',
        `Divide what is unused by ${replicas}, with 1 CPU = 1000m and 1Gi = 1024Mi. ${calculations.join('; ')}.`,
      ),
      ...shares.map(
        ({ field, name, amount }) =>
          `${field}_${name}=$(((${amount * countShares(spec)} - ${neighbor ? amount * 2 : 0}) / ${replicas}))`,
      ),
      setResources(spec, ({ field, name }) => `\${${field}_${name}}`),
    ),
    verify: script(showRollout(spec), showQuota),
    wrong: [
      taskScript(
        'too-high',
        'You gave each Pod twice its share, so only some Pods are created.',
        setResources(spec, ({ amount }) => amount * 2),
      ),
      taskScript(
        'too-low',
        'You gave each Pod half of its share.',
        setResources(spec, ({ amount }) => amount / 2),
      ),
      fewerReplicasScript(
        spec,
        setResources(spec, ({ amount }) => amount),
      ),
    ],
    docs: [quotaDocs],
    hint: 'Divide each unused amount by the number of replicas. See `kubectl set resources --help`.',
    explanation:
      'A quota rejects Pods that lack a CPU or memory value that it covers. The Deployment itself is accepted, so look for the error in the events of its ReplicaSet.',
  };
}

export const quotaFitGoal = defineGoal<QuotaFitSpec>({
  id: 'fit-quota',
  draw(draw, level) {
    const cpu = draw.pick([50, 100, 150]);
    const memory = draw.pick([64, 96, 128]);
    const requests: QuotaFitSpec['shares'] = [
      { field: 'requests', name: 'cpu', amount: cpu },
      { field: 'requests', name: 'memory', amount: memory },
    ];
    const limits = draw.sample<QuotaFitSpec['shares'][number]>(
      [
        { field: 'limits', name: 'cpu', amount: cpu * 2 },
        { field: 'limits', name: 'memory', amount: memory * 2 },
      ],
      draw.int(level === 3 ? 1 : 0, level === 1 ? 1 : 2),
    );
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
    shape: shares.map(({ field, name }) => field === 'limits' && `limits.${name}`),
  }),
  build(spec) {
    const { namespace, shares, neighbor } = spec;
    const hard = Object.fromEntries(
      shares.map(({ field, name, amount }) => [`${field}.${name}`, formatAmount(name, amount * countShares(spec))]),
    );
    const resources = { requests: amountsOf(spec, 'requests', 2), limits: amountsOf(spec, 'limits', 2) };
    const apps = [
      neighbor !== undefined && recreatedApp({ app: neighbor, namespace, replicas: 1 }, {}, { resources }),
      recreatedApp(spec),
    ];
    return composeTask([fitQuota(spec)], {
      namespace,
      verify: stepComment('Verify that all replicas run and the quota is used up'),
      setup: [namespaceManifest(namespace), quotaManifest('budget', namespace, hard)],
      files: { 'app.yaml': toYaml(...presentItems(apps)) },
      prepare: ['settle', 'kubectl apply -f app.yaml'],
      context: [`The ${describeApp(spec)} has no Pods because of a ResourceQuota.`],
      constraints: [
        `Do not modify or delete the ResourceQuota${neighbor ? ` or the Deployment ${code(neighbor)}` : ''}.`,
      ],
      hints: [`\`kubectl describe quota -n ${namespace}\` shows what is used and what is allowed.`],
      violations: [taskScript('no-quota', 'You deleted the quota.', `kubectl delete quota budget -n ${namespace}`)],
    });
  },
});
