// Finds the line of a manifest that kubectl or the API server has rejected, and its repair.

import { parseQuantity } from '#kubernetes/apimachinery/quantity.ts';
import { formatGroupVersion } from '#kubernetes/apis/resources.ts';
import { specialTypeNames } from '#kubernetes/apis/schema.ts';
import { succeeds } from '#lib/errors.ts';
import { findTypo } from '#lib/formats/editDistance.ts';
import { quoteWord } from '#lib/formats/stringFormat.ts';
import { jsonKind } from '#lib/go/goJson.ts';
import { getOwn } from '#lib/json.ts';
import { findSimpleCommands } from '#linux/shell/syntaxTree.ts';
import { joinSentences, quoteMessage } from '../objects.ts';
import { sentence, step } from '../steps.ts';
import type { Answer, CommandTrace, Location, Sentence, WhyContext } from '../types.ts';
import { findFieldLine, joinField, listLinePaths, listNodes } from './document.ts';
import { chooseEdit, type LineEdit, listEditsNear } from './edits.ts';
import { locateLine, type ManifestDocument, normalizeFileFlags, readDocuments, readManifests } from './files.ts';

export interface Diagnosis {
  text: Sentence;
  index: number | undefined;
  /** The edits that may repair it. */
  edits?: readonly LineEdit[];
  /** The document after the repair that `text` itself describes. */
  corrected?: readonly string[];
}

export function diagnoseSyntax({ lines, offset, error = '', stoppedAt = 0 }: ManifestDocument): Diagnosis {
  const index = Math.min(
    stoppedAt,
    lines.findLastIndex((line) => line.trim()),
  );
  if (/^ *\t/.test(lines[index] ?? '')) {
    const corrected = lines.map((line) => line.replace(/^\s+/, (indent) => indent.replaceAll('\t', '  ')));
    return { text: sentence('slips.tab'), index, corrected };
  }
  const text = sentence('slips.syntax', {
    line: offset + index + 1,
    message: error.replace(/^yaml: (line \d+: )?/, ''),
  });
  return { text, index, edits: listEditsNear(lines, index) };
}

function diagnoseUnknownField({ lines, value, schema }: ManifestDocument, field: string): Diagnosis {
  const nodes = listNodes(value, schema).filter((node) => node.schema.properties);
  const parent = nodes.findLast(({ path }) => !path || field.startsWith(`${path}.`));
  const name = field.slice(parent?.path ? parent.path.length + 1 : 0);
  const params = { kind: value.kind, field, name };
  const index = findFieldLine(lines, field);
  const owners = nodes.filter((node) => getOwn(node.schema.properties, name));
  const homes = owners.filter((node) => node.value[name] === undefined).map(({ path }) => joinField(path, name));
  const meant = findTypo(name, Object.keys(parent?.schema.properties ?? {}));
  if (meant && homes.length === 0) {
    const corrected = lines.map((line, i) => (i === index ? line.replace(name, meant) : line));
    return { text: sentence('slips.misspelled', { ...params, meant }), index, corrected };
  }

  // Any field would be valid among labels, so one that the kind has elsewhere may only move there.
  const edits = listEditsNear(lines, index ?? 0).filter(
    (edit) => edit.cost === 0 || (edit.index === index && (owners.length === 0 || homes.includes(edit.movesTo ?? ''))),
  );
  const path = [value.kind.toLowerCase(), parent?.path.replace(/\[\d+\]/g, '')].filter(Boolean).join('.');
  const elsewhere = homes.length > 0 ? sentence('slips.elsewhere', { homes: homes.slice(0, 3).join(', ') }) : undefined;
  return { text: joinSentences(sentence('slips.unknownField', { ...params, path }), elsewhere), index, edits };
}

const typeNames: Readonly<Record<string, string>> = { integer: 'number', boolean: 'bool' };

function diagnoseType({ lines, value, schema, mistypedField, error = '' }: ManifestDocument): Diagnosis | undefined {
  // The decoder's path has no list indexes and no map keys.
  const [, found, path = ''] = /cannot unmarshal (\w+) .*?field \w+\.(\S+)/.exec(error) ?? [];
  const typeOf = (type = ''): string => typeNames[type] ?? type;
  const node = listNodes(value, schema).find(
    (each) =>
      each.schema.type !== undefined &&
      typeOf(each.schema.type) !== jsonKind(each.value) &&
      (each.path === mistypedField ||
        (each.path.replace(/\[\d+\]/g, '').startsWith(path) && jsonKind(each.value) === found)),
  );
  if (!node) return undefined;
  const index = findFieldLine(lines, node.path);
  const text = sentence(`slips.needs.${typeOf(node.schema.type)}`, { field: node.path });
  return { text, index, edits: listEditsNear(lines, index ?? 0) };
}

