// Repairs or explains the changes that PowerShell and Git Bash make to arguments before cka-lab receives them.

type Environment = Readonly<Record<string, string | undefined>>;

/** Git Bash turns `/etc/hosts` into `C:/Program Files/Git/etc/hosts`. Restores the arguments from the index `from` on. */
export function restoreGitBashPaths(args: readonly string[], from: number, env: Environment = process.env): string[] {
  const root = env.MSYSTEM && env.EXEPATH?.replaceAll('\\', '/').replace(/(?:\/bin)?\/?$/, '/');
  return args.map((arg, i) => (root && from >= 0 && i >= from ? arg.replaceAll(root, '/') : arg));
}

/**
 * Windows gives every process two module directories, and PowerShell adds the user's. The commands of `cka-lab shell --native`
 * receive their arguments unchanged, and Git Bash may have been started from PowerShell.
 */
const isCalledByPowerShell = ({ PSModulePath = '', CKA_LAB_SHELL, MSYSTEM }: Environment): boolean =>
  !CKA_LAB_SHELL && !MSYSTEM && PSModulePath.split(/;|:(?=\/)/).length > 2;

const takesCommand = /(?:^| )(?:exec|run|debug|create (?:job|cronjob|cj|deployment|deploy)) /;
const misplacedCommand = /is not supported anymore|unknown (?:shorthand )?flag|exactly one NAME is required/;

/** The value of a flag that takes a list, with spaces between its items. */
const splitList =
  /^(?:(?:-[lLo]|--(?:verb|resource|resource-name|selector|field-selector|labels|label-columns|output|set|tcp))[= ]|(?:get|describe|delete) )[^\s,']+(?: [^\s,'=]+(?:=\S*)?)+$/;

function findSplitList(args: readonly string[]): string | undefined {
  const own = args.includes('--') ? args.slice(0, args.indexOf('--')) : args;
  const isList = (arg: string, i: number): boolean =>
    splitList.test(arg.startsWith('-') ? arg : `${own[i - 1]} ${arg}`);
  return own.find((arg, i) => arg.includes(' ') && !/[{(]|\p{Cc}/u.test(arg) && isList(arg, i));
}

/**
 * Returns the line to print after a command has failed with the output `errors`, or an empty string. npm installs
 * cka-lab as a PowerShell script, which loses the first `--` and receives `a,b` as `a b`.
 */
export function explainPowerShellChanges(
  args: readonly string[],
  errors: string,
  env: Environment = process.env,
): string {
  if (!isCalledByPowerShell(env)) return '';
  const explain = (change: string, quoted: string): string =>
    `cka-lab: PowerShell ${change}. Write ${quoted} with the quotes, or work in \`cka-lab shell\`.\n`;
  if (!args.includes('--') && takesCommand.test(args.join(' ')) && misplacedCommand.test(errors))
    return explain('removes an unquoted --', "'--'");
  const list = findSplitList(args);
  return list === undefined
    ? ''
    : explain('splits an unquoted argument at its commas', `'${list.replaceAll(' ', ',')}'`);
}
