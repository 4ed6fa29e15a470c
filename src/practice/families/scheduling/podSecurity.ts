// The goal that enforces a Pod Security Standard, and makes a Deployment comply with it.

import type { Container, PodSpec } from '#kubernetes/apis/types.ts';
import type { CheckCondition } from '../../labs/checks/condition.ts';
import { objectCheck, protectObjects, type TaskCheck } from '../checks.ts';
import {
  appArguments,
  createRolloutCheck,
  describeApp,
  drawTaskApp,
  patchApp,
  showRollout,
  type TaskApp,
} from '../deployment.ts';
import { kubernetesDocs, seeExplain } from '../docs.ts';
import { defineGoal } from '../family.ts';
import { namespaceManifest } from '../manifests.ts';
import { script, stepComment, taskScript, withOutput } from '../scripts.ts';
import { code, gradedBy, type OptionalItems, paragraph, presentItems, taughtIn } from '../text.ts';
import { ensureAvailable, recreatedApp, scaleApp, stopApp } from './placement.ts';

interface Violation {
  pod?: Partial<PodSpec>;
  container?: Partial<Container>;
  /** A patch that removes it. */
  fix: { pod?: object; securityContext?: object };
  text: string;
}

const violations = {
  privileged: {
    container: { securityContext: { privileged: true } },
    fix: { securityContext: { privileged: null } },
    text: 'privileged containers',
  },
  capability: {
    container: { securityContext: { capabilities: { add: ['SYS_ADMIN'] } } },
    fix: { securityContext: { capabilities: { add: null } } },
    text: 'the capability `SYS_ADMIN`',
  },
  'host-pid': { pod: { hostPID: true }, fix: { pod: { hostPID: null } }, text: '`hostPID`' },
  'host-path': {
    pod: { volumes: [{ name: 'node-logs', hostPath: { path: '/var/log' } }] },
    fix: { pod: { volumes: null } },
    text: '`hostPath` volumes',
  },
} satisfies Record<string, Violation>;

interface SecuritySpec extends TaskApp {
  standard: 'baseline' | 'restricted';
  found: (keyof typeof violations)[];
  isPinned: boolean;
  /** A mode that reports violations of `restricted` without rejecting Pods. */
  reporting: 'warn' | 'audit' | undefined;
}

const securityLabel = 'pod-security.kubernetes.io';
const unprivilegedImage = 'nginxinc/nginx-unprivileged:1.29';

const labelsOf = ({ standard, isPinned, reporting }: SecuritySpec): [string, string][] =>
  presentItems<[string, string]>([
    ['enforce', standard],
    isPinned && ['enforce-version', 'v__K8S_PREVIOUS_MINOR__'],
    reporting && [reporting, 'restricted'],
  ]);

const labelNamespace = (namespace: string, labels: [string, string][]): string =>
  `kubectl label namespace ${namespace} --overwrite ${labels.map(([mode, value]) => `${securityLabel}/${mode}=${value}`).join(' ')}`;

function complyWith(spec: SecuritySpec): string {
  const fixes = spec.found.map((name): Violation['fix'] => violations[name].fix);
  const securityContext = Object.assign({}, ...fixes.map((fix) => fix.securityContext));
  if (spec.standard === 'restricted')
    Object.assign(securityContext, {
      runAsNonRoot: true,
      allowPrivilegeEscalation: false,
      capabilities: { ...securityContext.capabilities, drop: ['ALL'] },
      seccompProfile: { type: 'RuntimeDefault' },
    });
  const containers = Object.keys(securityContext).length > 0 ? [{ name: spec.app, securityContext }] : undefined;
  return patchApp(spec, Object.assign({ containers }, ...fixes.map((fix) => fix.pod)));
}

function createSecurityChecks(spec: SecuritySpec): OptionalItems<TaskCheck> {
  const { app, namespace, standard, replicas, isPinned, reporting } = spec;
  const latest = ['latest', 'v__K8S_MINOR__'];
  const expectLabel = (name: string, values: string[], expect: string): CheckCondition => ({
    that: `object.metadata.labels[?"${securityLabel}/${name}"].orValue("${name.endsWith('-version') ? 'latest' : 'not set'}") in ${JSON.stringify(values)}`,
    expect,
  });
  const pinned = isPinned ? ['v__K8S_PREVIOUS_MINOR__'] : [];
  const admitted = createRolloutCheck(spec, {
    title: `New Pods of ${app} are admitted and run`,
    why: 'Enforcement does not affect running Pods, so a violation shows only when they are replaced.',
    weight: 50,
  });
  return [
    {
      id: 'labels',
      kind: 'object',
      title: 'The namespace has the required Pod Security settings',
      why: 'Only the enforce mode rejects Pods. The warn and audit modes only report them.',
      weight: 40,
      resource: 'namespaces',
      name: namespace,
      conditions: [
        expectLabel('enforce', [standard], `the ${standard} standard in enforce mode`),
        expectLabel('enforce-version', isPinned ? pinned : latest, `the version ${pinned[0] ?? 'latest'}`),
      ],
    },
    reporting &&
      objectCheck(
        { resource: 'namespaces', name: namespace },
        'reporting',
        'The namespace reports violations of the restricted standard',
        'Reports show what would break before a stricter standard is enforced.',
        expectLabel(reporting, ['restricted'], `the restricted standard in ${reporting} mode`),
        expectLabel(`${reporting}-version`, [...latest, ...pinned], `a current version in ${reporting} mode`),
      ),
    {
      ...admitted,
      within: 30,
      first: [labelNamespace(namespace, [['enforce', standard]]), ...stopApp(spec), scaleApp(spec, replicas)],
    },
    protectObjects(
      'The image and the number of replicas are unchanged',
      'The application must keep working under the new standard.',
      15,
      {
        resource: 'deployments.apps',
        namespace,
        name: app,
        fields: ['spec.template.spec.containers.*.image', 'spec.replicas'],
        allowRecreate: true,
      },
    ),
  ];
}

