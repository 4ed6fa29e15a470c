// The kustomization's `configurations` field: files that specify where additional kinds keep names, labels, images and
// replicas.

import { decode, list, struct, yamlUnmarshalOptions } from '#lib/go/unmarshal.ts';
import { parseYaml } from '#lib/yaml/yaml.ts';
import { type FieldSpec, fieldSpec, gvk } from './fields.ts';
import type { NameReference } from './nameReferences.ts';

const fields = [
  'namePrefix',
  'nameSuffix',
  'commonLabels',
  'commonAnnotations',
  'images',
  'replicas',
  'varReference',
] as const;

export type TransformerConfig = { nameReferences: NameReference[] } & Record<(typeof fields)[number], FieldSpec[]>;

export const emptyTransformerConfig = (): TransformerConfig => ({
  nameReferences: [],
  namePrefix: [],
  nameSuffix: [],
  commonLabels: [],
  commonAnnotations: [],
  images: [],
  replicas: [],
  varReference: [],
});

const fieldSpecs = { ...list(fieldSpec), goType: 'types.FsSlice' };
const nameReference = struct('builtinconfig.NameBackReferences', { fieldSpecs }, gvk);
const configuration = struct('builtinconfig.TransformerConfig', {
  namePrefix: fieldSpecs,
  nameSuffix: fieldSpecs,
  namespace: fieldSpecs,
  commonLabels: fieldSpecs,
  labels: fieldSpecs,
  templateLabels: fieldSpecs,
  commonAnnotations: fieldSpecs,
  nameReference: { ...list(nameReference), goType: 'builtinconfig.nbrSlice' },
  varReference: fieldSpecs,
  images: fieldSpecs,
  replicas: fieldSpecs,
});

/** Parses a configuration file and appends its field specs to `known`. */
export function addConfiguration(known: TransformerConfig, text: string): void {
  const file = decode(parseYaml(text), configuration, { ...yamlUnmarshalOptions(), allowsUnknownFields: false });
  for (const field of fields) known[field].push(...(file[field] ?? []));
  for (const { kind = '', group, fieldSpecs: specs = [] } of file.nameReference ?? []) {
    const target = { kind, ...(group ? { group } : {}) };
    known.nameReferences.push(...specs.map((spec) => ({ target, kind: spec.kind ?? '', path: spec.path ?? '' })));
  }
}
