// Implements `helm lint`: checks Chart.yaml, values, rendered templates, dependencies and CRDs.
import { errorMessage } from '#lib/errors.ts';
import type { Chart } from '../chart/types.ts';
import { validateAgainstSingleSchema } from '../values/check.ts';
import { coalesceTables } from '../values/coalesce.ts';
import type { HelmValues } from '../values/documents.ts';
import { readYamlMapping } from '../yaml.ts';
import { lintChartfile } from './chartfile.ts';
import { type LintChartSource, openChartSource } from './chartSource.ts';
import { type LintFinding, LintFindings, type LintOptions } from './findings.ts';
import { lintCrds, lintTemplates } from './objects.ts';

function lintValues(
  findings: LintFindings,
  source: LintChartSource,
  values: HelmValues,
  { log, skipsSchema }: LintOptions,
): void {
  const text = source.read('values.yaml');
  if (
    !findings.add('INFO', 'values.yaml', text === undefined ? 'file does not exist' : undefined) ||
    text === undefined
  )
    return;
  try {
    const all = coalesceTables(coalesceTables({}, { ...values }, log), readYamlMapping(text), log);
    const schema = source.read('values.schema.json');
    if (schema && !skipsSchema)
      findings.add('ERROR', 'values.yaml', validateAgainstSingleSchema(Buffer.from(schema), all));
  } catch (error) {
    findings.add('ERROR', 'values.yaml', `unable to parse YAML: ${errorMessage(error)}`);
  }
}

const joinMissingNames = (names: readonly string[], others: readonly string[]): string =>
  names.filter((name) => !others.includes(name)).join(',');

function lintDependencies(findings: LintFindings, source: LintChartSource): void {
  let chart: Chart;
  try {
    chart = source.chart();
  } catch (error) {
    findings.add('ERROR', '', `unable to load chart\n\t${errorMessage(error)}`);
    return;
  }

  const declared = chart.metadata.dependencies ?? [];
  const named = declared.map(({ name }) => name);
  const present = chart.dependencies.map(({ metadata }) => metadata.name);
  const unnamed = joinMissingNames(present, named);
  const missing = joinMissingNames(named, present);
  findings.add('ERROR', source.path, unnamed && `chart metadata is missing these dependencies: ${unnamed}`);
  findings.add('WARNING', source.path, missing && `chart directory is missing these dependencies: ${missing}`);
}

/** Runs all lint rules. Throws if the path is not a chart. */
export function findingsIn(path: string, values: HelmValues, options: LintOptions): LintFinding[] {
  const source = openChartSource(path, options);
  const findings = new LintFindings();
  lintChartfile(findings, source);
  lintValues(findings, source, values, options);
  lintTemplates(findings, source, values, options);
  lintDependencies(findings, source);
  lintCrds(findings, source);
  return findings.all;
}
