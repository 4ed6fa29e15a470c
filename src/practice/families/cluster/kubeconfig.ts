// The goal `kubeconfig`: read and change a kubeconfig file that is not the default one.
import type { CheckCondition } from '../../labs/checks/condition.ts';
import { expectValue } from '../checks.ts';
import { kubeconfigDocs } from '../docs.ts';
import { defineGoal, type TaskContent } from '../family.ts';
import { askForFile } from '../fileQuestions.ts';
import { toYaml } from '../manifests.ts';
import { namespaceNames, neutralNames, userNames } from '../names.ts';
import { script, stepComment, taskScript } from '../scripts.ts';
import { composeTask, type Subtask } from '../subtasks.ts';
import { code } from '../text.ts';

const actions = ['server', 'contexts', 'namespace', 'user', 'switch'] as const;

interface KubeconfigSpec {
  actions: (typeof actions)[number][];
  /** Each context uses the cluster and the user with the next index, so that the names do not lead to the answer. */
  contexts: string[];
  clusters: string[];
  users: string[];
  newUser: string;
  namespace: string;
  /** The API server of each cluster. */
  servers: string[];
}

const file = 'team.conf';
const config = `kubectl config --kubeconfig ${file}`;

const createKubeconfig = ({ contexts, clusters, users, servers }: KubeconfigSpec) => ({
  apiVersion: 'v1',
  kind: 'Config',
  clusters: clusters.map((name, i) => ({ name, cluster: { server: servers[i] } })),
  contexts: contexts.map((name, i) => ({ name, context: { cluster: clusters[(i + 1) % 3], user: users[i % 2] } })),
  'current-context': contexts[0],
  users: users.map((name) => ({ name, user: { token: `sample-token-${name}` } })),
});

const fileCheck = {
  kind: 'file',
  path: file,
  as: 'yaml',
  weight: 30,
  why: 'A context combines a cluster, a user and a default namespace, and kubectl uses the current one.',
} as const;

const readContext = (name: string | undefined, field: string): string =>
  `value.contexts.filter(c, c.name == "${name}").map(c, c.context.?${field}.orValue("not set"))`;

function listQuestions({ contexts, clusters, users, servers }: KubeconfigSpec): Record<'server' | 'contexts', Subtask> {
  const why = 'Contexts refer to clusters and users by name, and these names are independent of each other.';
  const view = (flags: string, path: string): string => `${config} view${flags} -o jsonpath='${path}'`;
  return {
    server: askForFile({
      file: 'server.txt',
      step: `Write only the API server URL that the context ${code(contexts[1] ?? '')} uses to \`~/server.txt\`.`,
      passage: 'certificate-signing#create-or-read-another-kubeconfig-file',
      subject: 'the URL of the API server',
      why,
      as: 'word',
      answer: servers[2] ?? '',
      source: `${config} view --minify --context ${contexts[1]} | grep server`,
      note: '`--minify` keeps only the entries that one context uses.',
      run: view(` --minify --context ${contexts[1]}`, '{.clusters[0].cluster.server}'),
      wrong: [
        taskScript(
          'current',
          'You read the current context instead of the one that the task names.',
          view(' --minify', '{.clusters[0].cluster.server}'),
        ),
        taskScript('name', 'You wrote the name of the cluster instead of the requested value.', `echo ${clusters[2]}`),
      ],
      hint: '`kubectl config view --minify --context NAME` shows only what one context uses.',
      explanation: 'A context refers to a cluster and a user by name, and these names are independent of each other.',
    }),
    contexts: askForFile({
      file: 'contexts.txt',
      step: `Write the names of the contexts that use the user ${code(users[0] ?? '')} to \`~/contexts.txt\`, one per line.`,
      passage: 'certificate-signing#create-or-read-another-kubeconfig-file',
      subject: 'the contexts of that user',
      why,
      as: 'column',
      answer: { names: contexts.filter((_, i) => i % 2 === 0) },
      isCopied: true,
      source: `${config} get-contexts`,
      note: 'The column AUTHINFO shows the user of each context.',
      run: view('', `{range .contexts[?(@.context.user=="${users[0]}")]}{.name}{"\\n"}{end}`),
      wrong: [
        taskScript(
          'all',
          'You listed all contexts instead of only the requested ones.',
          `${config} get-contexts -o name`,
        ),
        taskScript(
          'own',
          'You read the default kubeconfig instead of the file that the task names.',
          'kubectl config get-contexts -o name',
        ),
      ],
      hint: '`kubectl config get-contexts` shows the user of each context in the column `AUTHINFO`.',
      explanation: 'A context refers to a cluster and a user by name, and these names are independent of each other.',
    }),
  };
}

