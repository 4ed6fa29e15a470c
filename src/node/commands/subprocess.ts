// Runs the external programs that a host command spawns, in a subshell of the calling shell and on the host's files.
import type { ProgramWait, SubprocessResult } from '#lib/sim/index.ts';
import { type CommandCall, findProgram, type ShellProgram } from '#linux/shell/index.ts';

function makeDirectories(
  { shell }: CommandCall,
  directories: NonNullable<ProgramWait['directories']>,
): { path: string; names: string[] }[] {
  const { files } = shell.machine;
  const mark = shell.machine.now() % 1e9;
  return directories.map(({ prefix, files: texts }) => {
    const path = `/tmp/${prefix}${mark}`;
    if (!files.stat(path)) files.makeDirectory(path);
    for (const [name, text] of Object.entries(texts)) files.write(`${path}/${name}`, text);
    return { path, names: Object.keys(texts) };
  });
}

export function* runSubprocessOnHost(
  call: CommandCall,
  { command, args, env = {}, directories = [] }: ProgramWait,
): ShellProgram<SubprocessResult> {
  const { shell, input, out, err } = call;
  if (typeof findProgram(shell, command) !== 'function')
    return { status: 126, error: `exec: ${JSON.stringify(command)}: executable file not found in $PATH` };

  const tempDirectories = makeDirectories(call, directories);
  const child = shell.subshell();
  for (const [name, value] of Object.entries({ ...call.env, ...env })) {
    child.variables.set(name, value);
    child.variables.mark(name, { exported: true });
  }

  child.functions.clear();
  const status = yield* child.call([command, ...tempDirectories.map(({ path }) => path), ...args], {
    input,
    out,
    err,
    more: new Map(),
  });
  const { files } = shell.machine;
  for (const { path, names } of tempDirectories) {
    for (const name of names) files.remove(`${path}/${name}`);
    files.remove(path);
  }

  return { status };
}
