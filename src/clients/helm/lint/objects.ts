// Lint rules for the objects that a chart's templates and CRD files produce.

import {
  isDNS1035Label,
  isDNS1123Label,
  isDNS1123Subdomain,
  isPathSegmentName,
  type NameRule,
} from '#kubernetes/apimachinery/names.ts';
import { errorMessage } from '#lib/errors.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import { jsonKind } from '#lib/go/goJson.ts';
import { getOwn, type Json } from '#lib/json.ts';
import { yamlDocuments } from '#lib/yaml/yaml.ts';
import { chartFileText, chartFullPath, crdsOf } from '../chart/chart.ts';
import { processDependencies } from '../chart/dependencies.ts';
import type { Chart } from '../chart/types.ts';
import { defaultCapabilitiesOf } from '../engine/capabilities.ts';
import { createRenderContext } from '../engine/render.ts';
import { renderTemplates } from '../engine/templates.ts';
import { checkValues } from '../values/check.ts';
import { coalesceValues } from '../values/coalesce.ts';
import type { HelmValues } from '../values/documents.ts';
import { readYaml } from '../yaml.ts';
import type { LintChartSource } from './chartSource.ts';
import { findDeprecationWarning } from './deprecations.ts';
import type { LintFindings, LintOptions } from './findings.ts';

const nameRules: Readonly<Record<string, NameRule>> = {
  service: isDNS1035Label,
  namespace: isDNS1123Label,
  certificatesigningrequest: () => [],
  role: isPathSegmentName,
  clusterrole: isPathSegmentName,
  rolebinding: isPathSegmentName,
  clusterrolebinding: isPathSegmentName,
};

function validateObjectName(kind: string, name: string): string | undefined {
  const wrong = (getOwn(nameRules, kind.toLowerCase()) ?? isDNS1123Subdomain)(name).map(
    (message) => `metadata.name: Invalid value: ${goQuote(name)}: ${message}`,
  );
  if (wrong.length === 0) return undefined;
  return `object name does not conform to Kubernetes naming requirements: ${goQuote(name)}: ${wrong.length > 1 ? `[${wrong.join(', ')}]` : wrong[0]}`;
}

const kindsWithSelector = new Set(['Deployment', 'ReplicaSet', 'DaemonSet', 'StatefulSet']);

function validateSelector(kind: string, name: string, text: string): string | undefined {
  if (!kindsWithSelector.has(kind) || text.includes('matchLabels') || text.includes('matchExpressions'))
    return undefined;
  return `a ${kind} must contain matchLabels or matchExpressions, and ${goQuote(name)} does not`;
}

const hasIgnoredResourcePolicy = (object: Json): boolean =>
  object.kind === 'List' &&
  (object.items ?? []).some((item: Json) => item?.metadata?.annotations?.['helm.sh/resource-policy'] !== undefined);

function validateTopIndent(text: string): string | undefined {
  const first = text.split('\n').find((line) => line.trim() !== '') ?? '';
  return /^[ \t]/.test(first)
    ? `document starts with an illegal indent: ${goQuote(first)}, which may cause parsing problems`
    : undefined;
}

/** Yields the objects in a YAML stream. Stops at the first invalid document and records an error. */
function* parseObjects(text: string, findings: LintFindings, path: string): Generator<Json> {
  try {
    for (const document of yamlDocuments(text)) {
      const object = readYaml(document);
      if (object !== null && jsonKind(object) !== 'object')
        throw new Error(
          `error unmarshaling JSON: while decoding JSON: json: cannot unmarshal ${jsonKind(object)} into Go value of type rules.k8sYamlStruct`,
        );
      if (object !== null) yield object;
    }
  } catch (error) {
    findings.add('ERROR', path, `unable to parse YAML: ${errorMessage(error)}`);
  }
}

/**
 * Lints one rendered template. Returns false if its YAML is invalid, in which case the remaining templates are not
 * checked.
 */
