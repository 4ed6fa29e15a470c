// What the Helm goals have in common: the practice charts, their values, and the checks of a release.

import type { DocsLink } from '../../labs/lab.ts';
import { expectNone, expectThat, normalizeQuantity, type TaskCheck } from '../checks.ts';
import { showRollout } from '../deployment.ts';
import type { TaskDraw } from '../draw.ts';
import type { TaskScript } from '../family.ts';
import { namespaceNames, serverNames, teamNames } from '../names.ts';
import { adminKubectl, proofScript, script, stepComment, tableColumns, withOutput, yamlPath } from '../scripts.ts';
import { code, plainText } from '../text.ts';

export const repository = 'http://charts.lab:8080';

export const addRepository = `helm repo add lab ${repository}`;

/** Three versions of each chart, oldest first. Their app versions are `appVersions`. */
export const chartVersions = {
  kiosk: ['0.8.0', '0.9.1', '0.9.2'],
  postcard: ['1.2.0', '1.3.2', '1.4.0'],
  flagship: ['2.2.4', '2.3.1', '2.4.0'],
  keeper: ['0.6.1', '0.6.2', '0.7.0'],
} as const;

/** They do not apply to `keeper`. */
export const appVersions = ['1.27', '1.28', '1.29'] as const;

export interface ChartValue {
  key: string;
  value: string;
  /** The effect, which the user must map to the key. */
  effect: string;
  /** The field of the manifests that the value sets, as a key of the predicate `fields`. */
  field?: { kind: string; path: string };
}

export interface HelmRelease {
  name: string;
  namespace: string;
  chart: keyof typeof chartVersions;
  version: string;
  values: readonly ChartValue[];
}

export const memoryKey = 'resources.limits.memory';

export const containerPath = 'spec.template.spec.containers[0]';

/** Returns values that `kiosk` and `postcard` both have, in random order. None is a default. */
export function drawChartValues(draw: TaskDraw): ChartValue[] {
  const replicas = draw.int(2, 3);
  const port = draw.pick([8080, 8081, 9090]);
  const memory = draw.pick(['96Mi', '128Mi']);
  const team = draw.pick(teamNames);
  return draw.shuffle([
    {
      key: 'replicaCount',
      value: `${replicas}`,
      effect: `${replicas} replicas`,
      field: { kind: 'Deployment', path: 'spec.replicas' },
    },
    {
      key: 'service.type',
      value: 'NodePort',
      effect: 'a Service of type `NodePort`',
      field: { kind: 'Service', path: 'spec.type' },
    },
    {
      key: 'service.port',
      value: `${port}`,
      effect: `the Service port ${code(port)}`,
      field: { kind: 'Service', path: 'spec.ports[0].port' },
    },
    {
      key: memoryKey,
      value: memory,
      effect: `a memory limit of ${code(memory)}`,
      field: { kind: 'Deployment', path: `${containerPath}.${memoryKey}` },
    },
    {
      key: 'podLabels.team',
      value: team,
      effect: `the Pod label ${code(`team=${team}`)}`,
      field: { kind: 'Deployment', path: 'spec.template.metadata.labels.team' },
    },
  ]);
}

export function drawRelease(draw: TaskDraw, versionIndex: 0 | 1, values: readonly ChartValue[]): HelmRelease {
  const chart = draw.pick(['kiosk', 'postcard']);
  return {
    name: draw.name(serverNames),
    namespace: draw.name(namespaceNames),
    chart,
    version: chartVersions[chart][versionIndex],
    values,
  };
}

const formatValue = ({ key, value }: ChartValue): string => `${key}=${value}`;

/** The `answer` of an outline. */
export const summarizeRelease = ({ chart, version, values }: HelmRelease): string =>
  [chart, version, ...values.map(formatValue).sort()].join(' ');

const setFlags = (values: readonly ChartValue[]): string =>
  values.map((value) => ` --set ${formatValue(value)}`).join('');

/** Needs `addRepository`. An empty version selects the latest. */
export const helmCommand = (
  verb: string,
  { name, namespace, chart, version, values }: HelmRelease,
  flags = '',
): string =>
  `helm ${verb} ${name} lab/${chart}${version && ` --version ${version}`} -n ${namespace}${flags && ` ${flags}`}${setFlags(values)}`;

