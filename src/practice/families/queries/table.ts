// The goal `table`: list objects with custom columns, sorted by a field.
import { defineGoal, type TaskContent } from '../family.ts';
import { askForFile } from '../fileQuestions.ts';
import {
  deploymentManifest,
  idleContainer,
  type Manifest,
  namespaceManifest,
  podManifest,
  serviceManifest,
} from '../manifests.ts';
import { namespaceNames, serverNames } from '../names.ts';
import { script, stepComment, taskScript, withOutput, yamlPath } from '../scripts.ts';
import { composeTask, type Subtask } from '../subtasks.ts';
import { code, codeList, paragraph } from '../text.ts';
import { createReadOnlyCheck, jsonPathReference, quickReference, readOnlyConstraint } from './common.ts';

interface Column {
  header: string;
  meaning: string;
  path: string;
  /** One value for each object. Those of a kind's first column are in ascending order. */
  values: string[];
}

interface TableKind {
  kind: string;
  resource: string;
  columns: [Column, Column, Column];
  createObject(name: string, namespace: string, values: string[]): Manifest;
}

const column = (header: string, meaning: string, path: string, values: string): Column => ({
  header,
  meaning,
  path,
  values: values.split(' '),
});

const images = 'busybox:1.36 nginx:1.29 httpd:2.4 busybox:1.37';

const tableKinds: readonly TableKind[] = [
  {
    kind: 'Deployment',
    resource: 'deployments',
    columns: [
      column('HISTORY', 'revision history limit', '.spec.revisionHistoryLimit', '2 5 10 25'),
      column('IMAGE', 'container image', '.spec.template.spec.containers[0].image', images),
      column('REPLICAS', 'desired number of replicas', '.spec.replicas', '1 0 2 0'),
    ],
    createObject(name, namespace, [limit, image = '', replicas]) {
      const manifest = deploymentManifest(
        name,
        namespace,
        { containers: [{ ...idleContainer(name), image }] },
        Number(replicas),
      );
      return { ...manifest, spec: Object.assign({ revisionHistoryLimit: Number(limit) }, manifest.spec) };
    },
  },
  {
    kind: 'Service',
    resource: 'services',
    columns: [
      column('PORT', 'Service port', '.spec.ports[0].port', '80 443 5432 11211'),
      column('TARGET', 'target port', '.spec.ports[0].targetPort', '9090 8443 6432 3000'),
      column('SELECTOR', 'value of `app` in the selector', '.spec.selector.app', 'web gateway database cache'),
    ],
    createObject: (name, namespace, [port, target, app = '']) =>
      serviceManifest(name, namespace, {
        selector: { app },
        ports: [{ port: Number(port), targetPort: Number(target) }],
      }),
  },
  {
    kind: 'Pod',
    resource: 'pods',
    columns: [
      column('MEMORY', 'memory request', '.spec.containers[0].resources.requests.memory', '24Mi 96Mi 128Mi 1Gi'),
      column('IMAGE', 'container image', '.spec.containers[0].image', images),
      column('RESTART', 'restart policy', '.spec.restartPolicy', 'Always Never OnFailure Always'),
    ],
    createObject: (name, namespace, [memory = '', image = '', policy]) =>
      podManifest(name, namespace, {
        restartPolicy: policy === 'Never' || policy === 'OnFailure' ? policy : 'Always',
        containers: [{ ...idleContainer(name), image, resources: { requests: { memory } } }],
      }),
  },
  {
    kind: 'PersistentVolume',
    resource: 'persistentvolumes',
    columns: [
      column('CAPACITY', 'capacity', '.spec.capacity.storage', '500Mi 2Gi 8Gi 10Gi'),
      column('PATH', 'host path', '.spec.hostPath.path', '/mnt/disk3 /mnt/disk1 /srv/data /mnt/disk2'),
      column('CLASS', 'StorageClass name', '.spec.storageClassName', 'fast slow manual fast'),
    ],
    createObject: (name, _namespace, [storage, path, storageClassName]) => ({
      apiVersion: 'v1',
      kind: 'PersistentVolume',
      metadata: { name },
      spec: { capacity: { storage }, accessModes: ['ReadWriteOnce'], hostPath: { path }, storageClassName },
    }),
  },
];

interface TableSpec {
  table: TableKind;
  namespace: string;
  /** In ascending order of the first column, which is neither alphabetical nor its reverse. */
  names: string[];
  columns: Column[];
  order: 'name' | 'ascending' | 'descending';
  hasHeader: boolean;
}

function listRows({ names, columns, order, hasHeader }: TableSpec): string[] {
  const rows = names.map((name, i) => [name, ...columns.map(({ values }) => values[i])].join(' '));
  const sorted = { name: rows.toSorted(), ascending: rows, descending: rows.toReversed() }[order];
  return hasHeader ? [['NAME', ...columns.map(({ header }) => header)].join(' '), ...sorted] : sorted;
}

function describeTable({ table, namespace, columns, order, hasHeader }: TableSpec): string {
  const sorting =
    order === 'name' ? 'name' : `${table.columns[0].meaning}, ${order === 'ascending' ? 'lowest' : 'highest'} first`;
  return paragraph(
    `Write a table of all ${table.kind}s${table.kind === 'PersistentVolume' ? '' : ` in namespace ${code(namespace)}`} to \`~/report.txt\`, sorted by ${sorting}.`,
    `Use one line per ${table.kind}, with these columns separated by spaces: ${['name', ...columns.map(({ meaning }) => meaning)].join(', ')}.`,
    hasHeader
      ? `Start with a header line that has the titles ${codeList(['NAME', ...columns.map(({ header }) => header)])}.`
      : 'Omit the header line.',
  );
}