function diagnoseQuantity({ lines, value, schema }: ManifestDocument): Diagnosis | undefined {
  const node = listNodes(value, schema).find(
    (each) => each.type === specialTypeNames.quantity && !succeeds(() => parseQuantity(each.value)),
  );
  return (
    node && { text: sentence('slips.needs.quantity', { field: node.path }), index: findFieldLine(lines, node.path) }
  );
}

/** Tries the served kinds with a similar name, and their API versions. */
function diagnoseKind({ lines, value }: ManifestDocument, { cluster }: WhyContext): Diagnosis {
  const resources = cluster.server.resources();
  const kind = String(value?.kind);
  const kinds = resources.map((each) => each.kind);
  const edits = resources
    .filter((each) => each.kind === (kinds.includes(kind) ? kind : findTypo(kind, kinds)))
    .flatMap((each) => [`kind: ${each.kind}`, `apiVersion: ${formatGroupVersion(each)}`])
    // The preferred version of a kind comes first.
    .flatMap((line, cost) => {
      const [key = ''] = line.split(':');
      const index = lines.findIndex((each) => each.startsWith(key) || findTypo(each.replace(/:.*/, ''), [key]));
      const text = sentence('slips.header', { line });
      return [{ index, lines: lines.map((each, i) => (i === index ? line : each)), text, cost }];
    });
  return { text: sentence('slips.noKind'), index: undefined, edits };
}

/** For a served kind whose manifest has further mistakes, so that no edit can be tested. */
function diagnoseHeader({ lines, value }: ManifestDocument, { cluster }: WhyContext): Diagnosis | undefined {
  const resources = cluster.server.resources();
  const [, group = ''] = /^(.*)\//.exec(value.apiVersion ?? '') ?? [];
  const groups = resources.map((each) => each.group);
  // Custom resources reuse the names of built-in kinds, such as Service and NetworkPolicy.
  const isForeign = group.includes('.') && !group.endsWith('.k8s.io') && !groups.includes(group);
  if (isForeign && !findTypo(group, groups)) return undefined;

  const namesakes = resources.filter(({ kind }) => kind.toLowerCase() === String(value.kind).toLowerCase());
  const served =
    namesakes.find((each) => formatGroupVersion(each) === value.apiVersion) ??
    namesakes.find((each) => each.group === group) ??
    namesakes[0];
  if (!served) return undefined;

  const header = { apiVersion: formatGroupVersion(served), kind: served.kind };
  const [key, right] = Object.entries(header).find(([name, text]) => value[name] !== text) ?? [];
  return key === undefined
    ? undefined
    : {
        text: joinSentences(sentence('slips.noKind'), sentence('slips.header', { line: `${key}: ${right}` })),
        index: findFieldLine(lines, key),
      };
}

/** `kubectl explain` shows the preferred version of a kind, whose fields can differ from those of the manifest's. */
function diagnoseVersion(
  { lines, value, check }: ManifestDocument,
  field: string,
  { cluster }: WhyContext,
): Diagnosis | undefined {
  const index = findFieldLine(lines, 'apiVersion');
  for (const resource of cluster.server.resources().filter(({ kind }) => kind === value.kind)) {
    const version = formatGroupVersion(resource);
    const { schema } = check([JSON.stringify({ ...value, apiVersion: version })]);
    if (!listNodes(value, schema).some(({ path }) => path === field)) continue;
    const line = `apiVersion: ${version}`;
    return {
      text: sentence('slips.otherVersion', { kind: value.kind, field, version, used: value.apiVersion }),
      index: findFieldLine(lines, field),
      edits:
        index === undefined
          ? []
          : [{ index, lines: lines.with(index, line), text: sentence('slips.header', { line }), cost: 0 }],
    };
  }
  return undefined;
}

export function diagnoseManifest(document: ManifestDocument, context: WhyContext): Diagnosis | undefined {
  const { error, stoppedAt, mistypedField } = document;
  if (error === undefined) return undefined;
  if (stoppedAt !== undefined) return diagnoseSyntax(document);
  const unknown = /^unknown field "(.+)"$/.exec(error)?.[1];
  // The API server also rejects each field in a map that should be a list.
  const isInMistypedField = mistypedField !== undefined && unknown?.startsWith(mistypedField);
  if (unknown && !isInMistypedField)
    return diagnoseVersion(document, unknown, context) ?? diagnoseUnknownField(document, unknown);
  return diagnoseType(document) ?? diagnoseQuantity(document);
}

export function explainDiagnosis(document: ManifestDocument, found: Diagnosis, host?: string): Answer {
  const edit = chooseEdit(found.edits ?? [], document.check);
  const index = edit?.index ?? found.index;
  const line = document.lines[index ?? 0] ?? '';
  const kind = document.stoppedAt === undefined ? (edit ?? found.corrected) && 'syntax' : 'unparsable';
  const summary = edit ? found.text : sentence('slips.rejected', { file: document.file });
  return {
    steps: [
      {
        ...step(summary, `cat -n ${quoteWord(document.file)}`, quoteMessage(line).split(' ')[0] ?? '', host),
        file: document.file,
      },
    ],
    cause: {
      text: edit?.text ?? found.text,
      where: [locateLine(document, index)],
      ...(kind && { kind }),
    },
  };
}

