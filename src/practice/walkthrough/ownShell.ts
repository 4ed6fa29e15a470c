// Adapts a walkthrough to the user's own shell, which has the lab's kubectl, helm, ssh and scp, but is not the base host.
import type { CommandEffects } from '#lib/effects.ts';
import { singleQuoted } from '#lib/formats/stringFormat.ts';
import { candidateHome } from '../runner/userFiles.ts';
import { listTypedLines, type TypedLine, type WalkthroughAction, type WalkthroughStep } from './types.ts';

const basePrompt = 'base$';

/** The programs whose result does not depend on the host that runs them. */
const portablePrograms = new Set(
  `kubectl k helm ssh scp vim vi nano bash sh awk base64 cat chmod column cp cut diff env grep head ls mkdir mv openssl
  rm sed seq sleep sort tail tee timeout touch tr uniq wc xargs`.split(/\s+/),
);

/** Whether the working directory on the user's computer can have the file. Dotfiles configure the host's programs. */
const isWorkFile = (path: string): boolean =>
  path === candidateHome || (path.startsWith(`${candidateHome}/`) && !path.startsWith(`${candidateHome}/.`));

/** Decides `TypedLine.needsBase` from what a line did on the base host. */
export function findBaseDependency({ programs, filesRead, filesWritten }: CommandEffects): TypedLine['needsBase'] {
  const pathsOf = (files: typeof filesRead): string[] =>
    files.flatMap(({ host, path }) => (host === 'base' ? path : []));
  const read = pathsOf(filesRead);
  const written = pathsOf(filesWritten);
  const isClientFile = (path: string): boolean => /^\/home\/candidate\/\.(?:kube|cache|config|local|ssh)\b/.test(path);
  if (written.some((path) => !isWorkFile(path) && !isClientFile(path))) return 'files';

  const onBase = programs.flatMap(({ host, argv }) => (host === 'base' ? (argv[0] ?? []) : []));
  const readsHost = read.some((path) => !isWorkFile(path) && !isClientFile(path));
  const isClient = onBase.some((name) => /^(?:kubectl|k|helm|ssh|scp)$/.test(name));
  if (onBase.every((name) => portablePrograms.has(name)) && (isClient || !readsHost)) return undefined;

  return [...read, ...written].some(isWorkFile) ? 'files' : 'line';
}

const unquotedText = (command: string): string => command.replace(/'[^']*'|"(?:\\.|[^"\\])*"|\n.*/gs, '');

/** Chooses the form that is easiest to type. */
function quoteRemoteCommand(command: string): string {
  if (/^[\w@%+=:,./ -]+$/.test(command)) return command;
  return command.includes("'") && !/["$`\\!]/.test(command) ? `"${command}"` : singleQuoted(command);
}

const mapBaseLines = (steps: readonly WalkthroughStep[], change: (line: TypedLine) => string): WalkthroughStep[] =>
  steps.map((step) => ({
    ...step,
    actions: step.actions.map((action) =>
      action.kind === 'command' && action.prompt === basePrompt ? { ...action, command: change(action) } : action,
    ),
  }));

/** The result works in the simulated shell too. Outside the lab's directory, it starts by opening the base host. */
export function adaptToOwnShell(steps: readonly WalkthroughStep[], isInLabDirectory = true): WalkthroughStep[] {
  const lines = listTypedLines(steps).filter(({ prompt }) => prompt === basePrompt);
  const texts = lines.map(({ command }) => unquotedText(command));
  // After a change of directory, no relative path stands for the home directory.
  const leavesHome = texts.some((text) => /^cd\b/.test(text)) && texts.some((text) => /^cd$|[\s=]~/.test(text));
  if (!isInLabDirectory || leavesHome || lines.some(({ needsBase }) => needsBase === 'files')) {
    const login: WalkthroughAction = { kind: 'command', prompt: '$', command: 'cka-lab ssh', output: [] };
    return steps.map((step, i) => (i === 0 ? { ...step, actions: [login, ...step.actions] } : step));
  }
  return mapBaseLines(steps, ({ command, needsBase }) => {
    if (needsBase) return `cka-lab ssh base ${quoteRemoteCommand(command)}`;
    return command.replace(/('[^']*'|"(?:\\.|[^"\\])*"|\n.*)|(?<=\s)~\//gs, (_, quoted?: string) => quoted ?? './');
  });
}
