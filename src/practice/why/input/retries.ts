// Repeats a failed command on a copy as root, or in another namespace. Only a run that succeeds names a cause.
import { isPermissionError } from '#lib/effects.ts';
import { splitCommandList, splitShellWords } from '#lib/formats/shellWords.ts';
import { quoteWord } from '#lib/formats/stringFormat.ts';
import { sentence } from '../steps.ts';
import type { Cause, CommandTrace, UserShell, WhyContext } from '../types.ts';
import { inCommand } from './command.ts';

function succeeds(shell: UserShell, line: string): boolean {
  const { status, effects } = shell.run(line);
  return status === 0 && !effects?.error;
}

export function retryAsRoot(
  { command, effects, output, kubeconfig }: CommandTrace,
  shell: UserShell,
): Cause | undefined {
  const [program = ''] = effects?.error?.program?.argv ?? [];
  // As root, a client has another kubeconfig or key, which would only hide the fault. The user's own shell has no root.
  const isClient = /^(kubectl|helm|curl|wget)$/.test(program) && !isPermissionError(output);
  if (isClient || kubeconfig || /^(ssh|scp)$/.test(program) || /^sudo [^|&;<>]*$/.test(command)) return undefined;
  const words = command.includes('\n') ? [] : splitShellWords(command);
  const index = words.indexOf(program);
  const lines = [
    ...(index < 0 || /^\w+=/.test(command) ? [] : [words.toSpliced(index, 0, 'sudo').join(' ')]),
    ...(splitCommandList(command).length === 1 ? [`sudo ${command}`] : []),
    // The calling shell opens a redirection, even after sudo.
    `sudo bash -c ${quoteWord(command.replace(/^sudo /, ''))}`,
  ];
  const fix = [...new Set(lines)].find((line) => succeeds(shell, line));
  // A directory that another shell has entered is of no use.
  return fix
    ? { text: sentence('slips.needsRoot'), where: [inCommand], fix: words[0] === 'cd' ? 'sudo -i' : fix }
    : undefined;
}

export function retryInReleaseNamespace(
  { command, effects }: CommandTrace,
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
  const bare = command.replace(/ (-n|--namespace)[ =]+[^\s;|&]+/, '');
  for (const [namespace = '', name = ''] of releases) {
    const fix = bare.replace(/\bhelm /, `helm -n ${namespace} `);
    if (succeeds(shell, fix))
      return { text: sentence('slips.releaseNamespace', { name, namespace }), where: [inCommand], fix };
  }
  return undefined;
}
