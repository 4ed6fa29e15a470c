// The goal `select`: list or count the Pods that match a label selector, a field selector or a value in their spec.
import type { PassageId } from '../../labs/pages/references.ts';
import { kubernetesDocs } from '../docs.ts';
import { defineGoal, type TaskContent } from '../family.ts';
import { askForFile } from '../fileQuestions.ts';
import { idleContainer, type Manifest, namespaceManifest, podManifest } from '../manifests.ts';
import { clientNames, namespaceNames, teamNames } from '../names.ts';
import { script, stepComment, tableColumns, taskScript, withOutput } from '../scripts.ts';
import { composeTask } from '../subtasks.ts';
import { code, paragraph } from '../text.ts';
import { createReadOnlyCheck, jsonPathReference, readOnlyConstraint } from './common.ts';

type Criterion = 'values' | 'no-label' | 'node' | 'phase' | 'qos' | 'image';

interface SelectSpec {
  namespaces: [string, string];
  isClusterWide: boolean;
  isCount: boolean;
  team: string;
  criterion: Criterion;
  node: string;
  /** The label of the criterion `values`, and the values that match. */
  environment: { key: string; values: string[] };
  pods: { name: string; isInTeam: boolean; matches: boolean; isElsewhere: boolean }[];
}

function createPod(
  { namespaces, team, criterion, node, environment }: SelectSpec,
  pod: SelectSpec['pods'][number],
  i: number,
): Manifest {
  const has = (own: Criterion): boolean => criterion === own && pod.matches;
  const limits = { cpu: '20m', memory: '32Mi' };
  const container = {
    ...idleContainer('app'),
    resources: has('qos') ? { limits } : { limits, requests: { cpu: '10m' } },
  };
  const sidecar = { ...idleContainer('agent'), image: pod.matches ? 'busybox:1.37' : 'busybox:1.36' };
  const [odd = '', even = ''] = environment.values;
  const otherEnvironment = i % 2 ? odd : even;
  return podManifest(
    pod.name,
    namespaces[pod.isElsewhere ? 1 : 0],
    {
      containers: criterion === 'image' ? [container, sidecar] : [container],
      ...(criterion === 'node' && { nodeName: pod.matches === (node === 'node01') ? 'node01' : 'node02' }),
      ...(has('phase') && { nodeSelector: { disk: 'nvme' } }),
    },
    {
      team: pod.isInTeam ? team : 'shared',
      [environment.key]: has('values') ? otherEnvironment : 'prod',
      ...(!has('no-label') && { owner: i % 2 ? 'ops' : 'dev' }),
    },
  );
}

function describeCriterion({ criterion, node, environment: { key, values } }: SelectSpec): {
  text: string;
  labels?: string;
  fields?: string;
  column?: string;
  value?: string;
  note: string;
} {
  return {
    values: {
      text: `whose label ${code(key)} is ${values.map(code).join(' or ')}`,
      labels: `${key} in (${values.join(',')})`,
      note: 'The set-based selector `KEY in (A,B)` matches either value, and a comma joins requirements with AND.',
    },
    'no-label': {
      text: 'that do not have the label `owner`',
      labels: '!owner',
      note: 'The selector `!KEY` matches objects without that label. Quote it for the shell.',
    },
    node: {
      text: `that run on the node ${code(node)}`,
      fields: `spec.nodeName=${node}`,
      note: '`--field-selector spec.nodeName=NODE` selects the Pods of a node.',
    },
    phase: {
      text: 'that are in the phase `Pending`',
      fields: 'status.phase=Pending',
      note: '`--field-selector status.phase=PHASE` selects Pods by phase.',
    },
    qos: {
      text: 'that have the QoS class `Guaranteed`',
      column: '.status.qosClass',
      value: 'Guaranteed',
      note: 'No field selector exists for `status.qosClass`, so print it as a column and filter the lines.',
    },
    image: {
      text: 'that use the image `busybox:1.37` in any container',
      column: '.spec.containers[*].image',
      value: 'busybox:1.37',
      note: 'The path `.spec.containers[*].image` prints the images of all containers, not only the first.',
    },
  }[criterion];
}

function formatQuery(spec: SelectSpec, { everywhere = spec.isClusterWide, byTeam = true, byCriterion = true }): string {
  const { namespaces, isCount, team } = spec;
  const { labels, fields, column, value } = describeCriterion(spec);
  const selector = [byTeam && `team=${team}`, byCriterion && labels].filter(Boolean).join(',');
  return paragraph(
    `kubectl get pods ${everywhere ? '-A' : `-n ${namespaces[0]}`}`,
    selector !== '' && `-l '${selector}'`,
    byCriterion && fields && `--field-selector ${fields}`,
    `--no-headers -o custom-columns='NAME:.metadata.name${column ? `,VALUE:${column}` : ''}'`,
    column && `| awk '${byCriterion ? `/${value}/ ` : ''}{print $1}'`,
    isCount && '| wc -l',
  );
}

