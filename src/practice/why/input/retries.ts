// Repeats a failed command on a copy as root, or in another namespace. Only a run that succeeds names a cause.

import { parseRequestInfo } from '#kubernetes/apiserver/route.ts';
import { isPermissionError } from '#lib/effects.ts';
import { quoteWord } from '#lib/formats/stringFormat.ts';
import { dependsOnShell, findSimpleCommands, type SimpleCommand } from '#linux/shell/syntaxTree.ts';
import { sentence } from '../steps.ts';
import type { Cause, CommandTrace, UserShell, WhyContext } from '../types.ts';
import { inCommand } from './proposals.ts';

function succeeds(shell: UserShell, line: string): boolean {
  const { status, effects } = shell.run(line);
  return status === 0 && !effects?.error;
}

/** Returns the lines in which only this command runs as root. The user's own shell still expands its arguments. */
function listSudoLines({ words, values, replace }: SimpleCommand, effects: CommandTrace['effects']): string[] {
  const failed = effects?.error?.program?.argv ?? [];
  const index = values.indexOf(failed[0] ?? '');
  if (values.includes('sudo')) return [];
  if (index > 0) return [replace(words.toSpliced(index, 0, 'sudo'))];

  // sudo does not know the user's aliases.
  const isAlias = effects?.programs.every(({ argv }) => argv[0] !== values[0]) && failed.includes(values[1] ?? '');
  if (isAlias) return [replace(failed.map(quoteWord), { wrapper: 'sudo' })];
  return index === 0 || failed.length === 0 ? [replace(words, { wrapper: 'sudo' })] : [];
}

/** The calling shell opens a redirection, even after sudo. */
function listRedirectedLines(line: string, commands: readonly SimpleCommand[]): string[] {
  const [first] = commands;
  const bare = first?.words[0] === 'sudo' ? first.replace(first.words.slice(1)) : line;
  if (!dependsOnShell(line)) return [`sudo bash -c ${quoteWord(bare)}`];

  return commands.flatMap(({ words, redirects, replace }) => {
    const output = redirects.find((each) => /^>(?!&)/.test(each));
    const tee = output?.replace(/^>> */, '| sudo tee -a ').replace(/^> */, '| sudo tee ');
    return tee ? replace(words, { redirects: [...redirects.filter((each) => each !== output), tee] }) : [];
  });
}

/** sudo also drops the user's variables. If the error stays when it keeps them, one of them is the cause. */
function isCuredByEnvironment(shell: UserShell, line: string, error: string | undefined): boolean {
  if (isPermissionError(error)) return false;

  // Times and process IDs differ in the next run.
  const mask = (text = ''): string => text.replace(/\d+/g, '');
  const { effects } = shell.run(line.replaceAll('sudo ', 'sudo -E '));
  return effects?.error !== undefined && mask(effects.error.text) === mask(error);
}

export function retryAsRoot(
  { command, effects, output, kubeconfig }: CommandTrace,
  shell: UserShell,
): Cause | undefined {
  const [program = ''] = effects?.error?.program?.argv ?? [];
  const commands = findSimpleCommands(command);
  const isRoot = commands.every(({ words, redirects }) => words[0] === 'sudo' && redirects.length === 0);
  // As root, a client has another kubeconfig or key, which would only hide the fault. The user's own shell has no root.
  const isClient = /^(kubectl|helm|curl|wget)$/.test(program) && !isPermissionError(output);
  if (isClient || kubeconfig || /^(ssh|scp)$/.test(program) || isRoot) return undefined;

  const lines = [
    ...commands.flatMap((each) => listSudoLines(each, effects)),
    ...listRedirectedLines(command, commands),
  ];
  const fix = lines.find((line) => succeeds(shell, line));
  if (!fix || shell.run('id -u').output.trim() === '0') return undefined;
  if (isCuredByEnvironment(shell, fix, effects?.error?.text)) return undefined;

  // A directory that another shell has entered is of no use.
  return {
    text: sentence('slips.needsRoot'),
    where: [inCommand],
    fix: commands[0]?.words[0] === 'cd' ? 'sudo -i' : fix,
  };
}

export const isClientName = (word: string): boolean => /^(kubectl|k|helm)$/.test(word);

/** Returns the range of the arguments of kubectl or helm. The words around it belong to other programs, such as sudo. */
export function locateClientArguments(words: readonly string[]): [start: number, end: number] {
  const start = words.findIndex(isClientName) + 1;
  return [start, words.includes('--', start) ? words.indexOf('--', start) : words.length];
}

/** Returns the line in which this command of kubectl or helm has the namespace. */
export function setNamespace({ words, values, replace }: SimpleCommand, namespace: string): string {
  const [start, end] = locateClientArguments(values);
  const args = words
    .slice(start, end)
    .filter((word, i, all) => !/^(-n|--namespace(=|$))/.test(word) && !/^(-n|--namespace)$/.test(all[i - 1] ?? ''));
  return replace([...words.slice(0, start), '-n', namespace, ...args, ...words.slice(end)]);
}

export function retryInReleaseNamespace(
  { command, effects, requests }: CommandTrace,
  shell: UserShell,
  { cluster, client }: WhyContext,
): Cause | undefined {
  const [program, ...args] = effects?.error?.program?.argv ?? [];
  if (program !== 'helm' || !/not found|no deployed releases/.test(effects?.error?.text ?? '') || !cluster.transport)
    return undefined;
  const records = client
    .list('secrets', { labelSelector: 'owner=helm' })
    .filter(({ metadata }) => args.includes(metadata.labels?.name ?? ''));
  const releases = new Map(records.map(({ metadata }) => [metadata.namespace, metadata.labels?.name]));
  const commands = findSimpleCommands(command).filter(({ values }) => values.includes('helm'));
  const searched = requests.map(({ request }) => parseRequestInfo(request).namespace).find(Boolean) ?? '';
  for (const [namespace = '', name = ''] of releases) {
    const fix = commands.map((each) => setNamespace(each, namespace)).find((line) => succeeds(shell, line));
    const namespaces = { searched, actual: [...releases.keys()].filter((each) => each !== undefined) };
    if (fix)
      return { text: sentence('slips.releaseNamespace', { name, namespace }), where: [inCommand], fix, namespaces };
  }
  return undefined;
}