const formatGet = ({ table, namespace }: TableSpec): string =>
  `kubectl get ${table.resource}${table.kind === 'PersistentVolume' ? '' : ` -n ${namespace}`}`;

const findPaths = ({ table, names, columns, order }: TableSpec, get: string, key: Column): string =>
  script(
    stepComment(
      'Find the paths of the fields in one object',
      'A path follows the keys from the top. `[0]` selects the first item of a list.',
    ),
    withOutput(`${get} -o name`, `/${names[0]}$`),
    withOutput(
      `${get} ${names[0]} -o yaml`,
      ...new Set([...(order === 'name' ? [] : [key]), ...columns].flatMap(({ path }) => yamlPath(path))),
      table.kind !== 'PersistentVolume' && '^status:',
    ),
  );

function askForTable(spec: TableSpec): Subtask {
  const { table, columns, order, hasHeader } = spec;
  const key = table.columns[0];
  const get = formatGet(spec);
  const sortBy = order === 'name' ? '' : ` --sort-by='${key.path}'`;
  const reverse = order === 'descending' ? ' | tac' : '';
  const format = `-o custom-columns='${['NAME:.metadata.name', ...columns.map(({ header, path }) => `${header}:${path}`)].join(',')}'`;
  const header = hasHeader ? '' : ' --no-headers';
  const template = `{range .items[*]}{.metadata.name}${columns.map(({ path }) => ` {${path}}`).join('')}{"\\n"}{end}`;

  return askForFile({
    source: '',
    file: 'report.txt',
    step: describeTable(spec),
    passage: 'output#print-one-line-per-object',
    subject: 'the requested rows and columns',
    why: 'A program that reads the report depends on its exact columns and order.',
    as: 'lines',
    answer: { lines: listRows(spec) },
    inspect: findPaths(spec, get, key),
    note: paragraph(
      'Each column is `TITLE:PATH`.',
      order === 'name' ? 'kubectl sorts by name by default.' : '`--sort-by` sorts in ascending order.',
      order === 'descending' && '`tac` reverses the lines.',
    ),
    run: `${get}${sortBy} ${format}${header}${reverse}`,
    also: [
      !hasHeader &&
        taskScript(
          'jsonpath',
          'Prints the rows with a JSONPath range.',
          `${get}${sortBy} -o jsonpath='${template}'${reverse}`,
        ),
    ],
    wrong: [
      taskScript(
        'default-columns',
        'You saved the default columns instead of the requested ones.',
        `${get}${sortBy}${header}`,
      ),
      taskScript(
        'header',
        hasHeader
          ? 'The file lacks the header line, which the task requires.'
          : 'You kept the header line, which `--no-headers` removes.',
        `${get}${sortBy} ${format}${hasHeader ? ' --no-headers' : ''}${reverse}`,
      ),
      order !== 'name' &&
        taskScript(
          'unsorted',
          'The list has the default order, which is by name.',
          `${get} ${format}${header}${reverse}`,
        ),
    ],
    hint: `\`-o custom-columns=TITLE:PATH,...\` selects the columns${order === 'name' ? '' : ', and `--sort-by=PATH` sorts in ascending order'}.`,
    explanation:
      '`-o custom-columns` and `--sort-by` take the same paths, and the sort key does not have to be a column. `--sort-by` compares numbers and quantities by value, whereas a plain `sort` compares text.',
  });
}

function buildTableTask(spec: TableSpec): TaskContent {
  const { table, namespace, names } = spec;
  const isNamespaced = table.kind !== 'PersistentVolume';
  const subtask = askForTable(spec);
  return composeTask([subtask], {
    profile: 'solo',
    ...(isNamespaced && { namespace }),
    constraints: [readOnlyConstraint],
    ...(spec.hasHeader && {
      exemptions: [
        {
          proof: 'findings',
          scripts: ['report-header.sh'],
          reason: 'Naming a missing line would give away the answer.',
        },
      ],
    }),
    docs: [quickReference, jsonPathReference],
    hidesFault: false,
    hints: [`Find the paths of the fields in ${code(`${formatGet(spec)} -o yaml`)}.`],
    setup: [
      isNamespaced && namespaceManifest(namespace),
      ...names.map((name, i) =>
        table.createObject(
          name,
          namespace,
          table.columns.map(({ values }) => values[i] ?? ''),
        ),
      ),
    ],
    checks: [isNamespaced ? createReadOnlyCheck([namespace]) : createReadOnlyCheck([], table.resource)],
  });
}

export const tableGoal = defineGoal<TableSpec>({
  id: 'table',
  draw(draw, level) {
    const table = draw.pick(tableKinds);
    const order = ({ 1: 'name', 2: 'ascending', 3: 'descending' } as const)[level];
    const alphabetical = draw.sample(serverNames, 4).toSorted();
    return {
      table,
      namespace: draw.name(namespaceNames),
      names: draw
        .pick([
          [2, 0, 3, 1],
          [1, 3, 0, 2],
          [3, 0, 2, 1],
          [1, 2, 0, 3],
        ])
        .map((i) => alphabetical[i] ?? ''),
      columns: draw.sample(table.columns, level === 1 ? 1 : 2),
      order,
      hasHeader: order !== 'descending' && draw.chance(),
    };
  },
  outline: ({ table, columns, order }) => ({
    title: `List ${table.kind}s with custom columns`,
    skills: ['output-formats'],
    minutes: order === 'name' ? 3 : 5,
    shape: [table.resource, order, ...columns.map(({ path }) => path)],
  }),
  build: buildTableTask,
});
