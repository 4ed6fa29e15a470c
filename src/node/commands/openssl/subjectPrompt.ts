// The interactive prompts of `openssl req` when no subject is given with -subj.
import { type CommandCall, readLine, type ShellProgram } from '#linux/shell/index.ts';
import { OpensslError } from './errors.ts';

const intro = `You are about to be asked to enter information that will be incorporated
into your certificate request.
What you are about to enter is what is called a Distinguished Name or a DN.
There are quite a few fields but you can leave some blank
For some fields there will be a default value,
If you enter '.', the field will be left blank.
-----
`;

const fields: readonly (readonly [key: string, question: string, usual: string])[] = [
  ['C', 'Country Name (2 letter code)', 'AU'],
  ['ST', 'State or Province Name (full name)', 'Some-State'],
  ['L', 'Locality Name (eg, city)', ''],
  ['O', 'Organization Name (eg, company)', 'Internet Widgits Pty Ltd'],
  ['OU', 'Organizational Unit Name (eg, section)', ''],
  ['CN', 'Common Name (e.g. server FQDN or YOUR name)', ''],
  ['emailAddress', 'Email Address', ''],
];

/**
 * Prompts for the subject and returns its parts, such as `CN=jane`. An empty line selects the default in brackets; a
 * dot leaves the field blank.
 */
export function* promptForSubject(call: CommandCall, isCertificate: boolean): ShellProgram<string[]> {
  call.err.push(intro);
  const prompt = function* (question: string, defaultValue: string): ShellProgram<string> {
    call.err.push(`${question} [${defaultValue}]:`);
    const typed = yield* readLine(call.input);
    if (!typed) throw new OpensslError(`Error making certificate request`);
    return typed.line === '.' ? '' : typed.line.trim() || defaultValue;
  };
  const parts: string[] = [];
  for (const [key, question, defaultValue] of fields) {
    let value = yield* prompt(question, defaultValue);
    while (key === 'C' && value.length !== 2 && value !== '') {
      call.err.push(
        `string is too ${value.length > 2 ? 'long' : 'short'}, it needs to be ${value.length > 2 ? 'no more' : 'at least'} than 2 bytes long\n`,
      );
      value = yield* prompt(question, defaultValue);
    }
    if (value !== '') parts.push(`${key}=${value.replaceAll('/', '\\/')}`);
  }

  if (parts.length === 0)
    throw new OpensslError('Error: No objects specified in config file\nError making certificate request');
  if (isCertificate) return parts;

  call.err.push("\nPlease enter the following 'extra' attributes\nto be sent with your certificate request\n");
  yield* prompt('A challenge password', '');
  yield* prompt('An optional company name', '');
  return parts;
}
