// man: builds a manual page from a program's help text, and shows it in the pager.
import { getOwn } from '#lib/json.ts';
import {
  CallbackSink,
  type CommandCall,
  defineTool,
  deriveCall,
  helpTextOf,
  type ShellCommand,
  type ShellProgram,
  TextSource,
  write,
} from '#linux/shell/index.ts';
import { formatManualPage } from './page.ts';
import usages from './usages.json' with { type: 'json' };

/** Programs that generate their help, which also covers each subcommand. */
const selfDocumenting = [
  'crictl',
  'ctr',
  'etcdctl',
  'etcdutl',
  'helm',
  'jq',
  'kubeadm',
  'kubectl',
  'kubelet',
  'nerdctl',
];

/** No subcommand has a longer name, counting the parts between hyphens. */
const maxNameParts = 7;

const notFoundStatus = 16;

/** Lists the ways to read hyphens as separators or as part of a word: `config set-context`, `config set context`. */
function listSubcommandReadings([first, ...rest]: readonly string[]): string[] {
  if (first === undefined || rest.length === 0) return [first ?? ''];
  return listSubcommandReadings(rest).flatMap((tail) => [`${first} ${tail}`, `${first}-${tail}`]);
}

function* captureHelp(call: CommandCall, name: string, subcommand: string): ShellProgram<string | undefined> {
  const program = call.shell.machine.program(name);
  if (!program) return undefined;
  let text = '';
  const out = new CallbackSink((more) => {
    text += more;
  });
  const args = [...subcommand.split(' ').filter(Boolean), '--help'];
  const status = yield* program(deriveCall(call, { name, args, input: new TextSource(), out, err: out }));
  // For an unknown subcommand, some programs print the help of its parent.
  return status === 0 && new RegExp(`${`${name} ${subcommand}`.trim()}(?![\\w-])`).test(text) ? text : undefined;
}

/** Returns the help text for a page such as `grep` or `kubectl-create-role`, if the program is installed. */
function* findHelpText(call: CommandCall, page: string): ShellProgram<string | undefined> {
  const written = helpTextOf(page) ?? getOwn<readonly string[]>(usages, page)?.join('\n');
  if (written !== undefined) return call.shell.machine.program(page) && written;
  const [name = '', ...parts] = page.split('-');
  if (!selfDocumenting.includes(name) || parts.length > maxNameParts || !parts.every((part) => /^\w+$/.test(part)))
    return undefined;
  for (const subcommand of listSubcommandReadings(parts)) {
    const text = yield* captureHelp(call, name, subcommand);
    if (text !== undefined) return text;
  }
  return undefined;
}

function* showPage(call: CommandCall, page: string): ShellProgram<boolean> {
  const help = yield* findHelpText(call, page);
  if (help === undefined) return false;
  const text = formatManualPage(page, help);
  const wasPaged = call.out.terminal && ((yield { for: 'pager', text, args: ['-i'] }) as boolean | undefined);
  if (!wasPaged) yield* write(call.out, text);
  return true;
}

export const man: ShellCommand = defineTool(['a', '!f', '!k', 'P=', 's='], function* (call, { words }) {
  const [section = '', ...rest] = words;
  const pages = rest.length > 0 && /^\d$/.test(section) ? rest : words;
  if (pages.length === 0) {
    call.err.push("What manual page do you want?\nFor example, try 'man man'.\n");
    return 1;
  }
  // As in man-db, `man kubectl get` shows the page kubectl-get.
  if (pages.length > 1 && (yield* showPage(call, pages.join('-')))) return 0;
  let status = 0;
  for (const page of pages) {
    if (yield* showPage(call, page)) continue;
    call.err.push(`No manual entry for ${page}\n`);
    status = notFoundStatus;
  }
  return status;
});
