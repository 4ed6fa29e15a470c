// The goal `uninstall`: find one Helm release among similar ones, and uninstall it.
import { compareText } from '#lib/strings.ts';
import { expectThat, type TaskCheck } from '../checks.ts';
import { defineGoal, type TaskContent } from '../family.ts';
import { namespaceNames, neutralNames } from '../names.ts';
import { script, stepComment, tableColumns, taskScript, withOutput } from '../scripts.ts';
import { composeTask, type Subtask } from '../subtasks.ts';
import { code, paragraph } from '../text.ts';
import {
  chartVersions,
  drawRelease,
  type HelmRelease,
  helmLink,
  listReleases,
  prepareRelease,
  summarizeRelease,
} from './release.ts';

interface UninstallSpec {
  /** The first must be uninstalled. The second has the same name, and the third is in the same namespace. */
  releases: [HelmRelease, HelmRelease, HelmRelease];
  clue: 'version' | 'image';
  keepsHistory: boolean;
}

function listUninstallChecks({ releases, keepsHistory }: UninstallSpec): TaskCheck[] {
  const [{ name, namespace }, ...others] = releases;
  const revisions = { resource: 'secrets', namespace, selector: `owner=helm,name=${name}` };
  const owned = (resource: string) => ({ resource, namespace, selector: `app.kubernetes.io/instance=${name}` });
  return [
    {
      id: 'uninstalled',
      kind: 'object',
      title: 'The release is uninstalled',
      why: 'Deleting the objects with kubectl leaves the release installed, and the next upgrade recreates them.',
      weight: 60,
      ...revisions,
      with: { deployments: owned('deployments.apps'), services: owned('services'), accounts: owned('serviceaccounts') },
      conditions: [
        {
          that: 'objects.all(s, s.metadata.labels.status == "uninstalled")',
          expect: 'the release uninstalled',
          found: `"the release ${name} in namespace ${namespace} is still installed"`,
        },
        {
          that: 'size(deployments + services + accounts) == 0',
          expect: 'the resources of the release removed',
          found: '(deployments + services + accounts).map(o, o.kind + " " + o.metadata.name + " still exists")',
          why: 'Deleting the Secrets of a release removes it from `helm list`, but its resources keep running.',
        },
        ...(keepsHistory
          ? [
              expectThat(
                'size(objects) > 0',
                'the history of the release',
                'the Secrets that store the history were deleted',
              ),
            ]
          : []),
      ],
    },
    {
      id: 'others',
      kind: 'unchanged',
      title: 'The other releases are unchanged',
      why: 'A release name is unique only within its namespace.',
      weight: 40,
      objects: others.flatMap((other) => [
        { namespace: other.namespace, selector: `app.kubernetes.io/instance=${other.name}` },
        { resource: 'secrets', namespace: other.namespace, selector: `owner=helm,name=${other.name}` },
      ]),
    },
  ];
}

function uninstallRelease(spec: UninstallSpec): Subtask {
  const { releases, clue, keepsHistory } = spec;
  const [target, namesake] = releases;
  const uninstall = ({ name, namespace }: HelmRelease, keep = keepsHistory): string =>
    `helm uninstall ${name} -n ${namespace}${keep ? ' --keep-history' : ''}`;
  return {
    id: 'uninstall',
    steps: [
      paragraph(
        `Find the release that uses this ${clue}, and uninstall it.`,
        keepsHistory && 'Keep its history, so that it can be rolled back later.',
      ),
    ],
    passage: 'helm#uninstall-a-release',
    checks: listUninstallChecks(spec),
    breaks: { namesake: ['constraints'] },
    inspect: script(
      stepComment(
        'Find the release',
        paragraph(
          clue === 'image' && 'Helm does not list images, but each Deployment is named after its release.',
          'Note its namespace, because another one has a release with the same name.',
        ),
      ),
      listReleases('-A'),
      clue === 'image' &&
        withOutput("kubectl get deployments -A -o wide | grep -E 'NAME|nginx'", tableColumns('NAME', 'IMAGES')),
    ),
    run: script(
      stepComment('Uninstall it', keepsHistory && '`--keep-history` deletes the resources but keeps the revisions.'),
      uninstall(target),
    ),
    verify: script(
      listReleases('-A'),
      keepsHistory && withOutput(`helm history ${target.name} -n ${target.namespace}`, tableColumns('STATUS', 'CHART')),
    ),
    wrong: [
      taskScript(
        'namesake',
        'You also uninstalled the release with the same name in another namespace.',
        uninstall(target),
        uninstall(namesake),
      ),
      taskScript(
        'kubectl',
        'You deleted the Deployment, which leaves the release installed.',
        `kubectl delete deployment -n ${target.namespace} -l app.kubernetes.io/instance=${target.name}`,
      ),
      keepsHistory &&
        taskScript(
          'history',
          'You uninstalled the release without `--keep-history`, which deletes its history.',
          uninstall(target, false),
        ),
    ],
    hint: keepsHistory
      ? '`helm uninstall` deletes the history unless you pass `--keep-history`.'
      : '`helm uninstall` needs the namespace of the release.',
    explanation:
      'A release name is unique only within its namespace. Helm stores a release in Secrets there, so deleting its objects with kubectl does not uninstall it.',
  };
}

function buildUninstallTask(spec: UninstallSpec): TaskContent {
  const { releases, clue } = spec;
  const [target] = releases;
  return composeTask([uninstallRelease(spec)], {
    profile: 'solo',
    verify: stepComment('Verify that the other releases remain'),
    context: [
      'Helm releases are installed in several namespaces.',
      clue === 'version'
        ? `Version ${code(target.version)} of the chart ${code(target.chart)} is no longer supported.`
        : 'The image `nginx:1.26` is no longer approved.',
    ],
    constraints: ['Do not modify or uninstall any other release.'],
    docs: [helmLink('list'), helmLink('uninstall')],
    hints: [
      clue === 'version'
        ? '`helm list -A` shows the releases of all namespaces, with their charts.'
        : 'The label `app.kubernetes.io/instance` of a Deployment names its release.',
    ],
    prepare: releases.toSorted((a, b) => compareText(a.namespace + a.name, b.namespace + b.name)).map(prepareRelease),
  });
}

export const uninstallGoal = defineGoal<UninstallSpec>({
  id: 'uninstall',
  levels: [1, 2],
  draw(draw, level) {
    const clue = level === 1 ? 'version' : draw.pick(['version', 'image']);
    const target = drawRelease(draw, 0, clue === 'image' ? [{ key: 'image.tag', value: '1.26', effect: '' }] : []);
    const other = { ...target, version: chartVersions[target.chart][clue === 'version' ? 1 : 0], values: [] };
    return {
      releases: [
        target,
        { ...other, namespace: draw.name(namespaceNames) },
        { ...other, name: draw.name(neutralNames) },
      ],
      clue,
      keepsHistory: level === 2 && (clue === 'version' || draw.chance()),
    };
  },
  outline: ({ releases: [release], clue, keepsHistory }) => ({
    title: 'Find and uninstall a Helm release',
    skills: ['helm'],
    minutes: clue === 'image' ? 4 : 3,
    shape: [clue, keepsHistory && 'keep-history'],
    answer: summarizeRelease(release),
  }),
  build: buildUninstallTask,
});
