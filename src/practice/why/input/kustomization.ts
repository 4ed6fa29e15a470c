// Finds the line that makes `kubectl apply -k` fail, in a kustomization or in a file that it lists.

import { jsonKind } from '#lib/go/goJson.ts';
import { isObject, type Json } from '#lib/json.ts';
import { sentence } from '../steps.ts';
import type { Answer, CommandTrace, WhyContext } from '../types.ts';
import { findFieldLine, joinField, listLinePaths } from './document.ts';
import { listEditsNear } from './edits.ts';
import { type ManifestDocument, readKustomizationFiles } from './files.ts';
import { type Diagnosis, diagnoseManifest, diagnoseSyntax, explainDiagnosis } from './manifest.ts';

/** Lists a value and everything in it, from the top down. */
function listValues(value: Json, path = ''): { path: string; value: Json }[] {
  const items = Array.isArray(value) ? value.flatMap((item, i) => listValues(item, `${path}[${i}]`)) : [];
  const fields = Object.keys(isObject(value) ? value : {}).flatMap((key) =>
    listValues(value[key], joinField(path, key)),
  );
  return [{ path, value }, ...items, ...fields];
}

function toJsonKind(goType: string): string {
  if (goType.startsWith('[]')) return 'array';
  if (goType.startsWith('int')) return 'number';
  return ['string', 'bool'].includes(goType) ? goType : 'object';
}

function diagnoseType({ lines, value, error = '' }: ManifestDocument): Diagnosis | undefined {
  // The decoder's path has no list indexes and no map keys.
  const [, found, path = '', type = ''] = /cannot unmarshal (\w+) .*?field \w*\.(\S+) of type (\S+)/.exec(error) ?? [];
  const node = listValues(value).find(
    (each) => each.path.replace(/\[\d+\]/g, '').startsWith(path) && jsonKind(each.value) === found,
  );
  if (!node) return undefined;

  const index = findFieldLine(lines, node.path);
  if (type === 'types.Patch' && found === 'string')
    return { text: sentence('slips.patchPath', { file: node.value }), index };

  const text = sentence(`slips.needs.${toJsonKind(type)}`, { field: node.path });
  return { text, index, edits: listEditsNear(lines, index ?? 0) };
}

function diagnoseUnknownField({ lines, error = '' }: ManifestDocument): Diagnosis | undefined {
  const name = /unknown field "(.+)"/.exec(error)?.[1];
  const indexes = listLinePaths(lines).flatMap((path, i) => (`.${path}`.endsWith(`.${name}`) ? i : []));
  const [index] = indexes;
  if (name === undefined || index === undefined) return undefined;

  // Any field would be valid among labels, so a line may not move into them.
  const edits = indexes.flatMap((each) =>
    listEditsNear(lines, each).filter(
      ({ index: line, movesTo = '' }) =>
        line === each && movesTo !== '' && !/(pairs|[lL]abels|[aA]nnotations)\./.test(movesTo),
    ),
  );
  return {
    text: sentence('slips.kustomizationField', { name }),
    index: indexes.length === 1 ? index : undefined,
    edits,
  };
}

const diagnoseKustomization = (document: ManifestDocument): Diagnosis | undefined =>
  document.stoppedAt === undefined
    ? (diagnoseType(document) ?? diagnoseUnknownField(document))
    : diagnoseSyntax(document);

/** Names a mistake only if the command has printed the error that it causes. */
export function findKustomizationError(trace: CommandTrace, context: WhyContext): Answer | undefined {
  const output = trace.output.replaceAll('\\"', '"');
  if (!/^error|is invalid/im.test(output)) return undefined;

  const { kustomizations, resources, patches } = readKustomizationFiles(trace, context);
  for (const document of [...kustomizations, ...resources, ...patches]) {
    if (document.error === undefined || !output.includes(document.error)) continue;

    const found = kustomizations.includes(document)
      ? diagnoseKustomization(document)
      : diagnoseManifest(document, context);
    if (found) return explainDiagnosis(document, found, trace.host);
  }
  return undefined;
}
