// The goal that gives a workload its own ServiceAccount.

import type { DocsLink } from '../../labs/lab.ts';
import type { TaskCheck } from '../checks.ts';
import {
  appManifest,
  awaitNewPods,
  createRolloutCheck,
  describeApp,
  drawTaskApp,
  execInApp,
  expectOfPods,
  patchApp,
  showApp,
  type TaskApp,
} from '../deployment.ts';
import { kubernetesDocs, seeExplain } from '../docs.ts';
import { defineGoal, type TaskContent } from '../family.ts';
import { requireToPass } from '../points.ts';
import { script, spareScript, stepComment, taskScript } from '../scripts.ts';
import { code, gradedBy, type OptionalItems, paragraph, taughtIn } from '../text.ts';
import {
  type Access,
  describeAccesses,
  drawAccesses,
  drawSubject,
  explainAccesses,
  listPrerequisites,
  type Subject,
  shapeOfAccesses,
} from './access.ts';
import {
  bindAdmin,
  createAccountCheck,
  createAllowChecks,
  createBinding,
  createExcessCheck,
  createRole,
  createScopeCheck,
  rbacDocs,
} from './roles.ts';
import { createRoleSteps, listPermissions, testAccesses } from './steps.ts';

interface AccountSpec extends TaskApp {
  subject: Subject;
  /** `restored` is for a Pod template that disables the token at the start. */
  token: 'default' | 'restored' | 'none' | 'projected';
  accesses: Access[];
  audience: string;
  hours: number;
}

const defaultMount = '/var/run/secrets/kubernetes.io/serviceaccount';
const tokenDirectory = '/var/run/tokens';

function templateOf({ app, subject, token, audience, hours }: AccountSpec): object {
  const sources = [{ serviceAccountToken: { path: 'token', audience, expirationSeconds: hours * 3600 } }];
  return {
    serviceAccountName: subject.name,
    ...(token !== 'default' && { automountServiceAccountToken: token === 'restored' }),
    ...(token === 'projected' && {
      containers: [{ name: app, volumeMounts: [{ name: 'token', mountPath: tokenDirectory }] }],
      volumes: [{ name: 'token', projected: { sources } }],
    }),
  };
}

function createPodChecks(spec: AccountSpec): OptionalItems<TaskCheck> {
  const { app, subject, token, audience, hours } = spec;
  const mounts = 'volumeMounts(p.spec.containers[0])';
  const paths = `${mounts}.map(m, m.mountPath).join(", ")`;
  const found = `(size(${mounts}) == 0 ? "no mounts" : "mounts at " + ${paths}) + ", with automountServiceAccountToken " + (has(p.spec.automountServiceAccountToken) ? string(p.spec.automountServiceAccountToken) : "not set") + " in the Pod"`;
  const isMounted = `${mounts}.exists(m, m.mountPath == "${defaultMount}")`;
  const hasToken = (that: string): string =>
    `mounts(p).exists(m, m.container == p.spec.containers[0].name && m.volume.?projected.?sources.orValue([]).exists(s, ${that}))`;
  const hasApiToken = hasToken('has(s.serviceAccountToken) && !has(s.serviceAccountToken.audience)');
  const usesAccount = expectOfPods(
    `p.spec.serviceAccountName == "${subject.name}"`,
    `the ServiceAccount ${subject.name}`,
    'p.spec.serviceAccountName',
  );
  const path = 's.serviceAccountToken.path';

  // With `subPath`, the mount has only that file or directory of the volume.
  const file = `[("/" + m.subPath + "/").replace("//", "/")].map(sub, ("/" + ${path} + "/").startsWith(sub) ? (m.mountPath + ("/" + ${path}).substring(size(sub) - 1)).replace("//", "/") : "")[0]`;
  const projects = `s.?serviceAccountToken.?audience.orValue("") == "${audience}" && s.serviceAccountToken.expirationSeconds == ${hours * 3600} && ${file} == "${tokenDirectory}/token"`;
  const automount =
    token === 'default' || token === 'restored'
      ? expectOfPods(hasApiToken, 'a mounted API token', found)
      : expectOfPods(`!${isMounted}`, 'no automatically mounted API token', found);
  const projection = expectOfPods(
    hasToken(projects),
    `a token for ${audience} that is valid for ${hours} hours, at ${tokenDirectory}/token`,
    found,
  );
  const tokenCheck = {
    title: `The API token is ${spec.accesses.length > 0 ? '' : 'not '}mounted`,
    why: 'A process can act as the ServiceAccount only with a token, and so can an attacker.',
    weight: 30,
  };
  return [
    createRolloutCheck(
      spec,
      {
        title: `The Pods of ${app} run as ${subject.name}`,
        why: 'All Pods that name no ServiceAccount share the permissions of the default one.',
        weight: 30,
      },
      usesAccount,
    ),
    {
      ...createRolloutCheck(spec, { id: 'token', ...tokenCheck }, spec.accesses.length > 0 && usesAccount, automount),
      needs: ['rollout'],
    },
    token === 'projected' && {
      ...createRolloutCheck(
        spec,
        { ...tokenCheck, id: 'projected', title: `The Pods have a token for ${audience}` },
        usesAccount,
        projection,
      ),
      needs: ['rollout'],
    },
  ];
}

