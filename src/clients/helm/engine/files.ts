// The .Files template object, which exposes a chart's non-template files. Mirrors Helm's pkg/engine/files.go.
import { goFunction } from '#lib/go/goFunctions.ts';
import { compileFilesGlob } from '#lib/go/goGlob.ts';
import { type GoType, goStringSlice, withGoType } from '#lib/go/goValues.ts';
import type { Json } from '#lib/json.ts';
import { toYaml } from '#lib/yaml/yaml.ts';
import type { ChartFile } from '../chart/types.ts';

type Files = Record<string, Uint8Array>;

const emptyBytes = new Uint8Array();
const textOf = (data: Uint8Array = emptyBytes): string => Buffer.from(data).toString();

/** Formats the files as a YAML mapping keyed by base name. */
const formatAsYamlMapping = (files: Files, write: (data: Uint8Array) => string): string =>
  toYaml(
    Object.fromEntries(
      Object.entries(files).map(([name, data]) => [name.slice(name.lastIndexOf('/') + 1), write(data)]),
    ),
  ).replace(/\n$/, '');

function globFiles(files: Files, pattern: string): Json {
  const fits = compileFilesGlob(pattern);
  return withGoType(Object.fromEntries(Object.entries(files).filter(([name]) => fits(name))), filesType);
}

const filesType: GoType = {
  name: 'engine.files',
  kind: 'map',
  zero: emptyBytes,
  methods: {
    Get: goFunction('string', (files: Files, name: string) => textOf(files[name])),
    GetBytes: goFunction('string', (files: Files, name: string) => files[name] ?? emptyBytes),
    Glob: goFunction('string', globFiles),
    Lines: goFunction('string', (files: Files, name: string) =>
      goStringSlice(files[name] ? textOf(files[name]).replace(/\n$/, '').split('\n') : []),
    ),
    AsConfig: goFunction('', (files: Files) => formatAsYamlMapping(files, textOf)),
    AsSecrets: goFunction('', (files: Files) =>
      formatAsYamlMapping(files, (data) => Buffer.from(data).toString('base64')),
    ),
  },
};

export const toTemplateFiles = (files: readonly ChartFile[]): Json =>
  withGoType(Object.fromEntries(files.map(({ name, data }) => [name, data])), filesType);
