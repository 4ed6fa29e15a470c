// curl's command line: the options that it knows, and its messages for invalid ones.
import type { CommandCall } from '../../../machine.ts';
import { OptionError, parseToolOptions, type ToolOptions, UnsimulatedOptionError } from '../../options.ts';
import { defineOptionTable } from '../../realOptions.ts';
import { tlsVersions } from '../handshake.ts';

const flags = `s|silent S|show-error k|insecure L|location location-trusted i|include|show-headers I|head f|fail fail-with-body fail-early v|verbose
  O|remote-name remote-name-all G|get V|version h|help 0|http1.0 http1.1 1|tlsv1 tlsv1.0 tlsv1.1 tlsv1.2 tlsv1.3 retry-connrefused retry-all-errors
  create-dirs no-progress-meter #|progress-bar post301 post302 post303 compressed`;

const withValue = `o|output output-dir D|dump-header m|max-time connect-timeout H|header X|request d|data|data-ascii data-raw data-binary data-urlencode json
  url-query F|form form-string T|upload-file w|write-out cacert E|cert key u|user oauth2-bearer A|user-agent e|referer r|range b|cookie c|cookie-jar
  x|proxy noproxy resolve connect-to retry retry-delay retry-max-time max-redirs proto proto-redir proto-default tls-max url`;

/**
 * Options that tune what the simulated network does not have, such as TCP behavior, ciphers and other address families.
 */
const tuning = `g|globoff 4|ipv4 6|ipv6 N|no-buffer q|disable Z|parallel http2 http2-prior-knowledge basic anyauth path-as-is no-keepalive tcp-nodelay
  no-alpn ssl-no-revoke R|remote-time keepalive-time= limit-rate= ciphers= tls13-ciphers= cert-type= key-type= Y|speed-limit= y|speed-time=`;

const wordsIn = (text: string): string[] => text.split(/\s+/);

const numeric = ['m', 'connect-timeout', 'retry', 'retry-delay', 'retry-max-time', 'max-redirs'];

export const usage = "curl: try 'curl --help' or 'curl --manual' for more information\n";

/** The message is printed as it is, and curl exits with status 2. */
export class UsageError extends Error {}

const invalid = (option: string, problem: string, warning = ''): UsageError =>
  new UsageError(`${warning}curl: option ${option}: ${problem}\n${usage}`);
const spelled = (name: string): string => (name.length === 1 ? `-${name}` : `--${name}`);

/** Wraps a warning as curl does on a terminal of 80 columns. */
export const warning = (text: string): string =>
  (text.match(/.{1,70}$|.{1,69} |.{1,70}/g) ?? []).map((line) => `Warning: ${line}\n`).join('');

export const dataOptions = ['d', 'data-raw', 'data-binary', 'data-urlencode', 'json'];

function checkMethods(options: ToolOptions): void {
  const methods = [
    ...(dataOptions.some(options.has) && !options.has('G') ? ['POST (-d, --data)'] : []),
    ...(options.has('F') || options.has('form-string') ? ['multipart formpost (-F, --form)'] : []),
    ...(options.has('I') ? ['HEAD (-I, --head)'] : []),
  ];
  if (methods.length > 1)
    throw new UsageError(
      warning(`You can only select one HTTP request method! You asked for both ${methods[0]} and ${methods[1]}.`),
    );
}

function checkValues({ all }: ToolOptions): void {
  for (const [name, value] of all) {
    if (numeric.includes(name) && !/^(-1|\d+\.?\d*|\.\d+)$/.test(value))
      throw invalid(spelled(name), 'expected a proper numerical parameter');
    if (name === 'tls-max' && value !== 'default' && !tlsVersions.includes(value))
      throw invalid('--tls-max', 'is badly used here');
    if ((name === 'F' || name === 'form-string') && !value.includes('='))
      throw invalid(spelled(name), 'is badly used here', warning('Illegally formatted input field!'));
  }
}

const optionSpecs = (): string[] => [
  ...wordsIn(flags),
  ...wordsIn(withValue).map((name) => `${name}=`),
  ...wordsIn(tuning),
];

const optionTableOf = defineOptionTable(optionSpecs());

/** Throws UsageError or UnsimulatedOptionError. */
export function parseOptions(call: CommandCall): ToolOptions {
  let options: ToolOptions;
  try {
    options = parseToolOptions(call.args, optionTableOf(call));
  } catch (error) {
    if (!(error instanceof OptionError) || error instanceof UnsimulatedOptionError) throw error;
    const [, name = ''] = /'([^']*)'/.exec(error.message) ?? [];
    const problem = /requires/.test(error.message)
      ? 'requires parameter'
      : /ambiguous/.test(error.message)
        ? 'is ambiguous'
        : 'is unknown';
    throw invalid(name.startsWith('-') ? name : `-${name}`, problem);
  }
  checkValues(options);
  checkMethods(options);
  return options;
}

/** The value of an option that is given in seconds. 0 means that there is no limit. */
export const millisecondsOf = (options: ToolOptions, name: string): number | undefined =>
  Math.round(Number(options.value(name) ?? 0) * 1000) || undefined;

/** The output of `curl --help`: the most common options, each with a short description. */
export const help = `Usage: curl [options...] <url>
 -d, --data <data>          HTTP POST data
 -f, --fail                 Fail fast with no output on HTTP errors
 -h, --help <category>      Get help for commands
 -i, --include              Include protocol response headers in the output
 -o, --output <file>        Write to file instead of stdout
 -O, --remote-name          Write output to a file named as the remote file
 -s, --silent               Silent mode
 -T, --upload-file <file>   Transfer local FILE to destination
 -u, --user <user:password> Server user and password
 -A, --user-agent <name>    Send User-Agent <name> to server
 -v, --verbose              Make the operation more talkative
 -V, --version              Show version number and quit
`;

/** The output of `curl --help all`: the names of the supported options. */
export const allOptions = (): string =>
  optionSpecs()
    .map((option) => {
      const [first = '', second] = option.replace('=', '').split('|');
      const [short, long] = first.length === 1 ? [`-${first},`, second] : ['   ', first];
      return { long: long as string, line: ` ${short} --${long}${option.endsWith('=') ? ' <value>' : ''}\n` };
    })
    .sort((a, b) => (a.long < b.long ? -1 : 1))
    .map(({ line }) => line)
    .join('');