/** Explains the first mistake in a file that no command has read. */
export function findFileError(file: string, text: string | undefined, context: WhyContext): Answer | undefined {
  const document = readDocuments(file, text, context).find(({ error }) => error);
  const diagnosis = document && diagnoseManifest(document, context);
  return diagnosis && explainDiagnosis(document, diagnosis);
}

/** Returns a manifest without its first mistake, if that has one certain repair. */
export function correctManifest(text: string, context: WhyContext): string | undefined {
  const document = readDocuments('', text, context).find(({ error }) => error);
  if (!document) return undefined;

  const { edits = [], corrected } = diagnoseManifest(document, context) ?? {};
  const lines = corrected ?? chooseEdit(edits, document.check)?.lines;
  return (
    lines &&
    text
      .split(/\r?\n/)
      .toSpliced(document.offset, lines.length, ...lines)
      .join('\n')
  );
}

/** The user has saved the output of a command that printed no manifest, such as `pod/web created`. */
function diagnoseMessage({ file, lines }: ManifestDocument): Diagnosis | undefined {
  const [line = ''] = lines;
  const isMessage = /^[a-z][\w.-]*\/\S+ [a-z]+( \([a-z ]+\))?$/.test(line);
  return isMessage ? { text: sentence('slips.message', { file, line }), index: 0 } : undefined;
}

/** Names a mistake only if the command has printed the error that it causes. */
export function findManifestError(trace: CommandTrace, context: WhyContext): Answer | undefined {
  const output = trace.output.replaceAll('\\"', '"');
  if (!/^error|is invalid/im.test(output)) return undefined;
  for (const document of readManifests(trace, context)) {
    const { error, schema, value, stoppedAt } = document;
    // The patch of `kubectl apply` fails with other words than the decoder.
    const isPrinted = output.includes(error ?? '') || (stoppedAt === undefined && /unmarshal|patch/.test(output));
    const diagnosis = diagnoseMessage(document) ?? (isPrinted ? diagnoseManifest(document, context) : undefined);
    if (diagnosis) return explainDiagnosis(document, diagnosis, trace.host);
    if (schema || !value || !/no (matches for )?kind "|(apiVersion|kind) not set|'Kind' is missing/.test(output))
      continue;
    const kind = diagnoseKind(document, context);
    const found = chooseEdit(kind.edits ?? [], document.check) ? kind : diagnoseHeader(document, context);
    if (found) return explainDiagnosis(document, found, trace.host);
  }
  return undefined;
}

/** After a conflict, sends the same file without its `resourceVersion`. */
export function findStaleVersion(trace: CommandTrace, context: WhyContext): Answer | undefined {
  const { command, requests, shell } = trace;
  const name: string | undefined = requests.find(({ response }) => response.body?.reason === 'Conflict')?.response.body
    .details?.name;
  const document =
    name &&
    readManifests(trace, context).find(({ value }) =>
      [value?.items ?? value].flat().some((each) => each?.metadata?.name === name),
    );
  if (!document || !shell) return undefined;

  const { file, lines } = document;
  const pattern = /^ *"?resourceVersion"?:.*\r?\n?/gm;
  const isFile = (word: string, i: number, words: string[]): boolean => word === file && words[i - 1] === '-f';
  const sender = findSimpleCommands(command).find(({ words }) => normalizeFileFlags(words).some(isFile));
  const words = normalizeFileFlags(sender?.words ?? []);
  const line = sender?.replace(words.with(words.findIndex(isFile), '-'));
  const index = lines.findIndex((each) => each.match(pattern));
  if (index < 0 || !line || shell.run(line, shell.readFile(file)?.replace(pattern, '')).status !== 0) return undefined;

  return {
    steps: [],
    cause: { text: sentence('slips.staleVersion', { name, file }), where: [locateLine(document, index)] },
  };
}

/** Returns the file that defines an object, and the line of a field in it, or of `key` somewhere below that field. */
export function locateInManifest(
  trace: CommandTrace,
  { kind, name, field = '', key }: { kind: string; name: string; field: string | undefined; key: string | undefined },
  context: WhyContext,
): { file: string; location: Location } | undefined {
  const document = readManifests(trace, context).find(
    ({ value }) => value?.kind === kind && value.metadata?.name === name,
  );
  if (!document) return undefined;
  const [path, other] = listLinePaths(document.lines).filter(
    (each) => each?.startsWith(field) && each.endsWith(`.${key}`),
  );
  const index = key && (!path || other) ? undefined : findFieldLine(document.lines, path ?? field);
  return { file: document.file, location: locateLine(document, index) };
}
