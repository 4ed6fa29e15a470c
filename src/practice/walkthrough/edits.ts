// The rules that turn a script's ways to change text into what a user does in an editor. Each returns false if it does
// not apply, and has then changed nothing.
import type { Command } from 'unbash';
import { tryOr } from '#lib/errors.ts';
import { quoteWord } from '#lib/formats/stringFormat.ts';
import { getOwn, type Json } from '#lib/json.ts';
import { writePatchedText } from './patchedText.ts';
import type { ScriptShell } from './shell.ts';
import {
  isInPlaceSed,
  kubectlVerbOf,
  listHereDocs,
  printHereDoc,
  type ScriptPart,
  sourceOf,
  stagesOf,
  takeFlags,
  withoutSudo,
  wordsOf,
} from './syntax.ts';
import { formatPath, type Transcript } from './transcript.ts';

export interface Conversion {
  part: ScriptPart;
  shell: ScriptShell;
  transcript: Transcript;
}

const joinWords = (words: readonly string[]): string => words.map(quoteWord).join(' ');

const textOf = (node: Command, { part, shell }: Conversion): string => shell.substitute({ node, script: part.script });

const writtenPathsOf = ({ redirects }: Command): string[] =>
  redirects.flatMap((each) =>
    each.type === 'Redirect' && /^>>?$/.test(each.operator) && each.target ? [each.target.text] : [],
  );

const isTee = (stage: Command): boolean => withoutSudo(wordsOf(stage))[0] === 'tee';

const parseOutput = ({ status, stdout }: { status: number; stdout: string }): Json =>
  status === 0 ? tryOr(() => JSON.parse(stdout), undefined) : undefined;

function writeInEditor({ shell, transcript }: Conversion, path: string, text: string): void {
  const before = shell.readFile(path) ?? '';
  shell.writeFile(path, text);
  transcript.showFileEdit(shell, `vim ${formatPath(path)}`, before, text);
}

/** Returns a command that reads its standard input, changed to read a file. */
function formatFileReader(stage: Command, path: string, shell: ScriptShell): string {
  const words = shell.expand(wordsOf(stage));
  const named = words.map((word) => word.replace(/(?<=^|=)(-|\/dev\/stdin)$/, () => path));
  return named.some((word, i) => word !== words[i]) ? joinWords(named) : `${joinWords(words)} < ${quoteWord(path)}`;
}

const shortKinds: Readonly<Record<string, string>> = {
  PersistentVolumeClaim: 'pvc',
  PersistentVolume: 'pv',
  HorizontalPodAutoscaler: 'hpa',
  VerticalPodAutoscaler: 'vpa',
  CustomResourceDefinition: 'crd',
  CertificateSigningRequest: 'csr',
  NetworkPolicy: 'policy',
};

