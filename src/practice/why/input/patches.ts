// Explains a rejected patch. The API server validates the patched object, so its error names no field of the patch.

import { applyJsonPatch } from '#kubernetes/apimachinery/jsonPatch.ts';
import { formatGroupResource } from '#kubernetes/apis/resources.ts';
import type { Container } from '#kubernetes/apis/types.ts';
import { parseRequestInfo } from '#kubernetes/apiserver/route.ts';
import { tryOr } from '#lib/errors.ts';
import { getOwn, type Json } from '#lib/json.ts';
import { parseYaml } from '#lib/yaml/yaml.ts';
import { findNamedValue } from '../commandLine.ts';
import { nameOf } from '../objects.ts';
import { kubectlCommand, sentence, step } from '../steps.ts';
import type { Answer, CommandTrace, Sentence, WhyContext } from '../types.ts';
import { type KustomizationFiles, locateLine, type ManifestDocument } from './files.ts';
import { inCommand, type Proposal, propose, type TypedCommand } from './proposals.ts';

/** A merge patch replaces lists, so it can succeed by deleting items. It is proposed only where the default is not supported. */
export function proposePatchType({ args, verb, trace }: TypedCommand): Proposal[] {
  if (verb !== 'patch') return [];

  const bare = args.filter((arg, i) => !/^--type(=|$)/.test(arg) && args[i - 1] !== '--type');
  const asJson = propose([...bare, '--type=json'], 'patchType.json');
  const asMerge = [...bare, '--type=merge'];
  const isUnsupported = trace.requests.some(({ response }) => response.code === 415);
  switch (findNamedValue(args, '--type')?.replace(/["']/g, '')) {
    case 'json':
      return [propose(bare, 'patchType.notJson'), propose(asMerge, 'patchType.notJson')];
    case 'merge':
      return [asJson, propose(bare, 'patchType.strategic')];
    default:
      return isUnsupported ? [asJson, propose(asMerge, 'patchType.merge')] : [asJson];
  }
}

function listContainers(object: Json): Partial<Container>[] {
  const spec = object?.spec?.jobTemplate?.spec ?? object?.spec;
  const { containers, initContainers } = spec?.template?.spec ?? spec ?? {};
  return [containers, initContainers].flat().filter((container) => typeof container?.name === 'string');
}

/** Containers are merged by name, so one with another name is added. Returns it if it has no image. */
function compareContainers(patch: Json, target: Json): { name: string; text: Sentence } | undefined {
  const names = listContainers(target).map(({ name }) => name);
  const name = listContainers(patch).find((each) => !each.image && !names.includes(each.name))?.name;
  if (name === undefined || names.length === 0) return undefined;

  return { name, text: sentence('slips.patchContainer', { name, object: nameOf(target), names: names.join(', ') }) };
}

/** Returns the kind of the object that was rejected because a container has no image. */
function findKindWithoutImage({ requests }: CommandTrace): string | undefined {
  const lacksImage = ({ reason, field = '' }: Json): boolean =>
    reason === 'FieldValueRequired' && /ontainers\[\d+\]\.image$/.test(field);
  return requests.map(({ response }) => response.body?.details).find((details) => details?.causes?.some(lacksImage))
    ?.kind;
}

const listInlinePatches = (document: ManifestDocument): { document: ManifestDocument; patch: Json }[] =>
  [document.value?.patches ?? []]
    .flat()
    .map((entry) => ({ document, patch: tryOr(() => parseYaml(entry.patch), undefined) }));

/** Compares each patch of a kustomization with the resource of the same name, or else with the only one of its kind. */
export function findAddedContainer(
  trace: CommandTrace,
  { kustomizations, resources, patches }: KustomizationFiles,
): Answer | undefined {
  const kind = findKindWithoutImage(trace);
  const targets = resources.filter(({ value }) => kind !== undefined && value?.kind === kind && value.metadata);
  const all = [
    ...patches.map((document) => ({ document, patch: document.value })),
    ...kustomizations.flatMap(listInlinePatches),
  ];

  for (const { document, patch } of all.filter((each) => each.patch?.kind === kind)) {
    const named = targets.find(({ value }) => value.metadata.name === patch?.metadata?.name);
    const target = named ?? (targets.length === 1 ? targets[0] : undefined);
    const added = target && compareContainers(patch, target.value);
    if (!added) continue;

    const lines = document.lines.map((line) => line.split(/[\s,{}"']+/).join(' '));
    const index = lines.findLastIndex((line) => `${line} `.includes(`name: ${added.name} `));
    const shown = step(
      sentence('slips.patchTarget', { file: target.file }),
      `cat -n ${target.file}`,
      'ontainers',
      trace.host,
    );
    return {
      steps: [{ ...shown, file: target.file }],
      cause: { text: added.text, where: [locateLine(document, index < 0 ? undefined : index)] },
    };
  }
  return undefined;
}

/** Returns the shortest beginning of a JSON Pointer that the object lacks. */
function findMissingPart(object: Json, parts: readonly string[]): string | undefined {
  let value = object;
  for (const [i, part] of parts.entries()) {
    value = typeof value === 'object' ? getOwn(value, part.replaceAll('~1', '/').replaceAll('~0', '~')) : undefined;
    if (value === undefined) return `/${parts.slice(0, i + 1).join('/')}`;
  }
  return undefined;
}

function findMissingPath(operations: Json[], object: Json): Sentence | undefined {
  const index = operations.findIndex(
    (_, i) => !tryOr(() => applyJsonPatch(object, operations.slice(0, i + 1)), undefined),
  );
  const { op, path } = operations[index] ?? {};
  if (!['add', 'replace', 'remove'].includes(op) || typeof path !== 'string' || !path.startsWith('/')) return undefined;

  // `add` creates the last part of its path.
  const parts = path.split('/').slice(1, op === 'add' ? -1 : undefined);
  const missing = findMissingPart(applyJsonPatch(object, operations.slice(0, index)), parts);
  return missing === undefined
    ? undefined
    : sentence('slips.patchMissingPath', { path, missing, object: nameOf(object) });
}

/** Compares the patch of `kubectl patch` with the object in the cluster. */
export function findPatchError(trace: CommandTrace, { cluster, client }: WhyContext): Answer | undefined {
  const request = trace.requests.find(
    ({ request, response }) => request.method === 'PATCH' && response.code === 422,
  )?.request;
  if (!request || !cluster.transport || !trace.effects?.kubectl.some(({ verb }) => verb === 'patch')) return undefined;

  const { group, version, resource, subresource, name = '', namespace } = parseRequestInfo(request);
  const definition = subresource ? undefined : cluster.server.resourceAt(group, version, resource);
  const object = definition && client.find(formatGroupResource(definition), name, namespace);
  if (!object) return undefined;

  const text = Array.isArray(request.body)
    ? findMissingPath(request.body, object)
    : findKindWithoutImage(trace) && compareContainers(request.body, object)?.text;
  if (!text) return undefined;

  const shown = step(
    sentence('slips.patchObject', { object: nameOf(object) }),
    kubectlCommand('get', object, '-o yaml'),
    'kind:',
  );
  return { steps: [shown], cause: { text, where: [inCommand] } };
}
