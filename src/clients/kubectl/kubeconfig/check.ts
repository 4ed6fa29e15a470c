// Validates the structure of a kubeconfig file before it is used, with the error messages of Go's decoder.
import { goQuote } from '#lib/go/goFormat.ts';
import { jsonKind } from '#lib/go/goJson.ts';
import type { Json } from '#lib/json.ts';
import { type KubeconfigSection, kubeconfigFields, kubeconfigSections, sectionEntryKeys } from './config.ts';

const goNames: Readonly<Record<KubeconfigSection, readonly [list: string, entry: string]>> = {
  clusters: ['NamedCluster', 'Cluster'],
  users: ['NamedAuthInfo', 'AuthInfo'],
  contexts: ['NamedContext', 'Context'],
};
const scheme = 'k8s.io/client-go/tools/clientcmd/api/latest/latest.go:50';
const typeMeta = String.raw`struct { APIVersion string "json:\"apiVersion,omitempty\""; Kind string "json:\"kind,omitempty\"" }`;

function mismatch(value: Json, field: string, type: string): Error {
  return new Error(`json: cannot unmarshal ${jsonKind(value)} into Go struct field ${field} of type ${type}`);
}

/** Throws the error that Go's decoder would report. */
export function validateKubeconfigFile(raw: Json): void {
  if (raw === null) return;
  if (typeof raw !== 'object' || Array.isArray(raw))
    throw new Error(
      `couldn't get version/kind; json parse error: json: cannot unmarshal ${jsonKind(raw)} into Go value of type ${typeMeta}`,
    );

  const readTypeField = (field: 'apiVersion' | 'kind', fallback: string): string => {
    const value = raw[field] ?? fallback;
    if (typeof value !== 'string')
      throw new Error(
        `couldn't get version/kind; json parse error: json: cannot unmarshal ${jsonKind(value)} into Go struct field .${field} of type string`,
      );
    return value || fallback;
  };
  const apiVersion = readTypeField('apiVersion', 'v1');
  const kind = readTypeField('kind', 'Config');
  if (kind !== 'Config' || apiVersion !== 'v1')
    throw new Error(
      `no kind ${goQuote(kind)} is registered for version ${goQuote(apiVersion)} in scheme ${goQuote(scheme)}`,
    );

  for (const section of kubeconfigSections) checkSection(section, raw[section]);
  checkField('Config.current-context', 'string', raw['current-context']);
}

function checkSection(section: KubeconfigSection, list: Json): void {
  if (list === undefined || list === null) return;
  if (!Array.isArray(list)) throw mismatch(list, `Config.${section}`, `[]v1.${goNames[section][0]}`);
  for (const item of list) {
    if (item !== null && jsonKind(item) !== 'object')
      throw mismatch(item, `Config.${section}`, `v1.${goNames[section][0]}`);
    checkField(`${goNames[section][0]}.${section}.name`, 'string', item?.name);
    const entry = item?.[sectionEntryKeys[section]];
    if (entry === undefined || entry === null) continue;
    if (typeof entry !== 'object' || Array.isArray(entry))
      throw mismatch(
        entry,
        `${goNames[section][0]}.${section}.${sectionEntryKeys[section]}`,
        `v1.${goNames[section][1]}`,
      );
    for (const [field, kind] of Object.entries(kubeconfigFields[section]))
      checkField(`${goNames[section][1]}.${section}.${sectionEntryKeys[section]}.${field}`, kind, entry[field]);
  }
}

function checkField(path: string, kind: string, value: Json): void {
  if (value === undefined || value === null || kind === 'json') return;
  if (kind === 'bool') {
    if (typeof value !== 'boolean') throw mismatch(value, path, 'bool');
    return;
  }
  if (typeof value !== 'string') throw mismatch(value, path, kind === 'data' ? '[]uint8' : 'string');
  if (kind === 'data') checkBase64(value);
}

function checkBase64(text: string): void {
  const body = text.replace(/[\r\n]/g, '');
  const wrong = /[^A-Za-z0-9+/]/.exec(body.replace(/={0,2}$/, ''));
  if (wrong) throw new Error(`illegal base64 data at input byte ${wrong.index}`);
  if (body.length % 4 !== 0) throw new Error(`illegal base64 data at input byte ${body.length - (body.length % 4)}`);
}
