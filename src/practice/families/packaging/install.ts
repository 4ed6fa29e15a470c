// The goals `install` and `template`: select a chart version and values, and install or render the chart.
import { joinWithAnd } from '#lib/formats/stringFormat.ts';
import type { CheckCondition } from '../../labs/checks/condition.ts';
import { asSetting, type TaskCheck } from '../checks.ts';
import type { TaskDraw } from '../draw.ts';
import { defineGoal, type TaskContent, type TaskLevel } from '../family.ts';
import { askForFile } from '../fileQuestions.ts';
import { namespaceManifest, toYaml } from '../manifests.ts';
import { script, stepComment, taskScript, withOutput } from '../scripts.ts';
import { composeTask, type Subtask } from '../subtasks.ts';
import { code, gradedBy, paragraph, presentItems } from '../text.ts';
import {
  addRepository,
  appVersions,
  type ChartValue,
  chartVersions,
  createOtherValuesCheck,
  createReleaseRolloutCheck,
  createValuesCheck,
  createVersionCheck,
  directCommand,
  drawChartValues,
  drawRelease,
  type HelmRelease,
  helmCommand,
  helmLink,
  otherValuesConstraint,
  repository,
  showRelease,
  showValueKeys,
  showVersions,
  summarizeRelease,
  unavailableScript,
  verifyReleaseStep,
} from './release.ts';
import { listRenderConditions } from './rendered.ts';

interface InstallSpec {
  /** Its values are the result of `fileValues` and `flagValues`. */
  release: HelmRelease;
  /** The task names the app version instead of the chart version. */
  appVersion?: string;
  fileValues: ChartValue[];
  flagValues: ChartValue[];
  hasNamespace: boolean;
}

const valuesFile = 'team-values.yaml';

const withoutCrds: ChartValue = {
  key: 'crds.install',
  value: 'false',
  effect: 'no CustomResourceDefinitions',
};

function drawInstallSpec(draw: TaskDraw, level: TaskLevel): InstallSpec {
  const pool = drawChartValues(draw);
  const hasFile = level === 3 || (level === 2 && draw.chance(0.3));
  const flagValues = pool.slice(0, level === 1 || hasFile ? 1 : 2);
  const fileValues = hasFile ? pool.slice(1, 3) : [];
  const versionIndex = draw.pick([0, 1]);
  const release = drawRelease(draw, versionIndex, [...flagValues, ...fileValues]);

  // Two versions of postcard have the second app version.
  const isByAppVersion = level > 1 && draw.chance() && (versionIndex === 0 || release.chart === 'kiosk');
  return {
    release,
    ...(isByAppVersion && { appVersion: appVersions[versionIndex] }),
    fileValues,
    flagValues,
    hasNamespace: draw.chance(0.3),
  };
}

function formatValuesFile(values: readonly ChartValue[]): string {
  const nest = ([key, ...rest]: string[], value: string): unknown =>
    key === undefined ? Number(value) || value : { [key]: nest(rest, value) };
  const groups = new Map<string, unknown>();
  for (const { key, value } of values) {
    const [first = '', ...rest] = key.split('.');
    const known = groups.get(first);
    const own = nest(rest, value);
    groups.set(first, known ? Object.assign({}, known, own) : own);
  }
  return toYaml(Object.fromEntries(groups));
}

function inspectChart({ release, appVersion, flagValues }: InstallSpec): string {
  const { chart, version } = release;
  return script(
    stepComment(
      'Add the repository, and list the versions of the chart',
      appVersion && `The chart version ${code(version)} has that app version.`,
    ),
    addRepository,
    showVersions(release),
    stepComment('Look up the keys of the values', 'For `--set`, join nested keys with dots.'),
    showValueKeys(chart, version, flagValues),
  );
}

