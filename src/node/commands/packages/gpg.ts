// gpg --dearmor, the only gpg operation needed for the keys of package repositories.
import { readAll, type ShellCommand } from '#linux/shell/index.ts';

const armoredKeyPattern =
  /-----BEGIN PGP PUBLIC KEY BLOCK-----\n(?:.+: .*\n)*\n([\s\S]*?)\n(?:=\S+\n)?-----END PGP PUBLIC KEY BLOCK-----/;

export const gpg: ShellCommand = function* (call) {
  const { args, err, out, shell } = call;
  const fail = (text: string): number => {
    err.push(`gpg: ${text}\n`);
    return 2;
  };
  if (!args.includes('--dearmor'))
    return fail("WARNING: no command supplied.  Trying to guess what you mean ...\ngpg: can't open '-'");
  const at = args.findIndex((word) => word === '-o' || word === '--output');
  const target = at < 0 ? undefined : shell.resolve(args[at + 1] ?? '');
  const source = args.find((word, i) => !word.startsWith('-') && (at < 0 || i !== at + 1));
  const { files } = shell.machine;
  if (target !== undefined && files.stat(target) && !args.includes('--yes'))
    return fail(`dearmoring failed: File exists`);
  const text = source === undefined ? yield* readAll(call.input) : files.read(shell.resolve(source));
  const key = armoredKeyPattern.exec(text)?.[1];
  if (key === undefined) return fail('no valid OpenPGP data found.');
  const bytes = Buffer.from(key, 'base64').toString('latin1');
  if (target === undefined) out.push(bytes);
  else files.write(target, bytes);
  return 0;
};
