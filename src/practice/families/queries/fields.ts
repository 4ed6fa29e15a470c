// The goal `fields`: extract single values, some of which need a JSONPath filter, an escaped key or decoding.
import { defineGoal, type TaskContent } from '../family.ts';
import { askForFile, type FileQuestion } from '../fileQuestions.ts';
import {
  coreManifest,
  deploymentManifest,
  idleContainer,
  type Manifest,
  namespaceManifest,
  serviceManifest,
} from '../manifests.ts';
import { containerPorts, namespaceNames, neutralNames, serverNames, userNames } from '../names.ts';
import { script, stepComment, taskScript, withOutput, yamlPath } from '../scripts.ts';
import { composeTask } from '../subtasks.ts';
import { code, plainText } from '../text.ts';
import { createReadOnlyCheck, jsonPathReference, readOnlyConstraint } from './common.ts';

const fields = ['image', 'port', 'annotation', 'password', 'address'] as const;

interface FieldsSpec {
  namespace: string;
  app: string;
  fields: (typeof fields)[number][];
  owner: string;
  tag: string;
  ports: number[];
  /** The Deployment uses only the second. */
  secrets: { name: string; password: string }[];
}

function listObjects({ namespace, app, owner, tag, ports, secrets }: FieldsSpec): Manifest[] {
  const env = [{ name: 'DB_PASSWORD', valueFrom: { secretKeyRef: { name: secrets[1]?.name ?? '', key: 'password' } } }];
  const containers = [
    { ...idleContainer(app), env },
    { name: 'proxy', image: `nginx:${tag}` },
  ];
  const deployment = deploymentManifest(app, namespace, { containers });
  const annotations = { 'example.com/owner': `${owner}@example.com`, 'example.com/owner-team': 'platform' };
  return [
    namespaceManifest(namespace),
    ...secrets.map(({ name, password }) =>
      coreManifest('Secret', name, namespace, { stringData: { username: app, password } }),
    ),
    { ...deployment, metadata: { ...deployment.metadata, annotations } },
    serviceManifest(app, namespace, {
      ports: ['http', 'metrics', 'admin'].map((name, i) => ({ name, port: 80 + i, targetPort: ports[i] ?? 80 })),
    }),
  ];
}

type FieldQuestion = Pick<FileQuestion, 'subject' | 'answer' | 'run' | 'wrong' | 'explanation' | 'with'>;

const readField = (namespace: string, object: string, path: string): string =>
  `kubectl get ${object} -n ${namespace} -o jsonpath='{${path}}'`;

function describePassword(namespace: string, secrets: FieldsSpec['secrets']): FieldQuestion {
  const secret = (i: number): string => readField(namespace, `secret ${secrets[i]?.name}`, '.data.password');

  return {
    subject: "the plain-text value of the Deployment's environment variable `DB_PASSWORD`",
    answer: secrets[1]?.password ?? '',
    run: `${secret(1)} | base64 -d`,
    wrong: [
      taskScript('encoded', 'You did not decode the value, which a Secret stores in base64.', secret(1)),
      taskScript('other', 'You read a Secret that the Deployment does not use.', `${secret(0)} | base64 -d`),
    ],
    explanation: `\`DB_PASSWORD\` refers to the Secret ${code(secrets[1]?.name ?? '')}. The values under \`data\` are encoded, and \`base64 -d\` decodes them.`,
  };
}

function describeAddress(namespace: string, app: string): FieldQuestion {
  const service = (path: string): string => readField(namespace, `service ${app}`, path);

  return {
    subject: 'the cluster IP of the Service',
    with: { service: { resource: 'services', namespace, name: app, when: 'start' } },
    answer: [{ that: 'value == service.spec.clusterIP', expect: 'only the cluster IP of the Service', found: 'value' }],
    run: service('.spec.clusterIP'),
    wrong: [
      taskScript(
        'pod',
        'You wrote the IP address of the Pod instead of the requested address.',
        readField(namespace, 'pods', '.items[0].status.podIP'),
      ),
      taskScript('list', 'You wrote the list `clusterIPs`, including its brackets.', service('.spec.clusterIPs')),
    ],
    explanation:
      'The cluster IP is in `spec.clusterIP` of the Service, and is different from the addresses of its Pods.',
  };
}

