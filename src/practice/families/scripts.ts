// Builds the shell commands of a task's setup, its solutions and its typical mistakes.
import { singleQuoted } from '#lib/formats/stringFormat.ts';
import type { DocsLink } from '../labs/lab.ts';
import type { TaskScript } from './family.ts';
import { type Fields, type Manifest, mergeFields, toYaml } from './manifests.ts';
import { type OptionalItems, presentItems } from './text.ts';

/** Joins commands into a script. */
export const script = (...commands: OptionalItems<string>): string =>
  presentItems(commands)
    .map((command) => `${command.trimEnd()}\n`)
    .join('');

export const taskScript = (name: string, comment: string, ...commands: OptionalItems<string>): TaskScript => ({
  name,
  comment,
  run: script(...commands),
});

/** A mistake that learners never see. It proves the mark of the item that has the check `broken`. */
export const proofScript = (name: string, broken: string, ...commands: OptionalItems<string>): TaskScript => ({
  ...taskScript(name, `Proof only: fails the check ${broken}.`, ...commands),
  breaks: [broken],
});

/** A `proofScript` that is left out if another mistake breaks the item. */
export const spareScript = (broken: string, ...commands: OptionalItems<string>): TaskScript => ({
  ...proofScript(`broken-${broken}`, broken, ...commands),
  isSpare: true,
});

/** Passes text to a command unexpanded, as in `heredoc('cat > values.yaml', text)`. */
export const heredoc = (command: string, text: string): string => `${command} <<'EOF'\n${text.trimEnd()}\nEOF\n`;

export const applyCommand = (...manifests: readonly Manifest[]): string =>
  heredoc('kubectl apply -f -', toYaml(...manifests));

export const applyFields = (...parts: readonly Fields[]): string =>
  heredoc('kubectl apply -f -', toYaml(mergeFields(...parts)));

const quotePatch = (fields: Fields): string => singleQuoted(`\n${toYaml(fields)}`);

/** `target` is what follows `kubectl patch`, such as `deployment web -n shop`. The walkthrough shows `kubectl edit`. */
export const patchCommand = (target: string, fields: Fields): string =>
  `kubectl patch ${target} --patch ${quotePatch(fields)}`;

/**
 * Generates a manifest with an imperative command, adds `fields` as a strategic merge patch, and applies it. The
 * walkthrough shows the change in an editor. With the type `merge`, lists are replaced.
 */
export const generateAndApply = (command: string, file: string, fields: Fields, type?: 'merge'): string =>
  script(
    `${command.replace(/(?= -- )|$/, ' --dry-run=client -o yaml')} > ${file}`,
    `kubectl patch --local -f ${file} -o yaml${type ? ` --type=${type}` : ''} --patch ${quotePatch(fields)} | kubectl apply -f -`,
  );

/** Begins a step of the walkthrough. Each link must also be in the task's `docs`. */
export const stepComment = (
  title: string,
  note?: OptionalItems<string>[number],
  ...docs: OptionalItems<DocsLink>
): string =>
  script(
    ...presentItems([title, note]).map((text) => text.replace(/^/gm, '# ')),
    ...presentItems(docs).map(({ section, title }) => `#docs ${section ?? title}`),
  );

/** A command whose matching lines of output the walkthrough shows. Groups select the columns of a table. */
export const withOutput = (command: string, ...patterns: OptionalItems<string>): string =>
  script(command, ...presentItems(patterns).map((pattern) => `#> ${pattern}`));

/** A pattern for `withOutput` that selects columns of a table by their headers, which must be in the table's order. */
export const tableColumns = (...headers: OptionalItems<string>): string =>
  presentItems(headers)
    .map((header) => `\\b(${header})\\b`)
    .join('.*?');

/** Patterns for `withOutput` that select the keys along a path, such as `spec.ports[0].port`, in YAML output. */
export const yamlPath = (path: string): string[] =>
  path
    .replace(/\[.*?\]/g, '')
    .split(/(?<!\\)\./)
    .filter(Boolean)
    .map((key, depth) => `^[ -]{${2 * depth}}${key}:`);

/** Runs a command in a temporary Pod, and shows the lines that match. */
export const runInTestPod = (namespace: string, command: string, ...patterns: string[]): string =>
  withOutput(
    `kubectl run test -n ${namespace} --rm -i --restart=Never --image=busybox:1.37 -- ${command}`,
    ...patterns,
  );

const quoteCommand = (command: string): string =>
  command.includes("'") ? `"${command.replace(/["$`\\]/g, '\\$&')}"` : `'${command}'`;

/** Runs each command on a host. One command is also a valid entry of `prepare`. */
export const onHost = (host: string, ...commands: OptionalItems<string>): string =>
  presentItems(commands)
    .map((command) => `ssh ${host} ${quoteCommand(command)}`)
    .join('\n');

/** For commands that a setup or a check runs as root on the control plane node. */
export const adminKubectl = 'kubectl --kubeconfig /etc/kubernetes/admin.conf';
