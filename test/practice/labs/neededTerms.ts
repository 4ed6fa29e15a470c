// Finds what a candidate must look up to solve a task: the fields, labels, annotations, flags and subcommands that
// nothing else shows.
import type { DocsPage, Lab } from '#practice/labs/index.ts';
import { extractFields } from '#practice/labs/steps/fields.ts';
import { selectChanges } from '#practice/labs/steps/syllabus.ts';

type TaskTexts = Pick<Lab, 'task' | 'solution' | 'files' | 'prepare' | 'hostFiles'>;

/** The key of a label, an annotation or a taint with a domain. An API version, an image or a URL is none. */
const qualifiedKey = /(?<![\w./@-])(?:[a-z0-9-]+\.)*(?:kubernetes|k8s)\.io\/(?!v\d)[a-zA-Z][\w.-]*\w(?![\w/-])/g;

/** Also finds the fields that `sed`, `yq` or a flag writes. */
const camelCaseWord = /(?<![\w$/-])[a-z]+(?:[A-Z][a-z0-9]*)+(?![\w-])/g;
const shellVariables = /^\w+(?==)/gm;
/** The source of a move in a JSON patch. */
const movedFrom = /"from": "\/[^"]*", /g;
const query = /(?:jsonpath|custom-columns|--sort-by|--field-selector)[= ](?:'[^']*'|"[^"]*"|\S+)/g;

const listKeys = (text: string): string[] =>
  extractFields(text).flatMap(({ path }) => (path.includes('/') ? [] : path.slice(path.lastIndexOf('.') + 1)));

const listTerms = (script: string): string[] => [
  ...listKeys(script),
  ...(script.match(camelCaseWord) ?? []),
  ...(script.match(qualifiedKey) ?? []),
];

/** An ordinary word in prose does not name a field, so only code counts. */
const showsInCode = (markdown: string, term: string): boolean =>
  new RegExp(`(?<![\\w-])${term.replaceAll('.', '\\.')}(?![\\w-])`).test(
    markdown.match(/```[\s\S]*?```|`[^`]*`/g)?.join('\n') ?? '',
  );

export function listNeededTerms({ task, solution, files, prepare, hostFiles = [] }: TaskTexts): string[] {
  const changes = selectChanges(solution)
    .replace(/^\s*#.*$/gm, '')
    .replace(query, '')
    .replace(movedFrom, '');
  const existing = new Set([...Object.values(files), ...prepare, JSON.stringify(hostFiles)].flatMap(listTerms));

  // Any object can have a namespace.
  const others = ['namespace', ...(solution.match(shellVariables) ?? [])];

  return [...new Set(listTerms(changes))].filter(
    (term) => !existing.has(term) && !others.includes(term) && !showsInCode(task, term),
  );
}

const flag = /(?<![\w-])--[a-z][a-z-]+/g;

/** The flags of the other verbs stand for fields, which `listNeededTerms` covers. */
const kubectlWithoutFields = /\bkubectl .*\b(config|explain|debug|drain|logs|top|api-resources)\b/;

/** `sed` writes the flags of components. */
const programWithFlags = /\b(kubeadm|helm|etcdctl|etcdutl|crictl|sed) /;

const subcommand =
  /(?<=^|sudo |["'(]\s*)(kubeadm (init phase [a-z-]+|(certs|config|kubeconfig|token|upgrade) [a-z-]+|init|join|reset)|(helm|crictl) [a-z]+)\b/g;

/** Lists the flags and subcommands that a solution uses, and that its task only describes. */
export function listNeededOptions({ task, solution, files, prepare, hostFiles = [] }: TaskTexts): string[] {
  const commands = selectChanges(solution)
    .replace(/^\s*#.*$/gm, '')
    .split(/\n|&&| \| /)
    .map((command) => command.trim())
    .filter((command) => programWithFlags.test(command) || kubectlWithoutFields.test(command));
  const used = commands.flatMap((command) => [...(command.match(subcommand) ?? []), ...(command.match(flag) ?? [])]);

  // The flags that `sed` corrects or removes are visible in the broken file.
  const setup = [...Object.values(files), ...prepare, JSON.stringify(hostFiles)].join('\n');
  const isVisible = (term: string): boolean =>
    setup.includes(term) && commands.some((command) => /\bsed /.test(command) && command.includes(term));

  return [...new Set(used)].filter((term) => !isVisible(term) && !showsInCode(task, term.replace(/^--/, '(--)?')));
}

export const listUnexplained = (terms: readonly string[], pages: readonly DocsPage[]): string[] =>
  terms.filter((term) => !pages.some(({ text }) => showsInCode(text, term)));
