// helm show: prints a chart's metadata, values, README or CRDs.

import { parseJsonPath } from '#kubernetes/apimachinery/jsonpath.ts';
import { withErrorPrefix } from '#lib/errors.ts';
import { joinLines } from '#lib/strings.ts';
import { toYaml } from '#lib/yaml/yaml.ts';
import { exactly, type HelmCall, type HelmCommand } from '../call.ts';
import { chartFileText, crdsOf } from '../chart/chart.ts';
import type { Chart } from '../chart/types.ts';
import { locateChart } from '../repositories/locate.ts';

type Part = 'chart' | 'values' | 'readme' | 'crds';

const parts: Readonly<Record<Part, (chart: Chart) => string[]>> = {
  chart: ({ metadata }) => [toYaml(metadata)],
  values: ({ raw }) => raw.filter(({ name }) => name === 'values.yaml').map(chartFileText),
  readme: ({ files }) =>
    files
      .filter(({ name }) => /^readme(\.md|\.txt)?$/i.test(name))
      .slice(0, 1)
      .map(chartFileText),
  crds: (chart) =>
    crdsOf(chart).map(({ file }) =>
      chartFileText(file).startsWith('---') ? chartFileText(file) : `---\n${chartFileText(file)}`,
    ),
};

function queryValues(path: string, { values }: Chart): string {
  return withErrorPrefix(`error parsing jsonpath ${path}: `, () =>
    parseJsonPath(path, { allowMissingKeys: true }).execute(values ?? {}),
  );
}

function formatPart(part: Part, { flags }: HelmCall, chart: Chart): string {
  const path = part === 'values' ? flags.string('jsonpath') : '';
  return path ? queryValues(path, chart) : joinLines(parts[part](chart));
}

const createShowCommand = (part: Part): HelmCommand => ({
  path: `show ${part}`,
  takes: exactly(1),
  run: (call) => call.print(formatPart(part, call, locateChart(call, call.args[0] as string))),
});

const all: HelmCommand = {
  path: 'show all',
  takes: exactly(1),
  run(call) {
    const chart = locateChart(call, call.args[0] as string);
    const formatWithSeparator = (part: Part): string => {
      const texts = parts[part](chart);
      return texts.length === 0 ? '' : `---\n${joinLines(texts)}`;
    };
    call.print(
      `${joinLines(parts.chart(chart))}${chart.values ? formatWithSeparator('values') : ''}${formatWithSeparator('readme')}${joinLines(parts.crds(chart))}`,
    );
  },
};

export const show: readonly HelmCommand[] = [
  all,
  createShowCommand('chart'),
  createShowCommand('values'),
  createShowCommand('readme'),
  createShowCommand('crds'),
];