function addUser({ clusters, newUser }: KubeconfigSpec): Subtask {
  const credentials = `${config} set-credentials ${newUser} --token "$(cat token.txt)"`;
  const context = `${config} set-context ${newUser} --cluster ${clusters[0]} --user ${newUser}`;

  return {
    id: 'user',
    steps: [
      `Add the user ${code(newUser)} with the bearer token from \`~/token.txt\` embedded. Add a context with the same name for this user and the cluster ${code(clusters[0] ?? '')}.`,
    ],
    passage: 'certificate-signing#create-or-read-another-kubeconfig-file',
    checks: [
      {
        ...fileCheck,
        id: 'user',
        title: 'The new user and its context exist',
        conditions: [
          expectValue(
            `value.users.filter(u, u.name == "${newUser}").map(u, u.user.?token.orValue("no token").trim())`,
            [`sample-token-${newUser}`],
            `the user ${newUser} with the token from token.txt`,
          ),
          expectValue(
            `${readContext(newUser, 'cluster')} + ${readContext(newUser, 'user')}`,
            [clusters[0], newUser],
            `the context ${newUser} with the cluster ${clusters[0]} and the user ${newUser}`,
          ),
        ],
      },
    ],
    run: script(
      stepComment('Add the user and its context', '`$(cat token.txt)` inserts the content of the file.'),
      credentials,
      context,
    ),
    verify: script(
      `${config} get-contexts ${newUser}`,
      `${config} view --raw --minify --context ${newUser} | grep token`,
    ),
    wrong: [
      taskScript(
        'path',
        'You used the name of the file as the token instead of its content.',
        `${config} set-credentials ${newUser} --token token.txt`,
        context,
      ),
      taskScript('no-context', 'You added the user, but not its context.', credentials),
    ],
    hint: 'Use `kubectl config set-credentials` for the user, and `set-context` for the context.',
    explanation: 'A user entry has no effect until a context refers to it.',
  };
}

function switchContext({ contexts }: KubeconfigSpec): Subtask {
  const [, , other = ''] = contexts;
  return {
    id: 'switch',
    steps: [`Make ${code(other)} the current context.`],
    passage: 'certificate-signing#create-or-read-another-kubeconfig-file',
    checks: [
      {
        ...fileCheck,
        id: 'current',
        title: 'The current context is changed',
        conditions: [expectValue('value["current-context"]', other, `the current context ${other}`)],
      },
    ],
    run: script(stepComment('Switch the current context'), `${config} use-context ${other}`),
    verify: `${config} get-contexts`,
    wrong: [
      taskScript(
        'set-context',
        'The current context is unchanged. `set-context` only edits a context.',
        `${config} set-context ${other}`,
      ),
      taskScript(
        'other',
        'You selected a different context than the one that the task requires.',
        `${config} use-context ${contexts[1]}`,
      ),
    ],
    hint: '`kubectl config use-context` changes the current context.',
    explanation: '`use-context` selects a context, whereas `set-context` only edits one.',
  };
}

function listChanges(spec: KubeconfigSpec): Record<'namespace' | 'user' | 'switch', Subtask> {
  const { contexts, namespace } = spec;
  const [current, , other = ''] = contexts;
  return {
    namespace: {
      id: 'namespace',
      breaks: { '*': ['namespace', 'constraints'] },
      steps: [`Set the default namespace of the context ${code(other)} to ${code(namespace)}.`],
      passage: 'certificate-signing#create-or-read-another-kubeconfig-file',
      checks: [
        {
          ...fileCheck,
          id: 'namespace',
          title: 'The context has the default namespace',
          conditions: [
            expectValue(
              readContext(other, 'namespace'),
              [namespace],
              `the namespace ${namespace} in the context ${other}`,
            ),
          ],
        },
      ],
      run: script(
        stepComment('Set the namespace of the context', 'Its other fields stay as they are.'),
        `${config} set-context ${other} --namespace ${namespace}`,
      ),
      verify: `${config} get-contexts`,
      wrong: [
        taskScript(
          'current',
          'You changed the current context instead of the one that the task names.',
          `${config} set-context ${current} --namespace ${namespace}`,
        ),
        taskScript(
          'own',
          'You changed the default kubeconfig instead of the file that the task names.',
          `kubectl config set-context ${other} --namespace ${namespace}`,
        ),
      ],
      hint: '`kubectl config set-context NAME` changes only the fields that you pass.',
      explanation: 'The namespace of a context applies to commands that have no `-n`.',
    },
    user: addUser(spec),
    switch: switchContext(spec),
  };
}

