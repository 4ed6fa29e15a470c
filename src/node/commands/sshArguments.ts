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

/** Adds the options of one word to `found`. The last one may take its value from `rest`. Returns an error message. */
function parseOptionLetters(arg: string, rest: string[], found: SshDestination): string | undefined {
  for (let at = 1; at < arg.length; at += 1) {
    const letter = arg.charAt(at);
    if (sshOptionLetters.valued.includes(letter)) {
      const value = arg.slice(at + 1) || rest.shift();
      if (value === undefined) return `option requires an argument -- ${letter}`;
      if (letter === 'l') found.user = value;
      if (letter === 'p') found.port = value;
      return undefined;
    }
    if (!sshOptionLetters.plain.includes(letter)) return `unknown option -- ${letter}`;
    found.flags += letter;
  }
  return undefined;
}

/** Parses ssh's arguments into the destination and the remote command. Options may also follow the hostname. */
export function parseSshArguments(args: readonly string[]): SshDestination {
  const found: SshDestination = { flags: '', command: [] };
  const rest = [...args];
  let takesOptions = true;
  for (let arg = rest.shift(); arg !== undefined; arg = rest.shift()) {
    if (takesOptions && arg === '--') takesOptions = false;
    else if (takesOptions && /^-./.test(arg)) {
      const fault = parseOptionLetters(arg, rest, found);
      if (fault) return { ...found, fault };
    } else if (found.name === undefined) {
      const at = arg.lastIndexOf('@');
      found.name = arg.slice(at + 1);
      if (at >= 0) found.user = arg.slice(0, at);
    } else return { ...found, command: [arg, ...rest] };
  }
  return found;
}
