// Checkpoints at the start of each iteration of a script's top-level loops. The shell's state there captures everything
// that ran before, so the script can resume from its latest checkpoint.
import type { CompoundCommand, ParsedScript } from 'unbash';
import type { LoopCheckpoint, ResumableLoop, SerializedVariable } from './checkpointTypes.ts';
import type { Shell } from './types.ts';
import type { ShellVariable } from './variables.ts';

const serializeVariable = ({ value, ...marks }: ShellVariable): SerializedVariable => ({
  ...marks,
  ...(value instanceof Map ? { map: [...value] } : value === undefined ? {} : { value }),
});
const deserializeVariable = ({ value, map, ...marks }: SerializedVariable): ShellVariable => ({
  ...marks,
  value: map ? new Map(map) : value,
});

function changedVariables({ variables, initialEnvironment: environment }: Shell): LoopCheckpoint['variables'] {
  const found: LoopCheckpoint['variables'] = {};
  for (const name of variables.names()) {
    const variable = variables.find(name) as ShellVariable;
    if (
      variable.value !== environment[name] ||
      !variable.exported ||
      variable.readonly ||
      variable.integer ||
      variable.letters
    )
      found[name] = serializeVariable(variable);
  }
  for (const name in environment) if (!variables.find(name)) found[name] = null;
  return found;
}

function captureCheckpoint(shell: Shell, statement: number): LoopCheckpoint | undefined {
  if (shell.descriptors.size > 0 || shell.aliases.size > 0 || shell.jobs.some(({ task }) => !task.done))
    return undefined;
  const { cwd, status, began, pids, args, umask, found } = shell;
  // A resumed shell starts with an empty command cache. Clear this one too, so that both perform the same lookups.
  found.programs.clear();
  return {
    statement,
    cwd,
    status,
    began,
    nextPid: pids.next,
    args,
    umask,
    options: [...shell.options],
    traps: [...shell.traps],
    variables: changedVariables(shell),
  };
}

/** Commands that can end a loop, directly or indirectly. */
const loopExitPattern = /\b(break|exit|return|exec|kill|set|trap|eval|source)\b|(^|[\s;])\.\s/;
const infiniteConditions = {
  while: /^\s*(true|:|\[ 1 \]|\[\[ 1 \]\]|sleep [\d.]+[smhd]?)\s*;?\s*$/,
  until: /^\s*false\s*;?\s*$/,
} as const;

/** Describes a loop of the script for checkpointing; undefined if it is not a top-level loop. */
export function getResumableLoop(
  shell: Shell,
  script: Pick<ParsedScript, 'commands'> | undefined,
  node: Extract<CompoundCommand, { type: 'While' }>,
): ResumableLoop | undefined {
  const statement = script?.commands.findIndex(({ command, background }) => command === node && !background) ?? -1;
  if (statement < 0) return undefined;
  const text = ({ pos, end }: { pos: number; end: number }): string => shell.source.slice(pos, end);
  const isEndless =
    infiniteConditions[node.kind].test(text(node.clause)) &&
    !loopExitPattern.test(text(node.body)) &&
    shell.functions.size === 0 &&
    !shell.options.has('errexit');
  return { isEndless, head: () => captureCheckpoint(shell, statement) };
}

/** Restores a fresh shell to a loop checkpoint and returns the remaining statements. */
export function resumeFromCheckpoint(
  shell: Shell,
  { commands }: Pick<ParsedScript, 'commands'>,
  head: LoopCheckpoint,
): ParsedScript['commands'] {
  for (const { command } of commands.slice(0, head.statement))
    if (command.type === 'Function')
      shell.functions.set(command.name.text, { body: command.body, source: shell.source, file: shell.file });

  const { cwd, status, began, nextPid, args, umask } = head;
  Object.assign(shell, { cwd, status, began, args, umask });
  shell.pids.next = nextPid;
  shell.options.clear();
  for (const option of head.options) shell.options.add(option);
  for (const [signal, action] of head.traps) {
    shell.traps.set(signal, action);
    shell.machine.trapped?.(signal, action, shell);
  }

  for (const [name, variable] of Object.entries(head.variables)) {
    if (variable) shell.variables.put(name, deserializeVariable(variable));
    else shell.variables.unset(name);
  }

  return commands.slice(head.statement);
}