function lintRenderedTemplate(
  findings: LintFindings,
  path: string,
  text: string,
  { kubeVersion }: LintOptions,
): boolean {
  findings.add('WARNING', path, validateTopIndent(text));
  const before = findings.all.length;
  for (const object of parseObjects(text, findings, path)) {
    const { apiVersion = '', kind = '', metadata } = object;
    const name = String(metadata?.name ?? '');
    findings.add('WARNING', path, validateObjectName(String(kind), name));
    findings.add('WARNING', path, findDeprecationWarning(apiVersion, kind, kubeVersion));
    findings.add('ERROR', path, validateSelector(kind, name, text));
    findings.add(
      'ERROR',
      path,
      hasIgnoredResourcePolicy(object)
        ? "annotation 'helm.sh/resource-policy' within List objects are ignored"
        : undefined,
    );
  }
  return !findings.all.slice(before).some(({ message }) => message.startsWith('unable to parse YAML'));
}

function renderForLint(chart: Chart, values: HelmValues, options: LintOptions): Map<string, string> {
  const { log, skipsSchema, namespace, kubeVersion } = options;
  processDependencies(chart, values, log);
  const all = coalesceValues(chart, coalesceValues(chart, values, log), log);
  if (!skipsSchema) checkValues(chart, all);
  const context = createRenderContext({
    ...options,
    capabilities: { ...defaultCapabilitiesOf(options.release), kubeVersion },
  });
  return renderTemplates(
    chart,
    all,
    { name: 'test-release', namespace, revision: 0, isInstall: false, isUpgrade: false },
    { ...context, isLint: true },
  );
}

export function lintTemplates(
  findings: LintFindings,
  source: LintChartSource,
  values: HelmValues,
  options: LintOptions,
): void {
  const path = 'templates/';
  const kind = source.kindOf('templates');
  if (!findings.add('WARNING', path, kind === undefined ? 'directory does not exist' : undefined)) return;
  if (!findings.add('ERROR', path, kind === 'file' ? 'not a directory' : undefined)) return;

  let chart: Chart;
  let texts: Map<string, string>;
  try {
    chart = source.chart();
    texts = renderForLint(chart, values, options);
  } catch (error) {
    if (error instanceof TypeError) throw error;
    findings.add('ERROR', path, errorMessage(error));
    return;
  }

  for (const { name } of chart.templates) {
    const extension = /\.[^./]*$/.exec(name)?.[0] ?? '';
    const isKnown = ['.yaml', '.yml', '.tpl', '.txt'].includes(extension);
    findings.add(
      'ERROR',
      name,
      isKnown ? undefined : `file extension '${extension}' not valid. Valid extensions are .yaml, .yml, .tpl, or .txt`,
    );
    const text = texts.get(`${chartFullPath(chart)}/${name}`) ?? '';
    if (/^\.ya?ml$/i.test(extension) && text.trim() !== '' && !lintRenderedTemplate(findings, name, text, options))
      return;
  }
}

export function lintCrds(findings: LintFindings, source: LintChartSource): void {
  const kind = source.kindOf('crds');
  if (kind === undefined || !findings.add('ERROR', 'crds/', kind === 'file' ? 'not a directory' : undefined)) return;
  let chart: Chart;
  try {
    chart = source.chart();
  } catch (error) {
    findings.add('ERROR', 'crds/', errorMessage(error));
    return;
  }
  for (const { file } of crdsOf(chart)) {
    for (const object of parseObjects(chartFileText(file), findings, file.name)) {
      findings.add(
        'ERROR',
        file.name,
        String(object.apiVersion ?? '').startsWith('apiextensions.k8s.io')
          ? undefined
          : "apiVersion is not in 'apiextensions.k8s.io'",
      );
      findings.add(
        'ERROR',
        file.name,
        object.kind === 'CustomResourceDefinition' ? undefined : "object kind is not 'CustomResourceDefinition'",
      );
    }
  }
}
