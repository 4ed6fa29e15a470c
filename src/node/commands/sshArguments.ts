// Parses the command line of ssh.

/** ssh's option letters, with and without a value. */
const sshOptionLetters = { valued: 'BbcDEeFIiJLlmOopQRSWw', plain: '46AaCfGgKkMNnqsTtVvXxYy' };

interface SshDestination {
  name?: string;
  user?: string;
  port?: string;
  /** The options that take no value. */
  flags: string;
  command: readonly string[];
  /** The parse error, if any. */
  fault?: string;
}

/** Parses ssh's arguments into the destination and the remote command. Options may also follow the hostname. */
export function parseSshArguments(args: readonly string[]): SshDestination {
  const found: SshDestination = { flags: '', command: [] };
  let i = 0;
  let takesOptions = true;
  for (; ; i += 1) {
    const arg = args[i];
    if (arg === undefined) break;
    if (takesOptions && arg === '--') {
      takesOptions = false;
      continue;
    }
    if (!takesOptions || !/^-./.test(arg)) {
      if (found.name !== undefined) break;
      const at = arg.lastIndexOf('@');
      found.name = arg.slice(at + 1);
      if (at >= 0) found.user = arg.slice(0, at);
      continue;
    }
    for (let at = 1; at < arg.length; at += 1) {
      const letter = arg.charAt(at);
      if (!sshOptionLetters.valued.includes(letter)) {
        if (!sshOptionLetters.plain.includes(letter)) return { ...found, fault: `unknown option -- ${letter}` };
        found.flags += letter;
        continue;
      }
      const value = arg.slice(at + 1) || args[++i];
      if (value === undefined) return { ...found, fault: `option requires an argument -- ${letter}` };
      if (letter === 'l') found.user = value;
      if (letter === 'p') found.port = value;
      break;
    }
  }
  return { ...found, command: args.slice(i) };
}
