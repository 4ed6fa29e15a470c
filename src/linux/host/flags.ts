// Reads flags from the command line of a process.

/** Accepts the forms `--a=b`, `--a b` and `--a`. */
export function parseArgvFlags(argv: readonly string[]): Map<string, string> {
  const flags = new Map<string, string>();
  argv.forEach((arg, i) => {
    const [, name, value] = /^--?([A-Za-z][\w-]*)(?:=(.*))?$/s.exec(arg) ?? [];
    if (name === undefined) return;
    const next = argv[i + 1];
    flags.set(name, value ?? (next !== undefined && !next.startsWith('-') ? next : 'true'));
  });
  return flags;
}
