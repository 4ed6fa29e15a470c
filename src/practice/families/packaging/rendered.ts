// The conditions on a file with the rendered manifests of a practice chart.
import type { CheckCondition } from '../../labs/checks/condition.ts';
import { asSetting, expectNone, expectThat, normalizeQuantity } from '../checks.ts';
import { plainText } from '../text.ts';
import { type ChartValue, containerPath, type HelmRelease, memoryKey } from './release.ts';

/** CEL for the `fields` of each object in the file, which the expressions below call `o`. */
const objects = 'value.map(document, fields(document))';
const isCrd = 'o.kind == "CustomResourceDefinition"';
const namespacedObjects = `${objects}.filter(o, !(${isCrd}))`;

const readField = (path: string): string => `o[?"${path}"].orValue("it is not set")`;
const readLabel = (name: string): string => readField(`metadata.labels.${name}`);

const selectKind = (kind: string): string => `o.kind == "${kind}"`;

/** A key such as `bridge.replicaCount` affects only the objects of that component. */
const selectObjectOf = (key: string, kind: string): string =>
  selectKind(kind) + (key.startsWith('bridge.') ? ` && ${readLabel('app.kubernetes.io/component')} == "bridge"` : '');

/** A condition that the list has objects, and that `field` has the required value in each of them. */
function expectField(list: string, field: string, required: string, expect: string): CheckCondition {
  const actual = `${list}.map(o, ${field}).distinct()`;
  return { that: `${actual} == ["${required}"]`, expect, found: actual };
}

function listChartConditions({ name, namespace, chart, version }: HelmRelease): CheckCondition[] {
  const counts = { Service: 1, ServiceAccount: 1, Deployment: chart === 'flagship' ? 2 : 1 };
  const hasObjects = Object.entries(counts).map(
    ([kind, count]) =>
      `size(${objects}.filter(o, ${selectKind(kind)}).map(o, ${readField('metadata.name')}).distinct()) >= ${count}`,
  );

  return [
    expectThat(hasObjects.join(' && '), 'all manifests of the chart', 'at least one is missing'),
    expectField(
      namespacedObjects,
      readLabel('helm.sh/chart'),
      `${chart}-${version}`,
      `manifests from the required version of ${chart}`,
    ),
    expectField(namespacedObjects, readLabel('app.kubernetes.io/instance'), name, `the release name ${name}`),
    expectField(namespacedObjects, readField('metadata.namespace'), namespace, `the namespace ${namespace}`),
  ];
}

function expectChartValue({ key, value, effect, field }: ChartValue): CheckCondition[] {
  if (!field) return [];

  const actual = key === memoryKey ? normalizeQuantity(readField(field.path), value) : readField(field.path);
  return [expectField(`${objects}.filter(o, ${selectObjectOf(key, field.kind)})`, actual, value, plainText(effect))];
}

const labelPaths = ['metadata.labels', 'spec.selector', 'spec.selector.matchLabels', 'spec.template.metadata.labels'];

/** The fields that no value affects, or that have a condition of their own. */
const fixedPaths = [
  'apiVersion',
  'kind',
  'metadata.namespace',
  'metadata.labels.helm.sh/chart',
  'metadata.labels.app.kubernetes.io/version',
  'metadata.labels.app.kubernetes.io/managed-by',
  ...labelPaths.flatMap((path) => [`${path}.app.kubernetes.io/instance`, `${path}.app.kubernetes.io/component`]),
  'spec.ports[0].name',
  'spec.ports[0].targetPort',
  `${containerPath}.name`,
  `${containerPath}.env[0].name`,
  `${containerPath}.ports[0].name`,
  `${containerPath}.ports[0].containerPort`,
];

/** The other fields that the chart renders with its defaults, except for the image. */
function listDefaultFields({ name, chart }: HelmRelease): string[] {
  const fullName = `${name}-${chart}`;
  const suffixes = chart === 'flagship' ? ['', '-bridge', '-lookout'] : [''];
  return [
    ...suffixes.map((suffix) => `metadata.name: ${fullName}${suffix}`),
    ...labelPaths.map((path) => `${path}.app.kubernetes.io/name: ${chart}`),
    'spec.replicas: 1',
    'spec.type: ClusterIP',
    'spec.ports[0].port: 80',
    `spec.template.spec.serviceAccountName: ${fullName}`,
    `${containerPath}.imagePullPolicy: IfNotPresent`,
    `${containerPath}.env[0].value: Wish you were here`,
  ];
}

function expectDefaults(release: HelmRelease): CheckCondition {
  const isAllowed = [
    `path in ${JSON.stringify(fixedPaths)}`,
    `path + ": " + o[path] in ${JSON.stringify(listDefaultFields(release))}`,
    // The image of another chart version is not a changed value.
    `path == "${containerPath}.image" && o[path] == "docker.io/nginx:" + ${readLabel('app.kubernetes.io/version')}`,
    ...release.values.flatMap(({ key, field }) =>
      field ? `path == "${field.path}" && ${selectObjectOf(key, field.kind)}` : [],
    ),
  ].join(' || ');
  const describeField = `o.kind + " " + ${readField('metadata.name')} + " has " + path.replace("${containerPath}.", "") + ": " + o[path]`;

  return expectNone(
    `${namespacedObjects}.map(o, o.filter(path, !(${isAllowed})).map(path, ${describeField})).filter(list, size(list) > 0)`,
    "the chart's defaults for all other values",
  );
}

/** The conditions of three checks, which read the file `as: manifests`. */
export const listRenderConditions = (
  release: HelmRelease,
): Record<'chart' | 'values' | 'others', CheckCondition[]> => ({
  chart: listChartConditions(release),
  values: [
    ...release.values
      .flatMap(expectChartValue)
      .map((each, i) => (i > 0 ? asSetting(`${i + 1}`, `The manifests have ${each.expect}`, each) : each)),
    expectThat(`!${objects}.exists(o, ${isCrd})`, 'no CustomResourceDefinitions', 'the file contains one'),
  ],
  others: [expectDefaults(release)],
});
