// gpg --dearmor, the only gpg operation needed for the keys of package repositories.
import {
  type CommandCall,
  readAll,
  readLine,
  type ShellCommand,
  type ShellProgram,
  TerminalSource,
} from '#linux/shell/index.ts';

const armoredKeyPattern =
  /-----BEGIN PGP PUBLIC KEY BLOCK-----\n(?:.+: .*\n)*\n([\s\S]*?)\n(?:=\S+\n)?-----END PGP PUBLIC KEY BLOCK-----/;

/** Reads from the terminal, because standard input usually has the key. Returns undefined if the user gives up. */
function* chooseOutputFile({ input, err, shell }: CommandCall, wanted: string): ShellProgram<string | undefined> {
  const terminal = input.terminal ? input : new TerminalSource();
  let name = wanted;
  while (name !== '' && shell.machine.files.stat(shell.resolve(name))) {
    err.push(`File '${name}' exists. Overwrite? (y/N) `);
    if (/^y(es)?$/i.test((yield* readLine(terminal))?.line.trim() ?? '')) return name;

    err.push('Enter new filename: ');
    name = (yield* readLine(terminal))?.line.trim() ?? '';
  }
  return name || undefined;
}

export const gpg: ShellCommand = function* (call) {
  const { args, err, out, shell } = call;
  const fail = (text: string): number => {
    err.push(`gpg: ${text}\n`);
    return 2;
  };
  if (!args.includes('--dearmor'))
    return fail("WARNING: no command supplied.  Trying to guess what you mean ...\ngpg: can't open '-'");
  const at = args.findIndex((word) => word === '-o' || word === '--output');
  let target = at < 0 ? undefined : (args[at + 1] ?? '');
  const source = args.find((word, i) => !word.startsWith('-') && (at < 0 || i !== at + 1));
  const { files } = shell.machine;

  if (target !== undefined && files.stat(shell.resolve(target)) && !args.includes('--yes')) {
    const isBatch = args.includes('--batch');
    if (!isBatch && !err.terminal && !call.input.terminal)
      return fail("cannot open '/dev/tty': No such device or address");
    target = isBatch ? undefined : yield* chooseOutputFile(call, target);
    if (target === undefined) return fail('dearmoring failed: File exists');
  }

  const text = source === undefined ? yield* readAll(call.input) : files.read(shell.resolve(source));
  const key = armoredKeyPattern.exec(text)?.[1];
  if (key === undefined) return fail('no valid OpenPGP data found.');
  const bytes = Buffer.from(key, 'base64').toString('latin1');
  if (target === undefined) out.push(bytes);
  else files.write(shell.resolve(target), bytes);
  return 0;
};