function describeInstall({ release, appVersion, fileValues, flagValues }: InstallSpec) {
  const hasFile = fileValues.length > 0;
  const effects = joinWithAnd(flagValues.filter((each) => each !== withoutCrds).map(({ effect }) => effect));
  const changes = joinWithAnd(
    presentItems([
      effects !== '' && `configure ${effects}`,
      flagValues.includes(withoutCrds) && 'exclude the CustomResourceDefinitions',
    ]),
  );
  return {
    version: appVersion
      ? `the chart version whose app version is ${code(appVersion)}`
      : `chart version ${code(release.version)}`,
    values: hasFile
      ? `Use the values in ${code(`~/${valuesFile}`)}, and also ${changes}.`
      : `Use the chart's values to ${changes}.`,
    command: (verb: string, flags: string, changes: Partial<HelmRelease> = {}, withFile = hasFile): string =>
      script(
        addRepository,
        helmCommand(
          verb,
          { ...release, values: flagValues, ...changes },
          paragraph(flags !== '' && flags, withFile && `-f ${valuesFile}`),
        ),
      ),
    explanation: paragraph(
      'Without `--version`, Helm uses the latest version of the chart. The app version is that of the packaged software, and is numbered separately.',
      hasFile && 'Values from `-f` and `--set` are merged, and `--set` takes precedence.',
    ),
    shared: {
      profile: 'solo' as const,
      context: [`The chart ${code(release.chart)} is in the Helm repository ${code(repository)}.`],
      hints: [
        'After `helm repo add`, `helm search repo --versions` lists the versions of a chart, and `helm show values` its values.',
      ],
      ...(hasFile && { files: { [valuesFile]: formatValuesFile(fileValues) }, given: [valuesFile] }),
      checks: [
        hasFile && {
          id: 'file',
          kind: 'unchanged' as const,
          title: `${valuesFile} is unchanged`,
          why: 'Other releases use the same values file.',
          weight: 5,
          path: valuesFile,
        },
      ],
    },
    constraints: [hasFile && `Do not modify ${code(`~/${valuesFile}`)}.`],
  };
}

const shapeOfInstall = ({ appVersion, fileValues, flagValues }: InstallSpec) => [
  appVersion && 'app-version',
  fileValues.length > 0 && 'file',
  // A retest keeps the shape, and must be free to need another key of `bridge`.
  ...flagValues.map(({ key }) => key).filter((key) => !key.startsWith('bridge.')),
];

const listInstallAlternatives = (release: HelmRelease, flags: string): Subtask['also'] => [
  taskScript(
    'direct',
    'Passes the repository with `--repo`, and uses `helm upgrade --install`.',
    directCommand('upgrade --install', release, flags),
  ),
];

function buildInstallTask(spec: InstallSpec): TaskContent {
  const { release, hasNamespace, fileValues } = spec;
  const { version, values, command, explanation, shared, constraints } = describeInstall(spec);
  const flags = hasNamespace ? '' : '--create-namespace';
  const extra = { key: 'image.pullPolicy', value: 'Always', effect: '' };
  const subtask: Subtask = {
    id: 'install',
    steps: [
      `Install ${version} as the release ${code(release.name)} in the ${hasNamespace ? 'existing' : 'new'} namespace ${code(release.namespace)}.`,
      gradedBy(values, 'values'),
      gradedBy('Ensure that the Pods of the release are available.', 'available'),
    ],
    passage: 'helm#find-and-install-a-chart',
    checks: [
      createVersionCheck(release),
      createInstalledValuesCheck(release),
      createReleaseRolloutCheck(release),
      createOtherValuesCheck(release),
    ],
    breaks: { '*': ['values'], latest: ['version'], 'extra-value': ['constraints'] },
    run: script(
      inspectChart(spec),
      stepComment('Install the chart'),
      command('install', flags).replace(`${addRepository}\n`, ''),
    ),
    verify: showRelease(release),
    also: listInstallAlternatives(release, flags),
    wrong: [
      taskScript(
        'latest',
        'The release has the latest chart version. `--version` selects another one.',
        command('install', flags, { version: '' }),
      ),
      taskScript(
        'extra-value',
        'You also changed a value that the task does not mention.',
        command('install', flags, { values: [...spec.flagValues, extra] }),
      ),
      fileValues.length > 0
        ? taskScript(
            'no-file',
            'The release lacks the values of the file, which `--values` passes.',
            command('install', flags, {}, false),
          )
        : taskScript(
            'defaults',
            "The release has the chart's default values instead of the required ones.",
            command('install', flags, { values: [] }),
          ),
      unavailableScript(release, command('install', flags)),
    ],
    hint: `\`helm install RELEASE REPOSITORY/CHART\` takes \`--version\`, \`-n\`${hasNamespace ? '' : ', `--create-namespace`'} and \`--set KEY=VALUE\`.`,
    explanation,
  };
  return composeTask([subtask], {
    ...shared,
    verify: verifyReleaseStep,
    constraints: [otherValuesConstraint, ...constraints],
    docs: [helmLink('install')],
    setup: [hasNamespace && namespaceManifest(release.namespace)],
    prepare: ['settle'],
  });
}

