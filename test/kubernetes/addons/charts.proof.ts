// Tests that every public chart renders with its default values and that its images can be pulled.
import { expect, it } from 'vitest';
import { loadChartFiles } from '#clients/helm/chart/chart.ts';
import { defaultCapabilitiesOf } from '#clients/helm/engine/capabilities.ts';
import { renderChart } from '#clients/helm/engine/render.ts';
import { buildChartFiles } from '#kubernetes/addons/charts/chart.ts';
import { registries, repositories } from '#kubernetes/addons/charts/repositories.ts';
import type { Json } from '#lib/json.ts';
import { parseYaml } from '#lib/yaml/yaml.ts';
import { lookUpImage } from '#node/containers/index.ts';
import { currentRelease } from '#releases/index.ts';

const sources = new Set([...Object.values(repositories), ...Object.values(registries)].flat());
const release = { name: 'shop', namespace: 'default', revision: 1, isInstall: true, isUpgrade: false };

it.each(
  [...sources].flatMap((source) =>
    source.versions.map((version) => ({ source, name: source.name, version: version.replace(/ .*/, '') })),
  ),
)('$name $version', ({ source, version }) => {
  const chart = loadChartFiles(
    Object.entries(buildChartFiles(source, version)).map(([name, text]) => ({ name, data: Buffer.from(text) })),
  );
  const { manifests } = renderChart(
    chart,
    {},
    { release, capabilities: defaultCapabilitiesOf(currentRelease), log: () => {}, now: () => 0 },
  );
  const images = manifests.flatMap(({ text }) =>
    [...text.matchAll(/^ +image: "?([^"\n]+)"?$/gm)].map(([, image]) => image as string),
  );
  expect(images.filter((image) => !('repository' in lookUpImage(image)))).toEqual([]);
});

const listKeys = (values: Json): string[] =>
  values !== null && typeof values === 'object' && !Array.isArray(values)
    ? Object.entries(values).flatMap(([key, value]) => (listKeys(value).length > 0 ? listKeys(value) : [key]))
    : [];

// helm reports only the values that a stand-in does not list, so a listed value must have an effect.
it.each([...sources].filter(({ isOriginal, freeFormValues }) => !isOriginal && !freeFormValues))(
  '$name reads every value that it lists',
  (source) => {
    const { 'values.yaml': values = '', ...files } = buildChartFiles(source, source.versions[0]?.split(' ')[0] ?? '');
    const templates = Object.values(files).join('');
    expect(listKeys(parseYaml(values)).filter((key) => !templates.includes(`.${key}`))).toEqual([]);
  },
);