const tokenNotes: Record<AccountSpec['token'], string> = {
  default: 'The token is mounted automatically.',
  restored:
    'The Pod template sets `automountServiceAccountToken: false`, so its Pods have no token until you change that.',
  none: '`automountServiceAccountToken: false` works on the ServiceAccount or in the Pod, which takes precedence.',
  projected:
    'Set `automountServiceAccountToken: false`, and mount a `projected` volume with a `serviceAccountToken` source.',
};

const listAccountSteps = (spec: AccountSpec) => [
  gradedBy(
    `Create a ServiceAccount named ${code(spec.subject.name)} in that namespace, and run the Pods of the Deployment with it.`,
    'account',
    'rollout',
  ),
  spec.accesses.length > 0 &&
    taughtIn(
      'rbac#create-roles-and-bindings-with-kubectl',
      gradedBy(
        `Grant the ServiceAccount ${describeAccesses(spec.accesses)}, in that namespace only.`,
        'allowed-*',
        'scope',
      ),
    ),
  taughtIn(
    'service-accounts#disable-the-token-mount',
    spec.accesses.length > 0
      ? 'Ensure that its API token is mounted in the Pods.'
      : 'Ensure that no API token is mounted automatically in these Pods.',
  ),
  spec.token === 'projected' &&
    taughtIn(
      'service-accounts#tokens',
      gradedBy(
        `Mount a token of the ServiceAccount as the file ${code(`${tokenDirectory}/token`)}. It must have the audience ${code(spec.audience)} and be valid for ${spec.hours} hours.`,
        'projected',
      ),
    ),
];

function tokenDocs({ token }: AccountSpec): DocsLink {
  const section = {
    default: 'Use more than one ServiceAccount',
    projected: 'Launch a Pod using service account token projection',
  };
  return kubernetesDocs(
    'Configure Service Accounts for Pods',
    'tasks/configure-pod-container/configure-service-account',
    'service account',
    token === 'default' || token === 'projected' ? section[token] : 'Opt out of API credential automounting',
  );
}

function solveAccount(spec: AccountSpec, account: string, setAccount: string): string {
  const { namespace, subject, token, accesses, hours } = spec;
  const role = { name: subject.name, namespace };
  const hasToken = accesses.length > 0;
  const note = paragraph(
    tokenNotes[token],
    token === 'projected' &&
      `${hours} hours are ${hours * 3600} seconds. ${seeExplain('pod.spec.automountServiceAccountToken')}`,
  );
  return script(
    stepComment('Create the ServiceAccount'),
    account,
    hasToken &&
      script(
        createRoleSteps(role, accesses),
        stepComment('Bind the Role to the ServiceAccount'),
        createBinding({ ...role, role, subjects: [subject] }),
      ),
    stepComment('Run the Pods with the ServiceAccount', note, token !== 'default' && tokenDocs(spec)),
    token === 'default' ? setAccount : patchApp(spec, templateOf(spec)),
    stepComment(
      'Verify the account, the token and the permissions',
      hasToken
        ? 'Compare the resources and the verbs with the task. The last request is for another namespace, and must be denied.'
        : 'The directory of the API token must be missing, and the list must have only the rows that every account has.',
    ),
    awaitNewPods(spec),
    showApp(spec, 'Service Account:'),
    `${execInApp(spec, `ls ${defaultMount}`)}${hasToken ? '' : ' 2>&1 || true'}`,
    token === 'projected' && execInApp(spec, `ls ${tokenDirectory}`),
    hasToken ? testAccesses(subject, accesses, [namespace]) : listPermissions(subject, namespace),
  );
}