export const installGoal = defineGoal<InstallSpec>({
  id: 'install',
  draw: drawInstallSpec,
  outline: (spec) => ({
    title: 'Install a Helm chart with custom values',
    skills: ['helm'],
    minutes: 4 + spec.release.values.length,
    shape: [...shapeOfInstall(spec), !spec.hasNamespace && 'new-namespace'],
    answer: summarizeRelease(spec.release),
  }),
  build: buildInstallTask,
});

function createInstalledValuesCheck(release: HelmRelease): TaskCheck {
  const check = createValuesCheck(release);
  return { ...check, needs: ['version'], conditions: separateValues(check.conditions) };
}

/** Each of several values earns its own points. */
const separateValues = (conditions: CheckCondition[]): CheckCondition[] =>
  conditions.length > 1
    ? conditions.map((each, i) => asSetting(`${i + 1}`, `The release has ${each.expect}`, each))
    : conditions;

function listRenderedValueChecks(release: HelmRelease, path: string): TaskCheck[] {
  const { values, others } = listRenderConditions(release);
  const common = {
    kind: 'file',
    path,
    as: 'manifests',
    why: 'The manifests are applied as they are, so the values must be set when they are rendered.',
  } as const;

  return [
    {
      ...common,
      id: 'values',
      title: 'The manifests have the required values',
      needs: [release.name],
      weight: 25,
      conditions: values,
    },
    {
      ...common,
      id: 'other-values',
      slight: true,
      title: 'No other values are changed',
      weight: 5,
      ifExists: true,
      kept: true,
      conditions: others,
    },
  ];
}

const createNotInstalledCheck = (release: HelmRelease): TaskCheck => ({
  id: 'not-installed',
  kind: 'absent',
  title: 'The chart is not installed',
  why: 'The manifests must be reviewed before they reach the cluster.',
  weight: 5,
  resource: 'deployments.apps',
  selector: `app.kubernetes.io/name=${release.chart}`,
  expect: 'no Deployment from the chart',
});

function listTemplateMistakes(spec: InstallSpec, hasCrds: boolean): TaskContent['wrong'] {
  const { command } = describeInstall(spec);
  return [
    taskScript(
      'latest',
      'The manifests are those of the latest chart version. `--version` selects another one.',
      command('template', '', { version: '' }),
    ),
    taskScript(
      'namespace',
      'You rendered the chart for the `default` namespace.',
      command('template', '', { namespace: 'default' }),
    ),
    taskScript(
      'extra-value',
      'You also changed the image tag, which the task does not mention.',
      command('template', `--set-string ${hasCrds ? 'bridge.' : ''}image.tag=1.25`),
    ),
    hasCrds
      ? taskScript(
          'skip-crds',
          'The CRDs are still rendered. `--skip-crds` does not affect CRDs that are templates.',
          command('template', '--skip-crds', { values: spec.flagValues.filter((each) => each !== withoutCrds) }),
        )
      : taskScript(
          'defaults',
          'You rendered the chart with its default values instead of the required ones.',
          command('template', '', { values: [] }),
        ),
  ];
}