function inspectTeam(spec: SelectSpec): string {
  const { namespaces, isClusterWide, team, criterion } = spec;
  const { column } = describeCriterion(spec);
  const custom = `-o custom-columns='NAME:.metadata.name,VALUE:${column}'`;
  const [flags, header] = {
    values: [` -L ${spec.environment.key}`, spec.environment.key.toUpperCase()],
    'no-label': [' -L owner', 'OWNER'],
    node: [' -o wide', 'NODE'],
    phase: ['', 'STATUS'],
    qos: [` ${custom}`, 'VALUE'],
    image: [` ${custom}`, 'VALUE'],
  }[criterion];
  return script(
    stepComment(
      'List the Pods of the team',
      column && describeCriterion(spec).note.replace(' and filter the lines', ''),
    ),
    withOutput(
      `kubectl get pods ${isClusterWide ? '-A' : `-n ${namespaces[0]}`} -l team=${team}${flags}`,
      tableColumns('NAME', header),
    ),
  );
}

function buildSelectTask(spec: SelectSpec): TaskContent {
  const { namespaces, isClusterWide, isCount, team, pods } = spec;
  const { text, note, column } = describeCriterion(spec);
  const names = pods
    .filter((pod) => pod.isInTeam && pod.matches && (isClusterWide || !pod.isElsewhere))
    .map(({ name }) => name);
  const find = `Among the Pods with the label ${code(`team=${team}`)} in ${isClusterWide ? 'all namespaces' : `namespace ${code(namespaces[0])}`}, find those ${text}.`;
  // No selector matches the QoS class or an image, so they are printed as a column.
  const passage: PassageId = ['qos', 'image'].includes(spec.criterion)
    ? 'output#print-one-line-per-object'
    : 'output#filter-results';
  const countNote = isCount
    ? '${value} of them match.'
    : 'With so few Pods, copying the names is faster than a pipeline.';
  const subtask = askForFile({
    ...(isCount
      ? {
          file: 'count.txt',
          step: `${find} Write only the number of these Pods to \`~/count.txt\`.`,
          passage,
          subject: 'the number of matching Pods',
          as: 'word',
          answer: String(names.length),
        }
      : {
          file: 'pods.txt',
          step: `${find} Write only their names to \`~/pods.txt\`, one per line.`,
          passage,
          subject: 'the names of the matching Pods',
          as: 'column',
          nameKind: 'pod',
          answer: { names },
        }),
    why: 'A query that is too wide or too narrow makes the next command act on the wrong Pods.',
    inspect: inspectTeam(spec),
    isCopied: column !== undefined,
    note: column ? countNote : `${note} The last two flags print only the names.`,
    run: formatQuery(spec, {}),
    wrong: [
      taskScript('any-team', 'The list does not depend on the label `team`.', formatQuery(spec, { byTeam: false })),
      taskScript('whole-team', 'You included all Pods of the team.', formatQuery(spec, { byCriterion: false })),
      taskScript(
        'scope',
        isClusterWide
          ? 'You searched only one namespace instead of all of them.'
          : 'You searched all namespaces instead of only the one that the task names.',
        formatQuery(spec, { everywhere: !isClusterWide }),
      ),
    ],
    hint: note,
    explanation:
      'The API server can filter by any label, but only by a few fields, such as `spec.nodeName` and `status.phase`. For other fields, print them as columns.',
  });
  return composeTask([subtask], {
    profile: spec.criterion === 'node' ? 'standard' : 'solo',
    constraints: [readOnlyConstraint],
    docs: [
      kubernetesDocs('Labels and Selectors', 'concepts/overview/working-with-objects/labels', 'labels and selectors'),
      jsonPathReference,
    ],
    hidesFault: false,
    hints: ['`kubectl get pods` can filter by label with `-l`, and by some fields with `--field-selector`.'],
    setup: [...namespaces.map((name) => namespaceManifest(name)), ...pods.map((pod, i) => createPod(spec, pod, i))],
    checks: [createReadOnlyCheck(namespaces)],
  });
}

export const selectGoal = defineGoal<SelectSpec>({
  id: 'select',
  draw(draw, level) {
    const criteria = {
      1: ['values', 'node', 'phase'],
      2: ['values', 'no-label', 'node', 'qos'],
      3: ['no-label', 'qos', 'image'],
    } as const;
    const match = { isInTeam: true, matches: true, isElsewhere: false };
    const roles = [
      match,
      match,
      { ...match, isElsewhere: true },
      { ...match, isInTeam: false },
      { ...match, matches: false },
      { ...match, matches: draw.chance(), isElsewhere: draw.chance() },
    ];
    return {
      namespaces: [draw.name(namespaceNames), draw.name(namespaceNames)],
      isClusterWide: level === 3 || (level === 2 && draw.chance()),
      isCount: draw.chance(0.25),
      team: draw.name(teamNames),
      criterion: draw.pick(criteria[level]),
      node: draw.pick(['node01', 'node02']),
      environment: {
        key: draw.fork('label').pick(['env', 'environment', 'stage', 'track']),
        values: draw.fork('values').sample(['staging', 'test', 'dev', 'qa', 'preview', 'demo'], 2),
      },
      pods: [...roles, ...draw.sample([match, match], draw.int(0, 2))].map((role) => ({
        ...role,
        name: draw.name(clientNames),
      })),
    };
  },
  outline: ({ criterion, isClusterWide, isCount }) => ({
    title: `${isCount ? 'Count' : 'List'} the Pods that match a query`,
    skills: ['inspect-resources', 'output-formats'],
    minutes: criterion === 'qos' || criterion === 'image' ? 4 : 3,
    shape: [criterion, isClusterWide && 'all-namespaces', isCount && 'count'],
  }),
  build: buildSelectTask,
});