const labelDocs = kubernetesDocs(
  'Enforce Pod Security Standards with Namespace Labels',
  'tasks/configure-pod-container/enforce-standards-namespace-labels',
  'pod security namespace labels',
  'Applying to a single namespace',
);
const contextDocs = kubernetesDocs(
  'Configure a Security Context for a Pod or Container',
  'tasks/configure-pod-container/security-context',
  'security context',
  'Set the security context for a Container',
);

const solveSecurity = (spec: SecuritySpec, note: string): string =>
  script(
    stepComment(
      'Label the namespace',
      'The warning lists what the running Pods violate. They keep running, but could not be replaced.',
      labelDocs,
    ),
    withOutput(`${labelNamespace(spec.namespace, labelsOf(spec))} 2>&1`, '^Warning: .*\\): '),
    stepComment(
      'Fix these violations in the Pod template',
      paragraph(note, spec.standard === 'restricted' && seeExplain('pod.spec.containers.securityContext')),
      spec.standard === 'restricted' && contextDocs,
    ),
    `${complyWith(spec)} 2>&1`,
    stepComment(
      'Verify the labels, and that the new Pods are admitted',
      'Running Pods are not evicted, so only a new rollout tests the template.',
    ),
    withOutput(`kubectl describe namespace ${spec.namespace}`, `(${securityLabel}/\\S+)`),
    `kubectl rollout restart ${appArguments(spec)} 2>&1`,
    showRollout(spec),
  );

export const securityGoal = defineGoal<SecuritySpec>({
  id: 'pod-security',
  draw(draw, level) {
    const standard = level === 1 ? 'baseline' : draw.pick(['baseline', 'restricted', 'restricted']);
    const count = standard === 'baseline' ? Math.min(level, 2) : level - 2;
    const found = draw.sample([draw.pick(['privileged', 'capability']), 'host-pid', 'host-path'], count);
    return {
      ...drawTaskApp(draw, 2),
      standard,
      found,
      isPinned: level > 1 && draw.chance(0.4),
      reporting: level > 1 && standard === 'baseline' ? draw.pick(['warn', 'audit']) : undefined,
    };
  },
  outline: ({ standard, found, isPinned, reporting }) => ({
    title: 'Enforce a Pod Security Standard',
    skills: ['pod-security'],
    minutes: (standard === 'restricted' ? 7 : 4) + found.length,
    shape: [standard, ...found, isPinned && 'version', reporting],
  }),
  build(spec) {
    const { namespace, standard, found, isPinned, reporting } = spec;
    const present = found.map((name): Violation => violations[name]);
    const label = labelNamespace(namespace, labelsOf(spec));
    const notes = paragraph(
      found.length > 0 && `The standard forbids ${present.map(({ text }) => text).join(' and ')}.`,
      standard === 'restricted' &&
        '`restricted` requires `runAsNonRoot: true`, `allowPrivilegeEscalation: false`, dropping `ALL` capabilities, and a `seccompProfile` such as `RuntimeDefault`.',
    );
    return {
      namespace,
      docs: [labelDocs, contextDocs],
      setup: [
        namespaceManifest(namespace),
        recreatedApp(
          spec,
          Object.assign({}, ...present.map(({ pod }) => pod)),
          Object.assign({ image: unprivilegedImage }, ...present.map(({ container }) => container)),
        ),
      ],
      task: {
        context: [`The ${describeApp(spec)} needs no special privileges, and its image runs as a non-root user.`],
        steps: [
          `Enforce ${isPinned ? 'version `v__K8S_PREVIOUS_MINOR__`' : 'the latest version'} of the ${code(standard)} Pod Security Standard in that namespace.`,
          reporting &&
            gradedBy(
              `Configure the namespace so that violations of the \`restricted\` standard ${reporting === 'warn' ? 'return a warning to the user' : 'are recorded in the audit log'}.`,
              'reporting',
            ),
          taughtIn(
            'pod-security#a-pod-that-meets-the-restricted-standard',
            gradedBy(
              `Update the Deployment so that its Pods comply with the ${code(standard)} standard. ${ensureAvailable(spec)}`,
              'rollout',
            ),
          ),
        ],
        passage: 'pod-security#overview',
        constraints: ['Do not change the image or the number of replicas.'],
      },
      hints: [
        gradedBy(
          `Label the namespace with \`${securityLabel}/MODE=LEVEL\`${isPinned ? ' and `MODE-version`' : ''}. The warning names the violations of the running Pods.`,
          'labels',
        ),
        gradedBy(notes, 'rollout'),
      ],
      checks: createSecurityChecks(spec),
      solution: solveSecurity(spec, notes),
      breaks: { 'label-only': ['rollout'], 'warn-only': ['labels', 'reporting'] },
      wrong: [
        taskScript('label-only', 'You only labeled the namespace, so the running Pods cannot be replaced.', label),
        taskScript(
          'warn-only',
          'You used the `warn` mode, which rejects nothing, instead of `enforce`.',
          complyWith(spec),
          labelNamespace(namespace, [['warn', standard]]),
        ),
      ],
      explanation: [
        'Enforcement does not evict running Pods. A Deployment that violates the standard is accepted, but its ReplicaSet cannot create Pods.',
      ],
    };
  },
});
