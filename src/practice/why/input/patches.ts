// Explains a patch that fails or is ignored, and finds its place in the command or in a kustomization.

import { resolveKustomizePath } from '#clients/kubectl/kustomize/files.ts';
import type { PatchAttempt } from '#lib/effects.ts';
import { quoteWord } from '#lib/formats/stringFormat.ts';
import { deepEqual, type Json } from '#lib/json.ts';
import { findNamedValue } from '../commandLine.ts';
import { nameOf, yamlStep } from '../objects.ts';
import { sentence, step } from '../steps.ts';
import type { Answer, CommandTrace, Location, Step, UserShell, WhyContext } from '../types.ts';
import { findFieldLine } from './document.ts';
import { findKustomization, locateLine, readDocuments, readKustomizationFiles } from './files.ts';
import { comparePatch, type PatchMistake } from './patchComparison.ts';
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

/** A command can fail for another reason than its patch, and a later patch can complete an earlier one. */
function explainsOutcome({ kind }: PatchMistake, attempt: PatchAttempt, { status, requests }: CommandTrace): boolean {
  const errors = requests.map(({ response }) => response).filter(({ code }) => code >= 400);
  const lacksImage = ({ reason, field = '' }: Json): boolean =>
    reason === 'FieldValueRequired' && /ontainers\[\d+\]\.image$/.test(field);
  if (kind === 'container')
    return errors.some(
      ({ body }) => body?.details?.kind === attempt.target.kind && body.details.causes?.some(lacksImage),
    );
  if (status === 0 || errors.some(({ code }) => [400, 422, 500].includes(code)))
    return status === 0 || kind !== 'target';

  // These two stop a build, or a local patch.
  return errors.length === 0 && (kind === 'path' || (kind === 'target' && !attempt.kustomization?.selector));
}

/** Returns the index of the line at which a block of text starts, whatever its indentation. */
function findBlock(lines: readonly string[], text: string): number {
  const block = text.trimEnd().split('\n');
  return lines.findIndex((_, start) => block.every((line, i) => lines[start + i]?.includes(line.trim())));
}

function locatePatch(
  { patch, target, kustomization }: PatchAttempt,
  field: string,
  shell: UserShell | undefined,
  context: WhyContext,
): Location {
  if (!kustomization || !shell) return inCommand;

  const { directory, path, text, selector } = kustomization;
  const owner = findKustomization(quoteWord(directory), shell);
  if (owner && selector && !target) {
    const { patches = [], patchesJson6902 = [] } = owner.value ?? {};
    const [list, index] = Object.entries<Json[]>({ patches, patchesJson6902 })
      .map(([name, entries]) => [name, entries.findIndex((entry) => deepEqual(entry?.target, selector))] as const)
      .find(([, position]) => position >= 0) ?? ['', 0];
    return locateLine(owner, list ? findFieldLine(owner.lines, `${list}[${index}].target`) : undefined);
  }

  const documents = readDocuments(quoteWord(resolveKustomizePath(directory, path ?? '')), text, context);
  const isPatch = ({ value }: { value?: Json }): boolean =>
    value && value.kind === patch.kind && value.metadata?.name === patch.metadata?.name;
  const document = documents.find(isPatch);
  if (!document) return inCommand;

  const index = findFieldLine(document.lines, field);
  if (path) return locateLine(document, index);
  if (!owner) return inCommand;

  const start = findBlock(owner.lines, text);
  return locateLine(owner, start < 0 ? undefined : start + document.offset + (index ?? 0));
}

/** Shows the object in the cluster, or the file of a kustomization that defines it. */
function showTarget({ target, kustomization }: PatchAttempt, trace: CommandTrace, context: WhyContext): Step[] {
  if (!target) return [];
  if (!kustomization) return [yamlStep(sentence('slips.patchObject', { object: nameOf(target) }), target, 'kind:')];

  const file = readKustomizationFiles(trace, context).resources.find(
    ({ value }) => value?.kind === target.kind && value?.metadata?.name === target.metadata.name,
  )?.file;
  return file
    ? [{ ...step(sentence('slips.patchTarget', { file }), `cat -n ${quoteWord(file)}`, 'kind', trace.host), file }]
    : [];
}

export function findPatchError(trace: CommandTrace, context: WhyContext): Answer | undefined {
  for (const attempt of trace.patches ?? []) {
    const mistake = comparePatch(attempt, context);
    if (!mistake || !explainsOutcome(mistake, attempt, trace)) continue;

    const where = [locatePatch(attempt, mistake.field, trace.shell, context)];
    return { steps: showTarget(attempt, trace, context), cause: { text: mistake.text, where } };
  }
  return undefined;
}
