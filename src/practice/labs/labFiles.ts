// The files of a lab. Those of its directory can also be written in its YAML document, so one file can be a whole lab.
import { getOwn, isObject, type Json } from '#lib/json.ts';
import type { JsonSchema } from './checks/kind.ts';
import { LabError, PositionedYaml } from './positionedYaml.ts';
import type { SchemaValuePath, SchemaViolation } from './validate.ts';

/** The contents of a lab's files, by path relative to the lab. The path is empty if the lab is a single file. */
export type LabFiles = Readonly<Record<string, string>>;

export const toSingleFileLab = (text: string): LabFiles => ({ '': text });
export const isSingleFileLab = (texts: LabFiles): boolean => Object.hasOwn(texts, '');

/** `location` is the lab's directory or its single file, as shown in errors. */
export const locateLabFile = (location: string, path: string): string => (path ? `${location}/${path}` : location);

export function parseLabDocument(location: string, texts: LabFiles): PositionedYaml {
  const path = isSingleFileLab(texts) ? '' : 'lab.yaml';
  const text = texts[path];
  if (text === undefined) throw new LabError([`${location}: lab.yaml is missing`]);
  const document = new PositionedYaml(locateLabFile(location, path), text);
  const { value } = document;
  if (isSingleFileLab(texts) && !(isObject(value) && ['title', 'task', 'checks', 'steps'].some((key) => key in value)))
    throw new LabError([`${location}: the file is not a lab, which needs the keys "task" and "checks"`]);
  return document;
}

const textsField = (description: string, minLength = 1): JsonSchema => ({
  type: 'object',
  additionalProperties: { type: 'string', minLength },
  description,
});

export const embeddedFileFields: Readonly<Record<string, JsonSchema>> = {
  files: textsField('The contents of files by name, instead of files/', 0),
  solution: { type: 'string', minLength: 1, description: 'The commands that solve the lab, instead of solution.sh' },
  also: textsField('Other correct solutions by name, instead of also/'),
  wrong: textsField('Typical mistakes by name, instead of wrong/'),
};

interface EmbeddedFile {
  /** The path that it would have in a directory. */
  file: string;
  text: string;
  path: SchemaValuePath;
}

/** Skips the values that violate the schema. */
const listEmbeddedFiles = (value: Json): EmbeddedFile[] =>
  [
    { file: 'solution.sh', text: value?.solution, path: ['solution'] },
    ...['files', 'also', 'wrong'].flatMap((key) =>
      Object.entries<Json>(isObject(value?.[key]) ? value[key] : {}).map(([name, text]) => ({
        file: `${key}/${key === 'files' || name.endsWith('.sh') ? name : `${name}.sh`}`,
        text,
        path: [key, name],
      })),
    ),
  ].filter(({ text }) => typeof text === 'string');

export const withEmbeddedFiles = (texts: LabFiles, value: Json): LabFiles => ({
  ...texts,
  ...Object.fromEntries(listEmbeddedFiles(value).map(({ file, text }) => [file, text])),
});

/** A given file is written to the user's computer, so its name must stay inside the working directory on every system. */
const isPortableName = (name: string): boolean =>
  !/^~?$|[. ]$|[\\:*?"<>|\p{Cc}]/u.test(name) && Buffer.byteLength(name) <= 255;

export function validateEmbeddedFiles(value: Json, texts: LabFiles): SchemaViolation[] {
  const all = withEmbeddedFiles(texts, value);
  const seen = new Set(Object.keys(texts));
  return listEmbeddedFiles(value).flatMap(({ file, path }): SchemaViolation[] => {
    const report = (message: string): SchemaViolation[] => [{ path, message, key: true }];
    const names = file.split('/');
    if (file.length > 1024 || !names.every(isPortableName))
      return report('must be a relative file name, such as app.yaml or base/app.yaml');
    if (seen.has(file)) return report(`${file} is defined twice`);

    seen.add(file);
    const parents = names.slice(1).map((_, i) => names.slice(0, i + 1).join('/'));
    const parent = parents.find((each) => getOwn(all, each) !== undefined);
    return parent ? report(`${parent} is both a file and a directory`) : [];
  });
}
