// Executes the templates of a chart and its subcharts. Each chart has separate values, but named templates are shared.
// Mirrors Helm's pkg/engine/engine.go.
import { errorMessage } from '#lib/errors.ts';
import { byCodePoint, goQuote } from '#lib/go/goFormat.ts';
import { goFunction } from '#lib/go/goFunctions.ts';
import { GoTemplateError, isStackOverflow } from '#lib/go/goTemplate.ts';
import { checkTemplateOutput } from '#lib/go/goTemplateErrors.ts';
import { GoTemplates } from '#lib/go/goTemplateRun.ts';
import { type GoFunction, GoInt, type GoType, isNil, withGoType } from '#lib/go/goValues.ts';
import type { Json } from '#lib/json.ts';
import { toYaml } from '#lib/yaml/yaml.ts';
import { chartFileText, chartFullPath, type HelmLogger } from '../chart/chart.ts';
import { toTemplateMetadata } from '../chart/metadata.ts';
import type { Chart } from '../chart/types.ts';
import type { HelmValues } from '../values/documents.ts';
import { type HelmCapabilities, toTemplateCapabilities } from './capabilities.ts';
import { toTemplateFiles } from './files.ts';
import { createHelmTemplateFunctions } from './functions/index.ts';
import { ChartFailError, formatTemplateExecError, formatTemplateParseError } from './templateErrors.ts';
import type { TemplateFunctionDeps } from './templateFunctionDeps.ts';

export interface ReleaseOptions {
  name: string;
  namespace: string;
  revision: number;
  isInstall: boolean;
  isUpgrade: boolean;
}

/**
 * The `lookup` template function, as in `lookup "v1" "Secret" "default" "token"`. Returns the object, or a list if the
 * name is empty.
 */
export type TemplateLookup = (apiVersion: string, kind: string, namespace: string, name: string) => Json;

export interface ChartRenderContext extends TemplateFunctionDeps {
  capabilities: HelmCapabilities;
  log: HelmLogger;
  /** If undefined, `lookup` returns an empty map without querying a cluster. */
  lookup?: TemplateLookup | undefined;
  /** In lint mode, `required` and `fail` log a message instead of throwing. */
  isLint?: boolean;
}

const maxIncludeDepth = 1000;

/** Removes the `<no value>` that Go prints for a missing value, as Helm does. */
const stripNoValue = (text: string): string => text.replaceAll('<no value>', '');

/** Creates `include` and `tpl`, which resolve names in the template set that calls them. */
function createIncludeFunctions(
  templates: () => GoTemplates,
  depths: Map<string, number>,
): Readonly<Record<string, GoFunction>> {
  const include = (name: string, data: Json): string => {
    const recursionError = (): Error =>
      new Error(`rendering template has a nested reference name: ${name}: unable to execute template`);
    const depth = depths.get(name) ?? 0;
    if (depth > maxIncludeDepth) throw recursionError();
    depths.set(name, depth + 1);
    const template = templates().find(name);
    if (!template) throw new Error(`template: no template ${goQuote(name)} associated with template "gotpl"`);
    try {
      return templates().execute(template, data);
    } catch (error) {
      throw isStackOverflow(error) ? recursionError() : error;
    } finally {
      depths.set(name, depth);
    }
  };
  const tpl = (text: string, data: Json): string => {
    if (!text.includes('{{')) return stripNoValue(text);
    const inner: GoTemplates = new GoTemplates(
      { missingKey: 'zero', functions: createIncludeFunctions(() => inner, depths) },
      templates(),
    );
    const phase = <Result>(action: string, operation: () => Result): Result => {
      try {
        return operation();
      } catch (error) {
        throw new Error(`${action} ${goQuote(text)}: ${errorMessage(error)}`, { cause: error });
      }
    };
    const template = phase('cannot parse template', () => inner.parse('gotpl', text));
    return stripNoValue(phase('error during tpl function execution for', () => inner.execute(template, data)));
  };
  return { include: goFunction('string any', include), tpl: goFunction('string any', tpl) };
}