function describeFields(spec: FieldsSpec): Record<FieldsSpec['fields'][number], FieldQuestion> {
  const { namespace, app, owner, tag, ports, secrets } = spec;
  const service = (path: string): string => readField(namespace, `service ${app}`, path);
  const deployment = (path: string): string => readField(namespace, `deployment ${app}`, path);
  return {
    image: {
      subject: 'the image of the container `proxy`',
      answer: `nginx:${tag}`,
      run: deployment('.spec.template.spec.containers[?(@.name=="proxy")].image'),
      wrong: [
        taskScript(
          'first',
          'You read the first container instead of the one that the task names.',
          deployment('.spec.template.spec.containers[0].image'),
        ),
        taskScript('all', 'You wrote the images of all containers.', deployment('..image')),
      ],
      explanation: 'The filter `containers[?(@.name=="proxy")]` selects a container by name, whatever its position is.',
    },
    port: {
      subject: 'the target port of the Service port `metrics`',
      answer: String(ports[1]),
      run: service('.spec.ports[?(@.name=="metrics")].targetPort'),
      wrong: [
        taskScript('port', 'You wrote `port` instead of `targetPort`.', service('.spec.ports[1].port')),
        taskScript(
          'first',
          'You read the first port instead of the one that the task names.',
          service('.spec.ports[0].targetPort'),
        ),
      ],
      explanation: 'Clients connect to the `port` of a Service, which forwards to the `targetPort` of its Pods.',
    },
    annotation: {
      subject: "the value of the Deployment's annotation `example.com/owner`",
      answer: `${owner}@example.com`,
      run: deployment('.metadata.annotations.example\\.com/owner'),
      wrong: [
        taskScript(
          'unescaped',
          'The answer is empty, as when a dot in the key is not escaped and the path matches nothing.',
          deployment('.metadata.annotations.example.com/owner'),
        ),
        taskScript(
          'all',
          'You wrote all annotations instead of the value of one.',
          deployment('.metadata.annotations'),
        ),
      ],
      explanation: 'A dot separates the fields of a JSONPath, so a dot inside a key needs a backslash.',
    },
    password: describePassword(namespace, secrets),
    address: describeAddress(namespace, app),
  };
}

function inspectField({ namespace, app }: FieldsSpec, field: FieldsSpec['fields'][number]): string {
  const containers = 'spec.template.spec.containers';
  const [kind, ...paths] = {
    image: ['deployment', `${containers}.image`, `${containers}.name`],
    port: ['service', 'spec.ports.name', 'spec.ports.targetPort'],
    annotation: ['deployment', 'metadata.annotations.example\\.com/owner'],
    password: [
      'deployment',
      `${containers}.env.valueFrom.secretKeyRef.name`,
      `${containers}.env.valueFrom.secretKeyRef.key`,
      `${containers}.env.name`,
    ],
    address: ['service', 'spec.clusterIP'],
  }[field];
  return script(
    stepComment(field === 'password' ? 'Find the source of the variable' : `Find the path of the ${field}`),
    withOutput(`kubectl get ${kind} ${app} -n ${namespace} -o yaml`, ...new Set(paths.flatMap(yamlPath))),
  );
}

function buildFieldsTask(spec: FieldsSpec): TaskContent {
  const { namespace, app } = spec;
  const subtasks = spec.fields.map((field) => {
    const question = describeFields(spec)[field];
    return askForFile({
      ...question,
      source: question.run,
      inspect: inspectField(spec, field),
      note: String(question.explanation),
      explanation:
        '`-o jsonpath` prints exactly one field, which suits scripts. For a single short value, copying it from `-o yaml` is just as valid.',
      file: `${field}.txt`,
      step: `Write only ${question.subject} to ${code(`~/${field}.txt`)}.`,
      passage: field === 'password' ? 'secrets#overview' : 'output#print-a-field',
      subject: plainText(question.subject),
      why: 'A script that reads the file needs the value of exactly this field, and no other text.',
      as: 'word',
      hint: '`-o jsonpath=\'{PATH}\'` prints one field, and `[?(@.name=="NAME")]` selects an item of a list.',
    });
  });
  return composeTask(subtasks, {
    profile: 'solo',
    namespace,
    context: [
      `An application in namespace ${code(namespace)} consists of a Deployment and a Service, both named ${code(app)}.`,
    ],
    constraints: [readOnlyConstraint],
    docs: [jsonPathReference],
    hidesFault: false,
    hints: ['`kubectl get -o yaml` shows all fields of an object.'],
    setup: listObjects(spec),
    checks: [createReadOnlyCheck([namespace])],
  });
}

export const fieldsGoal = defineGoal<FieldsSpec>({
  id: 'fields',
  levels: [1, 2],
  draw: (draw, level) => ({
    namespace: draw.name(namespaceNames),
    app: draw.name(serverNames),
    fields: draw.sample(fields, level === 1 ? 1 : 3),
    owner: draw.name(userNames),
    tag: draw.pick(['1.27', '1.28', '1.29']),
    ports: draw.shuffle(containerPorts).slice(0, 3),
    secrets: [0, 1].map(() => ({
      name: `db-${draw.name(neutralNames)}`,
      password: `${draw.name(neutralNames)}-${draw.int(1000, 9999)}`,
    })),
  }),
  outline: (spec) => ({
    title: 'Extract fields from resources',
    skills: ['output-formats', 'inspect-resources'],
    minutes: 1 + spec.fields.length,
    shape: spec.fields,
  }),
  build: buildFieldsTask,
});