/** The same without a configured repository. */
export const directCommand = (verb: string, release: HelmRelease, flags = ''): string =>
  helmCommand(verb, release, flags).replace(`lab/${release.chart}`, `${release.chart} --repo ${repository}`);

export const prepareRelease = (release: HelmRelease): string =>
  `ssh controlplane ${directCommand('upgrade --install', release, '--create-namespace --reset-values')}`;

export const listReleases = (flags: string): string =>
  withOutput(`helm list ${flags}`, tableColumns('NAMESPACE', 'REVISION', 'STATUS', 'CHART'));

export const showVersions = ({ chart }: HelmRelease): string =>
  withOutput(`helm search repo lab/${chart} --versions`, tableColumns('CHART VERSION', 'APP VERSION'));

/** The defaults of a chart do not have the keys below an empty map, such as `resources: {}`. */
export const showValueKeys = (chart: string, version: string, values: readonly ChartValue[]): string =>
  withOutput(
    `helm show values lab/${chart} --version ${version}`,
    ...new Set(values.flatMap(({ key }) => yamlPath(key.replace(/^(resources|podLabels)\..*/, '$1')))),
  );

export const verifyReleaseStep = stepComment(
  'Verify the version, the values and the Pods',
  'CHART has the chart version. The values must be exactly those that the task requires.',
);

export const showRelease = ({ name, namespace, chart }: HelmRelease): string =>
  script(
    listReleases(`-n ${namespace}`),
    `helm get values ${name} -n ${namespace}`,
    withOutput(`kubectl get deployments -n ${namespace} -o name`, `/${name}-${chart}$`),
    showRollout({ app: `${name}-${chart}`, namespace, replicas: 1 }),
  );

export const helmLink = (verb: string): DocsLink => ({
  title: `helm ${verb}`,
  url: `https://helm.sh/docs/helm/helm_${verb}/`,
  search: `helm ${verb}`,
});

/** CEL for a list of `KEY=VALUE` lines, in which the memory limit is spelled as in `values`. */
function normalizeMemoryLimit(lines: string, values: readonly ChartValue[]): string {
  const limit = values.find(({ key }) => key === memoryKey)?.value;
  if (!limit) return lines;
  const prefix = `${memoryKey}=`;
  const quantity = normalizeQuantity(`line.substring(${prefix.length})`, limit);
  return `${lines}.map(line, line.startsWith("${prefix}") ? "${prefix}" + ${quantity} : line)`;
}

const flattenValues = `jq -r 'paths(type != "object" and type != "array") as $p | ($p | map(tostring) | join(".")) + "=" + (getpath($p) | tostring)'`;

type HostCheck = TaskCheck & { kind: 'host' };

const printStatusAndChart = ({ name, namespace }: HelmRelease): string =>
  `helm list -n ${namespace} -o json | jq -j '.[] | select(.name == "${name}") | .status + " " + .chart'`;

export function createVersionCheck(release: HelmRelease): HostCheck {
  const { name, namespace, chart, version } = release;
  return {
    id: 'version',
    kind: 'host',
    title: 'The release is deployed from the required chart version',
    why: 'Helm uses the latest version of a chart unless it is told otherwise, and that can change the application.',
    weight: 35,
    host: 'controlplane',
    run: { release: printStatusAndChart(release) },
    conditions: [
      {
        that: `release.stdout == "deployed ${chart}-${version}"`,
        expect: `the release ${name} deployed from the required version of ${chart}`,
        found: `release.stdout == "" ? "no release ${name} in namespace ${namespace}" : release.stdout`,
      },
    ],
  };
}

/** The constraint ignores the status, because a failed or running upgrade does not break it. */
export const createKeptVersionCheck = (release: HelmRelease): HostCheck => ({
  ...createVersionCheck(release),
  title: 'The release keeps its chart version',
  weight: 20,
  kept: true,
  conditions: [
    {
      that: `release.stdout == "" || release.stdout.endsWith(" ${release.chart}-${release.version}")`,
      expect: `the original version of ${release.chart}`,
      found: 'release.stdout',
    },
  ],
});

/** Helm also shows the values of a failed upgrade. */
export const requireDeployed = (release: HelmRelease, check: HostCheck): HostCheck => ({
  ...check,
  run: { ...check.run, release: printStatusAndChart(release) },
  conditions: [
    ...check.conditions,
    {
      that: 'release.stdout.startsWith("deployed ")',
      expect: 'the status deployed',
      found: 'release.stdout == "" ? "no such release" : release.stdout',
    },
  ],
});