const kindOf = (text: string): string | undefined => /^kind: (\w+)/m.exec(text)?.[1];
const metadataOf = (text: string, key: string): string | undefined =>
  new RegExp(`^metadata:(?:.*[{,]|\\n(?: .*\\n)*? ) ${key}: ([\\w.-]+)`, 'm').exec(
    text.replace(/^(metadata: \{)/m, '$1 '),
  )?.[1];

/** Names a new file after the kind of its first object, or else after the object. */
function nameFile(text: string, shell: ScriptShell): string {
  const kind = kindOf(text) ?? 'values';
  const base = getOwn(shortKinds, kind) ?? kind.toLowerCase();
  const names = [base, metadataOf(text, 'name') ?? base, ...[2, 3, 4, 5, 6, 7, 8, 9].map((n) => `${base}-${n}`)];
  return `${names.find((name) => shell.readFile(`${name}.yaml`) === undefined) ?? base}.yaml`;
}

/** `sed -i`, and several lines that are written with `cat >` or `tee`. */
function convertFileChange(conversion: Conversion): boolean {
  const { part, shell, transcript } = conversion;
  const stages = stagesOf(part);
  const first = stages[0];
  const last = stages.at(-1);
  if (!first || !last) return false;

  const [program = '', ...args] = wordsOf(first);
  const hasLines =
    listHereDocs(part.node).length > 0 || (/^(printf|echo)$/.test(program) && /(\n|\\n).*\w/s.test(args.join(' ')));
  const isWriter =
    isTee(last) || (/^(cat|printf|echo)$/.test(program) && first === last && writtenPathsOf(last).length > 0);
  if (!isInPlaceSed(wordsOf(last)) && !(hasLines && isWriter && stages.length <= 2)) return false;

  const paths = [...new Set(shell.expand([...withoutSudo(wordsOf(last)).slice(1), ...writtenPathsOf(last)]))];
  const texts = paths.map((path) => shell.readFile(path));
  shell.run(sourceOf(part));

  const changed = paths.filter((path, i) => shell.readFile(path) !== texts[i]);
  const editor = wordsOf(last)[0] === 'sudo' ? 'sudo vim' : 'vim';
  for (const path of changed)
    transcript.showFileEdit(
      shell,
      `${editor} ${formatPath(path)}`,
      texts[paths.indexOf(path)] ?? '',
      shell.readFile(path) ?? '',
    );

  if (changed.length === 0) transcript.problems.push(`"${sourceOf(part)}" changes no file`);
  return true;
}

const patchFlags = ['-p', '--patch'];

/** `kubectl patch` with an inline patch, also with `--local` for a file that the next command reads. */
function convertPatch(conversion: Conversion): boolean {
  const { part, shell, transcript } = conversion;
  const [patch, reader, ...others] = stagesOf(part);
  if (!patch || others.length > 0 || kubectlVerbOf(wordsOf(patch)) !== 'patch') return false;

  const words = takeFlags(shell.expand(wordsOf(patch)), '-o', '--output').rest;
  const { rest, values } = takeFlags(words, ...patchFlags);
  const isLocal = words.includes('--local');
  const [source] = values;
  if (source === undefined || isLocal !== (reader !== undefined) || words.some((word) => word.startsWith('--dry-run')))
    return false;

  const object = parseOutput(shell.run(`${joinWords(words)} ${isLocal ? '' : '--dry-run=client'} -o json`));
  if (object === undefined) return false;

  if (reader) {
    const [path = ''] = takeFlags(words, '-f', '--filename').values;
    writeInEditor(conversion, path, writePatchedText(shell.readFile(path) ?? '', object, source));
    transcript.type(shell, formatFileReader(reader, path, shell));
  } else {
    const command = takeFlags(rest, '--type').rest.with(rest.indexOf('patch'), 'edit');
    transcript.edit(shell, joinWords(command), (text) => writePatchedText(text, object, source));
  }

  return true;
}

/** `KUBE_EDITOR='sed -i …' kubectl edit`. */
function convertScriptedEditor({ part, shell, transcript }: Conversion): boolean {
  const [stage, ...others] = stagesOf(part);
  const editor = stage?.prefix.find((each) => each.type === 'Assignment' && each.name === 'KUBE_EDITOR');
  if (!stage || others.length > 0 || editor?.type !== 'Assignment' || editor.value.type !== 'Word') return false;
  const program = shell.expand([editor.value.text]).join(' ');
  transcript.edit(shell, joinWords(shell.expand(wordsOf(stage))), (text) => shell.editWith(program, text));
  return true;
}

/** `… | sed … | kubectl apply -f -`. If it updates the object that `kubectl get` printed, it becomes `kubectl edit`. */
function convertFilteredManifest(conversion: Conversion): boolean {
  const { part, shell, transcript } = conversion;
  const [writer, ...filters] = stagesOf(part);
  const reader = filters.pop();
  if (!writer || !reader || filters.length === 0 || filters.some((stage) => wordsOf(stage)[0] !== 'sed')) return false;

  const verb = kubectlVerbOf(wordsOf(reader));
  if (!verb || !['apply', 'replace', 'create'].includes(verb) || listHereDocs(part.node).length > 0) return false;

  const filter = (text: string): string =>
    filters.reduce((result, stage) => shell.editWith(`sed -i ${wordsOf(stage).slice(1).join(' ')}`, result), text);
  const words = shell.expand(wordsOf(writer));
  const manifest = shell.run(joinWords(words)).stdout;
  const identify = (text: string): string => `${metadataOf(text, 'namespace')}/${metadataOf(text, 'name')}`;
  const isUpdate =
    verb !== 'create' && !wordsOf(reader).includes('--force') && identify(manifest) === identify(filter(manifest));
  if (kubectlVerbOf(words) === 'get' && isUpdate) {
    const command = takeFlags(words, '-o', '--output').rest.filter((word) => word !== '-oyaml');
    transcript.edit(shell, joinWords(command.with(command.indexOf('get'), 'edit')), filter);
    return true;
  }

  const path = nameFile(manifest, shell);
  transcript.type(shell, `${textOf(writer, conversion)} > ${path}`);
  writeInEditor(conversion, path, filter(shell.readFile(path) ?? ''));
  transcript.type(shell, formatFileReader(reader, path, shell));
  return true;
}

/** Shows `kubectl apply` of one existing object as `kubectl edit`. */
function editExistingObject({ shell, transcript }: Conversion, reader: Command, manifest: string): boolean {
  const words = shell.expand(wordsOf(reader));
  if (kubectlVerbOf(words) !== 'apply' || /^---/m.test(manifest)) return false;

  const send = (command: readonly string[]): Json =>
    parseOutput(shell.run(`printf %s ${quoteWord(manifest)} | ${joinWords(command)} -o json`));
  const live = send(words.with(words.indexOf('apply'), 'get'));
  const applied = live && send([...words, '--dry-run=server']);
  if (!applied) return false;

  const lastApplied = 'kubectl.kubernetes.io/last-applied-configuration';
  const { generation, name, namespace, annotations: old } = live.metadata;
  const { [lastApplied]: _, ...own } = applied.metadata.annotations ?? {};
  const annotations = { ...own, ...(old?.[lastApplied] && { [lastApplied]: old[lastApplied] }) };
  const metadata = {
    ...applied.metadata,
    generation,
    annotations: Object.keys(annotations).length > 0 ? annotations : undefined,
  };
  const object = JSON.parse(JSON.stringify({ ...applied, metadata }));
  const command = `kubectl edit ${live.kind.toLowerCase()} ${name}${namespace ? ` -n ${namespace}` : ''}`;
  transcript.edit(shell, command, (text) => writePatchedText(text, object, manifest));
  return true;
}

/** A here-document that a program reads becomes a file. */
function convertHereDoc(conversion: Conversion): boolean {
  const { part, shell, transcript } = conversion;
  const stages = stagesOf(part);
  const [hereDoc, ...others] = listHereDocs(part.node);
  const reader = stages.at(-1);
  const isSimple = stages.length === 1 || (stages.length === 2 && stages[0] && wordsOf(stages[0]).join() === 'cat');
  if (!hereDoc || !reader || others.length > 0 || !isSimple || writtenPathsOf(reader).length > 0) return false;

  const text = shell.run(printHereDoc(hereDoc, part.script)).stdout;
  if (editExistingObject(conversion, reader, text)) return true;

  const path = nameFile(text, shell);
  writeInEditor(conversion, path, text);
  transcript.type(shell, formatFileReader(reader, path, shell));
  return true;
}

const rules = [convertFileChange, convertPatch, convertScriptedEditor, convertFilteredManifest, convertHereDoc];

export const convertEdit = (conversion: Conversion): boolean => rules.some((rule) => rule(conversion));