function buildTemplateTask(spec: InstallSpec): TaskContent {
  const { release } = spec;
  const { version, values, command, explanation, shared, constraints } = describeInstall(spec);
  const file = `${release.name}.yaml`;
  const hasCrds = release.chart === 'flagship';
  const question = askForFile({
    file,
    step: `Render ${version} for the release ${code(release.name)} in namespace ${code(release.namespace)}, and save the manifests to ${code(`~/${file}`)}.`,
    passage: 'helm#inspect-releases-and-render-templates',
    subject: 'the rendered manifests',
    why: 'The release name, the namespace, the version and the values all end up in the manifests that are applied later.',
    as: 'manifests',
    answer: listRenderConditions(release).chart,
    run: command('template', '').replace(`${addRepository}\n`, ''),
    note: '`helm template` takes the same arguments as `helm install`, but only prints the manifests.',
    verify: script(
      withOutput(`grep -E '^kind:|namespace:|chart:|image:' ${file} | sort -u`, '(\\S.*)'),
      ...release.values.map(({ field }) => field && `grep -m 1 -w ${field.path.split('.').at(-1)}: ${file}`),
    ),
    also: [taskScript('direct', 'Passes the repository with `--repo`.', directCommand('template', release))],
    wrong: listTemplateMistakes(spec, hasCrds),
    hint: '`helm template` takes the same arguments as `helm install`, and prints the manifests.',
    explanation: paragraph(
      explanation,
      hasCrds && 'The CRDs of this chart are templates, so `--skip-crds` does not remove them.',
    ),
  });
  return composeTask(
    [
      {
        ...question,
        run: script(inspectChart(spec), question.run),
        steps: [...question.steps, gradedBy(values, 'values')],
        checks: [...question.checks, ...listRenderedValueChecks(release, file)],
        breaks: { 'extra-value': ['constraints'], 'skip-crds': ['values'], defaults: ['values'] },
      },
    ],
    {
      ...shared,
      verify: stepComment('Verify the file', 'Compare the kinds, the namespace, the version and the values.'),
      constraints: ['Do not install the chart.', 'Do not change any other values.', ...constraints],
      docs: [helmLink('template')],
      prepare: ['settle'],
      checks: [...shared.checks, createNotInstalledCheck(release)],
      violations: [
        taskScript(
          'installed',
          'You also installed the chart, although the task asks only for the rendered manifests.',
          directCommand('install', release, '--create-namespace'),
        ),
      ],
    },
  );
}

/** A value of the chart `flagship`, which varies so that a retest needs another key. */
function drawBridgeValue(draw: TaskDraw): ChartValue {
  const value = draw.pick(drawChartValues(draw).filter(({ key }) => /^(replicaCount|service\.)/.test(key)));
  return { ...value, key: `bridge.${value.key}`, effect: `${value.effect} for the component \`bridge\`` };
}

export const templateGoal = defineGoal<InstallSpec>({
  id: 'template',
  draw(draw, level) {
    const spec = drawInstallSpec(draw, level);
    if (level !== 2 || draw.chance()) return spec;

    const version = chartVersions.flagship[draw.pick([0, 1])];
    const bridge = drawBridgeValue(draw);
    const values = draw.chance() ? [withoutCrds] : [bridge, withoutCrds];
    const release = { ...spec.release, chart: 'flagship' as const, version, values };
    return { release, fileValues: [], flagValues: values, hasNamespace: false };
  },
  outline: (spec) => ({
    title: 'Render a Helm chart to a file',
    skills: ['helm'],
    minutes: 3 + spec.release.values.length,
    shape: shapeOfInstall(spec),
    answer: summarizeRelease(spec.release),
  }),
  build: buildTemplateTask,
});