function expectNoOtherChange(spec: KubeconfigSpec): CheckCondition {
  const initial = createKubeconfig(spec);
  const has = (action: KubeconfigSpec['actions'][number]): boolean => spec.actions.includes(action);
  const entries = [
    'value.clusters.map(c, "cluster " + c.name + " " + c.cluster.server)',
    `value.users.filter(u, u.name != "${spec.newUser}").map(u, "user " + u.name + " " + u.user.?token.orValue(""))`,
    `value.contexts.filter(c, c.name != "${spec.newUser}").map(c, "context " + c.name + " " + c.context.cluster + ` +
      `" " + c.context.user + (${has('namespace') ? `c.name == "${spec.contexts[2]}" ? "" : ` : ''}has(c.context.namespace) ` +
      `? " with namespace " + c.context.namespace : ""))`,
    ...(has('switch') ? [] : ['["current-context: " + value["current-context"]]']),
    // These lists of further fields are empty if the file is correct.
    'value.clusters.map(c, c.cluster.filter(key, key != "server")).flatten()',
    'value.users.map(u, u.user.filter(key, key != "token")).flatten()',
    'value.contexts.map(c, c.context.filter(key, !(key in ["cluster", "user", "namespace"]))).flatten()',
    `value.contexts.filter(c, c.name == "${spec.newUser}" && c.context.?namespace.orValue("default") != "default").map(c, "a namespace in context " + c.name)`,
  ];
  const expected = [
    ...initial.clusters.map(({ name, cluster }) => `cluster ${name} ${cluster.server}`),
    ...initial.users.map(({ name, user }) => `user ${name} ${user.token}`),
    ...initial.contexts.map(({ name, context }) => `context ${name} ${context.cluster} ${context.user}`),
    ...(has('switch') ? [] : [`current-context: ${initial['current-context']}`]),
  ];
  const now = `(${entries.join(' + ')})`;
  const before = JSON.stringify(expected);
  return {
    that: `${now}.sort() == ${before}.sort()`,
    expect: `no other change to ${file}`,
    found: `${before}.filter(e, !(e in ${now})).map(e, "removed: " + e) + ${now}.filter(e, !(e in ${before})).map(e, "added: " + e)`,
  };
}

function listFileChecks(spec: KubeconfigSpec, isChanged: boolean): TaskContent['checks'] {
  return [
    isChanged && {
      ...fileCheck,
      id: 'rest',
      title: `The rest of ${file} is unchanged`,
      why: 'The other team relies on the existing entries.',
      weight: 5,
      kept: true,
      conditions: [expectNoOtherChange(spec)],
    },
    !isChanged && {
      id: 'rest',
      kind: 'unchanged',
      title: `${file} is unchanged`,
      why: 'The other team relies on the existing entries.',
      weight: 5,
      slight: true,
      path: file,
    },
    {
      id: 'own',
      kind: 'unchanged',
      title: 'Your own kubeconfig is unchanged',
      why: 'Without `--kubeconfig`, kubectl changes the default file.',
      weight: 5,
      host: 'base',
      path: '/home/candidate/.kube/config',
    },
  ];
}

function buildKubeconfigTask(spec: KubeconfigSpec): TaskContent {
  const subtasks = { ...listQuestions(spec), ...listChanges(spec) };
  const files = {
    [file]: toYaml(createKubeconfig(spec)),
    ...(spec.actions.includes('user') && { 'token.txt': `sample-token-${spec.newUser}\n` }),
  };
  const isChanged = spec.actions.some((action) => action !== 'server' && action !== 'contexts');
  return composeTask(
    spec.actions.map((action) => subtasks[action]),
    {
      profile: 'solo',
      inspect: script(
        stepComment(
          'List the contexts of the file',
          'Pass `--kubeconfig` to every command, or kubectl uses your own file.',
        ),
        `${config} get-contexts`,
      ),
      context: [
        `Another team has sent you its kubeconfig file, ${code(`~/${file}`)}. Its clusters are not reachable from here.`,
      ],
      lead: 'Work with this file:',
      constraints: [
        isChanged
          ? 'Do not make any other changes to it, and do not modify your own kubeconfig.'
          : 'Do not modify it or your own kubeconfig.',
      ],
      docs: [kubeconfigDocs],
      hints: ['All `kubectl config` commands accept `--kubeconfig FILE`.'],
      files,
      given: Object.keys(files),
      prepare: ['settle'],
      checks: listFileChecks(spec, isChanged),
      violations: [
        taskScript(
          'deleted',
          'You also deleted a context, which must stay in the file.',
          `${config} delete-context ${spec.contexts[3]}`,
        ),
      ],
    },
  );
}

export const kubeconfigGoal = defineGoal<KubeconfigSpec>({
  id: 'kubeconfig',
  levels: [1, 2],
  draw: (draw, level) => ({
    actions: draw.sample(actions, level + 1),
    contexts: [0, 1, 2, 3].map(() => draw.name(neutralNames)),
    clusters: [0, 1, 2].map(() => draw.name(namespaceNames)),
    users: [0, 1].map(() => draw.name(userNames)),
    newUser: draw.name(userNames),
    namespace: draw.name(namespaceNames),
    servers: draw.shuffle([40, 41, 42]).map((network) => `https://10.${network}.${draw.int(1, 99)}.10:6443`),
  }),
  outline: (spec) => ({
    title: 'Work with a kubeconfig file',
    skills: ['kubeconfig'],
    minutes: 2 + spec.actions.length,
    shape: spec.actions,
  }),
  build: buildKubeconfigTask,
});