const printValues = ({ name, namespace }: HelmRelease, flags: string): string =>
  `helm get values ${name} -n ${namespace}${flags} -o json | ${flattenValues}`;

const valueLines = 'values.stdout.split("\\n")';
const valuesCheck = {
  kind: 'host',
  host: 'controlplane',
  why: 'Helm renders the objects of a release from its values, so the next upgrade reverts changes that were made without Helm.',
} as const;

/** Compares the effective values, so it accepts `--set` and files alike. */
export function createValuesCheck(release: HelmRelease, origin = ''): HostCheck {
  const { values } = release;
  const actual = normalizeMemoryLimit(valueLines, values);

  return {
    ...valuesCheck,
    id: 'values',
    title: 'The release has the required values',
    weight: 40,
    run: { values: printValues(release, ' --all') },
    conditions: values.map((value) => ({
      that: `"${formatValue(value)}" in ${actual}`,
      expect: `a value that sets ${plainText(value.effect)}${origin}`,
      main: true,
      found: `values.stdout == "" ? "the release does not exist" : (${actual}.filter(l, l.startsWith("${value.key}=")) + ["it is not set"])[0]`,
    })),
  };
}

export const createRemovalCheck = (release: HelmRelease, { key }: ChartValue): HostCheck => ({
  ...valuesCheck,
  id: 'removed',
  title: `The release no longer sets ${key}`,
  weight: 25,
  run: { values: printValues(release, '') },
  conditions: [expectNone(`${valueLines}.filter(l, l.startsWith("${key}="))`, `no custom value for ${key}`)],
});

export const otherValuesConstraint = 'Do not change any other values, or edit the objects without Helm.';

/** Compares all keys that are not in `release.values` with the defaults of the installed chart version. */
export function createOtherValuesCheck(release: HelmRelease): TaskCheck {
  const { name, namespace, chart, values } = release;
  const version = `$(helm list -n ${namespace} -o json | jq -j '.[] | select(.name == "${name}") | .chart | ltrimstr("${chart}-")')`;
  const keys = JSON.stringify(['', ...values.map(({ key }) => key)]);
  const defaults = 'defaults.stdout.split("\\n")';
  const extra = `${valueLines}.filter(l, !(l.split("=")[0] in ${keys}) && !(l in ${defaults}))`;
  const unset = `${defaults}.map(l, l.split("=")[0]).filter(key, values.stdout != "" && key != "" && !${valueLines}.exists(l, l.startsWith(key + "="))).map(key, key + "=null")`;

  return {
    ...valuesCheck,
    id: 'other-values',
    title: 'The release has no other changes',
    weight: 10,
    kept: true,
    run: {
      values: printValues(release, ' --all'),
      defaults: `helm show values ${chart} --repo ${repository} --version "${version}" | yq -o json | ${flattenValues}`,
      drift: `helm get manifest ${name} -n ${namespace} | ${adminKubectl} diff -n ${namespace} -f -`,
    },
    conditions: [
      expectNone(`${extra} + ${unset}`, "the chart's defaults for all other values"),
      expectThat(
        'values.stdout == "" || drift.stdout == ""',
        'objects that match the release',
        'an object was changed or deleted without Helm',
      ),
    ],
  };
}

/** Leaves the release as it is, but its Pods have no node. */
export const unavailableScript = ({ namespace }: HelmRelease, solution: string): TaskScript =>
  proofScript(
    'unavailable',
    'available',
    solution,
    'kubectl cordon controlplane',
    `kubectl delete pods --all -n ${namespace}`,
  );

export function createReleaseRolloutCheck({ name, namespace }: HelmRelease): TaskCheck & { kind: 'converge' } {
  return {
    id: 'available',
    needs: ['*'],
    kind: 'converge',
    title: 'The Pods of the release are available',
    why: 'By default, Helm reports a release as deployed when its objects are stored, even if its Pods do not start.',
    weight: 20,
    resource: 'deployments.apps',
    namespace,
    selector: `app.kubernetes.io/instance=${name}`,
    within: 60,
    conditions: [
      {
        that: 'objects.exists(d, rolloutComplete(d))',
        expect: 'only updated and available replicas',
        found: 'size(objects) == 0 ? "no Deployment" : objects.map(d, describeRollout(d))[0]',
      },
    ],
  };
}
