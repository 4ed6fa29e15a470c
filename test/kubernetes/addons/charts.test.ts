// Tests that every public chart renders with its default values and that its images can be pulled.
import { expect, it } from 'vitest';
import { buildChartFiles } from '#kubernetes/addons/charts/chart.ts';
import { registries, repositories } from '#kubernetes/addons/charts/repositories.ts';
import { lookUpImage } from '#node/containers/index.ts';
import { loadChartFiles } from '#clients/helm/chart/chart.ts';
import { defaultCapabilitiesOf } from '#clients/helm/engine/capabilities.ts';
import { renderChart } from '#clients/helm/engine/render.ts';
import { baselineRelease } from '#releases/index.ts';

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
    { release, capabilities: defaultCapabilitiesOf(baselineRelease), log: () => {}, now: () => 0 },
  );
  const images = manifests.flatMap(({ text }) =>
    [...text.matchAll(/^ +image: "?([^"\n]+)"?$/gm)].map(([, image]) => image as string),
  );
  expect(images.filter((image) => !('repository' in lookUpImage(image)))).toEqual([]);
});
