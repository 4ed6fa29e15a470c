// Lint rules for Chart.yaml.
import { errorMessage } from '#lib/errors.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import { goTypeOf } from '#lib/go/goValues.ts';
import type { Json } from '#lib/json.ts';
import { type ChartMetadata, metadataShape } from '../chart/metadata.ts';
import { isStrictVersion, parseVersion, SemverRange } from '../semver.ts';
import { decodeStruct, readYaml } from '../yaml.ts';
import type { LintChartSource } from './chartSource.ts';
import type { LintFindings } from './findings.ts';

const emailPattern = /^[^\s@<>()[\],;:\\"]+@([a-zA-Z0-9-]+\.)+[a-zA-Z]{2,}$/;
const urlPattern =
  /^(?:[a-zA-Z][a-zA-Z0-9+.-]*:\/\/)?([^\s/?#:]+\.[a-zA-Z]{2,}|localhost|\d+(\.\d+){3})(:\d+)?([/?#]\S*)?$/;
const isRequestUrl = (text: string): boolean =>
  /^[a-zA-Z][a-zA-Z0-9+.-]*:\S+$/.test(text) && !/^[a-zA-Z][a-zA-Z0-9+.-]*:\/\/?$/.test(text);

function validateVersion(version = ''): string | undefined {
  if (!version) return 'version is required';
  try {
    const fault = new SemverRange('>0.0.0-0').faultOf(parseVersion(version));
    return fault && `version ${fault}`;
  } catch {
    return `version '${version}' is not a valid SemVer`;
  }
}

function validateMaintainers({ maintainers = [] }: ChartMetadata): string | undefined {
  for (const each of maintainers) {
    if (!each) return 'a maintainer entry is empty';
    const { name, email, url } = each;
    if (!name) return 'each maintainer requires a name';
    if (email && !emailPattern.test(email)) return `invalid email '${email}' for maintainer '${name}'`;
    if (url && !urlPattern.test(url)) return `invalid url '${url}' for maintainer '${name}'`;
  }
  return undefined;
}

function validateApiVersion({ apiVersion = '' }: ChartMetadata): string | undefined {
  const allowed = 'The value must be either "v1" or "v2"';
  if (!apiVersion) return `apiVersion is required. ${allowed}`;
  return ['v1', 'v2'].includes(apiVersion) ? undefined : `apiVersion '${apiVersion}' is not valid. ${allowed}`;
}

function validateSources({ sources = [] }: ChartMetadata): string | undefined {
  const wrong = sources.find((source) => !isRequestUrl(source ?? ''));
  return wrong === undefined ? undefined : `invalid source URL '${wrong}'`;
}

/** Reports a field that must be a string but was written as, for example, an unquoted number or boolean. */
function validateStringField(written: Json, field: string): string | undefined {
  const value = written?.[field];
  return value === undefined || typeof value === 'string'
    ? undefined
    : `${field} should be of type string but it's of type ${goTypeOf(value)}`;
}

export function lintChartfile(findings: LintFindings, directory: LintChartSource): void {
  const path = 'Chart.yaml';
  findings.add('ERROR', path, directory.kindOf(path) === 'directory' ? 'should be a file, not a directory' : undefined);

  const unknownFields: string[] = [];
  let written: Json;
  let metadata: ChartMetadata;
  try {
    written = readYaml(directory.read(path) ?? '');
    metadata = decodeStruct(written, metadataShape, (field) => unknownFields.push(field));
  } catch (error) {
    findings.add('ERROR', path, `unable to parse YAML\n\t${errorMessage(error)}`);
    return;
  }

  const { name = '', version = '', icon = '', apiVersion, type, dependencies = [] } = metadata;
  const [unknownField] = unknownFields;
  const isV2 = apiVersion === 'v2';
  findings.add(
    'WARNING',
    path,
    unknownField &&
      `failed to strictly parse chart metadata file\n\terror unmarshaling JSON: while decoding JSON: json: unknown field ${goQuote(unknownField)}`,
  );

  findings.add(
    'ERROR',
    path,
    name === '' ? 'name is required' : name.includes('/') ? `chart name ${goQuote(name)} is invalid` : undefined,
  );

  findings.add('ERROR', path, validateApiVersion(metadata));
  findings.add('ERROR', path, validateStringField(written, 'version'));
  findings.add('ERROR', path, validateVersion(version));
  findings.add('ERROR', path, validateStringField(written, 'appVersion'));
  findings.add('ERROR', path, validateMaintainers(metadata));
  findings.add('ERROR', path, validateSources(metadata));
  findings.add('INFO', path, icon ? undefined : 'icon is recommended');
  findings.add('ERROR', path, icon && !isRequestUrl(icon) ? `invalid icon URL '${icon}'` : undefined);
  findings.add(
    'ERROR',
    path,
    type && !isV2
      ? `chart type is not valid in apiVersion '${apiVersion ?? ''}'. It is valid in apiVersion 'v2'`
      : undefined,
  );

  findings.add(
    'ERROR',
    path,
    dependencies.length > 0 && !isV2
      ? `dependencies are not valid in the Chart file with apiVersion '${apiVersion ?? ''}'. They are valid in apiVersion 'v2'`
      : undefined,
  );

  findings.add('WARNING', path, isStrictVersion(version) ? undefined : `version '${version}' is not a valid SemVerV2`);
}