/** Creates `required` and `fail`, with which a chart rejects its values. */
function createFailFunctions({ log, isLint }: ChartRenderContext): Readonly<Record<string, GoFunction>> {
  const require = (message: string, value: Json): Json => {
    if (!isNil(value) && value !== '') return value;
    if (!isLint) throw new ChartFailError(message);
    log('WARN', isNil(value) ? 'missing required value' : 'missing required values', { message });
    return '';
  };
  const fail = (message: string): string => {
    if (!isLint) throw new ChartFailError(message);
    log('INFO', 'funcMap fail', { message });
    return '';
  };
  return { required: goFunction('string any', require), fail: goFunction('string', fail) };
}

function createTemplateSet(context: ChartRenderContext): GoTemplates {
  const lookup: TemplateLookup = (...args) => (context.isLint ? undefined : context.lookup?.(...args)) ?? {};
  const templates: GoTemplates = new GoTemplates({
    missingKey: 'zero',
    functions: {
      ...createHelmTemplateFunctions(context),
      ...createFailFunctions(context),
      ...createIncludeFunctions(() => templates, new Map()),
      lookup: goFunction('string string string string', lookup),
      getHostByName: goFunction('string', () => ''),
    },
  });
  return templates;
}

const valuesType: GoType = {
  name: 'common.Values',
  kind: 'map',
  methods: { AsMap: goFunction('', (values: HelmValues) => ({ ...values })), YAML: goFunction('', toYaml) },
};

interface TemplateSource {
  name: string;
  text: string;
  data: Record<string, Json>;
  basePath: string;
}

/** Collects the templates of a chart and its subcharts, each with the data it is executed with. */
function collectTemplateSources(
  chart: Chart,
  above: Record<string, Json>,
): { data: Record<string, Json>; sources: TemplateSource[] } {
  const { metadata, parent } = chart;
  const given = parent ? above.Values[metadata.name] : above.Values;
  const inner: Record<string, Json> = {};
  const data = {
    ...above,
    Chart: { ...toTemplateMetadata(metadata), IsRoot: !parent },
    Files: toTemplateFiles(chart.files),
    Values: withGoType(given !== null && typeof given === 'object' ? given : {}, valuesType),
    Subcharts: inner,
  };
  const below = chart.dependencies.map((each) => {
    const found = collectTemplateSources(each, data);
    inner[each.metadata.name] = found.data;
    return found.sources;
  });
  const chartPath = chartFullPath(chart);
  const isLibrary = metadata.type?.toLowerCase() === 'library';
  const own = chart.templates
    .filter(({ name }) => !isLibrary || /(^|\/)_[^/]*$/.test(name))
    .map((file) => ({
      name: `${chartPath}/${file.name}`,
      text: chartFileText(file),
      data,
      basePath: `${chartPath}/templates`,
    }));
  return { data, sources: [...below.flat(), ...own] };
}

const depthOf = ({ name }: TemplateSource): number => name.split('/').length;

/**
 * Returns the rendered output of each template by path, such as `shop/templates/service.yaml`. Throws errors with
 * Helm's messages.
 */
export function renderTemplates(
  chart: Chart,
  values: HelmValues,
  release: ReleaseOptions,
  context: ChartRenderContext,
): Map<string, string> {
  const above = {
    Capabilities: toTemplateCapabilities(context.capabilities),
    Release: {
      Name: release.name,
      Namespace: release.namespace,
      IsUpgrade: release.isUpgrade,
      IsInstall: release.isInstall,
      Revision: new GoInt(release.revision),
      Service: 'Helm',
    },
    Values: values,
  };
  const templates = createTemplateSet(context);

  // Parse the deepest files first, so that definitions in parent charts override those in subcharts.
  const sources = collectTemplateSources(chart, above).sources.sort(
    (a, b) => depthOf(b) - depthOf(a) || byCodePoint(b.name, a.name),
  );
  const parsed = sources.map((source) => {
    try {
      return { source, template: templates.parse(source.name, source.text) };
    } catch (error) {
      throw new Error(formatTemplateParseError(errorMessage(error)));
    }
  });
  const rendered = new Map<string, string>();
  let totalLength = 0;
  for (const { source, template } of parsed) {
    if (/(^|\/)_[^/]*$/.test(source.name)) continue;
    source.data.Template = { Name: source.name, BasePath: source.basePath };
    try {
      const text = stripNoValue(templates.execute(template, source.data));
      totalLength += text.length;
      checkTemplateOutput(totalLength);
      rendered.set(source.name, text);
    } catch (error) {
      throw error instanceof GoTemplateError ? new Error(formatTemplateExecError(error)) : error;
    }
  }

  return rendered;
}