function createAccountChecks(spec: AccountSpec): TaskContent['checks'] {
  const { namespace, subject, accesses } = spec;
  return [
    createAccountCheck(subject),
    ...createPodChecks(spec),
    ...createAllowChecks(subject, accesses, [namespace]),
    accesses.length > 0 && createScopeCheck(subject, accesses),
    createExcessCheck(subject, accesses, [namespace]),
  ];
}

export const accountGoal = defineGoal<AccountSpec>({
  id: 'service-account',
  draw(draw, level) {
    const app = drawTaskApp(draw);
    const token = draw.pick(
      ({ 1: ['default', 'none'], 2: ['default', 'restored'], 3: ['restored', 'projected'] } as const)[level],
    );
    return {
      ...app,
      subject: drawSubject(draw, app.namespace, ['ServiceAccount']),
      token,
      accesses: token === 'default' || token === 'restored' ? drawAccesses(draw, level === 1 ? 1 : 2) : [],
      audience: draw.pick(['vault', 'artifact-store', 'metrics-gateway']),
      hours: draw.int(2, 6),
    };
  },
  outline: ({ token, accesses }) => ({
    title: 'Run a Deployment with its own ServiceAccount',
    skills: ['service-accounts', accesses.length > 0 && 'rbac'],
    minutes: (token === 'projected' ? 8 : 4) + accesses.length * 2,
    shape: [token, ...shapeOfAccesses(accesses)],
  }),
  build(spec) {
    const { app, namespace, subject, token, accesses } = spec;
    const role = { name: subject.name, namespace };
    const account = `kubectl create serviceaccount ${subject.name} -n ${namespace}`;
    const grant =
      accesses.length > 0 && script(createRole(role, accesses), createBinding({ ...role, role, subjects: [subject] }));
    const patch = patchApp(spec, templateOf(spec));
    const setAccount = `kubectl set serviceaccount deployment ${app} ${subject.name} -n ${namespace}`;
    const disable = `kubectl patch serviceaccount ${subject.name} -n ${namespace} -p '{"automountServiceAccountToken":false}'`;
    return {
      namespace,
      docs: [tokenDocs(spec), accesses.length > 1 && rbacDocs('Role example')],
      setup: [
        ...listPrerequisites([namespace], [], accesses),
        appManifest(spec, token === 'restored' ? { automountServiceAccountToken: false } : {}),
      ],
      task: {
        context: [`The ${describeApp(spec)} runs with the \`default\` ServiceAccount.`],
        steps: listAccountSteps(spec),
        passage: 'service-accounts#overview',
        constraints: [`Do not grant any ${grant ? 'other ' : ''}permissions.`],
      },
      minPoints: [
        accesses.length > 0 ? requireToPass('scope', 'no-excess') : requireToPass('token', 'projected'),
        requireToPass('rollout', 'token'),
      ],
      hints: [
        gradedBy('`kubectl set serviceaccount` changes `serviceAccountName` in the Pod template.', 'rollout'),
        gradedBy(paragraph(tokenNotes[token], ...explainAccesses(accesses)), 'token', 'projected', 'allowed-*'),
      ],
      checks: createAccountChecks(spec),
      solution: solveAccount(spec, account, setAccount),
      also: [
        token === 'none' &&
          taskScript(
            'on-account',
            'Alternative: Set `automountServiceAccountToken: false` on the ServiceAccount. It then applies to every Pod that uses the account and does not override it.',
            account,
            disable,
            setAccount,
          ),
      ],
      wrong: [
        taskScript('unused', 'You created the ServiceAccount, but did not use it in the Deployment.', account, grant),
        taskScript(
          'cluster-admin',
          'You granted `cluster-admin`, which allows everything.',
          account,
          bindAdmin(subject),
          patch,
        ),
        token !== 'default' &&
          taskScript(
            'token-unchanged',
            'You changed the ServiceAccount, but not how tokens are mounted.',
            account,
            grant,
            setAccount,
          ),
        spareScript('token', account, grant, disable, setAccount),
      ],
      breaks: { 'cluster-admin': ['scope', 'constraints'], 'token-unchanged': ['token', 'projected'] },
      explanation: [
        'A process acts as its ServiceAccount only through a token, and gets the permissions of that account and its groups. The ServiceAccount of a Pod is immutable, so changing the template replaces the Pods.',
      ],
    };
  },
});
