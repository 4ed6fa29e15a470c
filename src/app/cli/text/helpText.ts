// The layout of the command list in the help, and the examples below each command's help.
import { join } from 'node:path';
import { type AddHelpTextContext, type Command, Help, type HelpConfiguration } from 'commander';
import { getOwn } from '#lib/json.ts';
import { packageDirectory } from '../../content/packageFolder.ts';
import { detectInvocation, formatUserMessage, substituteInvocation } from '../../system/invocation.ts';

/** Command lines and what they do, by command path. The empty path is the program itself. */
const examples: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  '': {
    'cka-lab': 'Open the app',
    'cka-lab start': 'Start the recommended lab',
    'cka-lab labs networkpolicy': 'Find the labs about a topic',
    'cka-lab shell': 'Work on the lab in the simulated bash',
    'cka-lab check': 'Grade your work',
    'cka-lab exam start a': 'Take mock exam A',
  },
  labs: {
    'cka-lab labs storage': 'List the labs of a domain',
    'cka-lab labs pvc': 'Find the labs about PVCs',
    'cka-lab labs taint --state new': 'Find new labs about taints',
    'cka-lab labs --level easy': 'List the easy labs',
    'cka-lab labs --generated': 'List the families of generated tasks',
  },
  start: {
    'cka-lab start': 'Start the recommended lab',
    'cka-lab start ca-rbac-sa-deployer': 'Start a lab by its ID',
    'cka-lab start gen-network-policy': 'Start a new generated task',
    'cka-lab start incident --level exam': 'Repair a cluster with two faults',
    'cka-lab start final-check': 'Verify an answer that may have a mistake',
  },
  test: {
    'cka-lab test': 'Take the test that your plan needs',
    'cka-lab test rbac': 'Test one skill',
    'cka-lab test storage': 'Test a skill of one domain',
  },
  dispute: {
    'cka-lab dispute': 'Withdraw the latest result',
    'cka-lab dispute 12 --undo': 'Restore the result of attempt 12',
  },
  play: {
    'cka-lab play quota.yaml': 'Play a lab from one file',
    'cka-lab play scenarios/rbac': 'Play a scenario in the app',
    'cka-lab play scenarios': 'Choose a scenario of a course',
    'cka-lab play scenarios 3 --no-app': 'Play its third scenario in your own terminal',
  },
  status: { 'cka-lab status --json': 'Print the status for a script' },
  check: { 'cka-lab check && cka-lab start': 'Start the recommended lab if this one is solved' },
  docs: { 'cka-lab docs rbac': 'Read a page', 'cka-lab docs node affinity': 'Search all pages' },
  tutorial: { 'cka-lab tutorial': 'Continue where you left off', 'cka-lab tutorial pods': 'Open one tutorial' },
  drill: {
    'cka-lab drill': 'Start a mixed round',
    'cka-lab drill sprint': 'Type ten kubectl commands against the clock',
    'cka-lab drill uncordon': 'Practice one drill',
    'cka-lab drill --list rbac': 'Find the drills about RBAC',
  },
  exam: {
    'cka-lab exam start a': 'Start mock exam A',
    'cka-lab exam task 1': 'Open the first task',
    'cka-lab exam finish': 'Finish the exam and show the report',
    'cka-lab exam repair': 'Open the next task that lost points',
  },
  'exam start': {
    'cka-lab exam start a --practice': 'Take mock exam A with pauses',
    'cka-lab exam start generated': 'Take an exam of new tasks',
    'cka-lab exam start random --minutes 30': 'Take a short exam',
    'cka-lab exam start random --failed': 'Retry the labs that you failed',
  },
  review: {
    'cka-lab review': 'Review the latest attempt',
    'cka-lab review --retry 4': 'Practice from the state before its fourth command',
  },
  'exam report': { 'cka-lab exam report --markdown > report.md': 'Save the most recent report' },
  progress: { 'cka-lab progress export progress.json': 'Save your progress to a file' },
  shell: {
    'cka-lab shell': 'Open the simulated bash',
    'cka-lab shell < steps.sh': 'Run a script in it',
  },
  ssh: {
    'cka-lab ssh controlplane': 'Open a shell on a node',
    'cka-lab ssh node01 sudo crictl ps': 'Run one command',
  },
  scp: {
    'cka-lab scp pod.yaml node01:': 'Copy a file to a node',
    'cka-lab scp node01:/etc/hosts .': 'Copy a file from a node',
  },
  kubectl: { 'cka-lab kubectl get pods -A': 'List all Pods', 'cka-lab kubectl --help': 'Show the help of kubectl' },
  helm: { 'cka-lab helm list -A': 'List all releases', 'cka-lab helm --help': 'Show the help of helm' },
  clock: { 'cka-lab clock advance 5m': 'Skip five minutes' },
  cluster: { 'cka-lab cluster new --profile ha': 'Create a highly available cluster' },
  lab: { 'cka-lab lab new st-my-lab': 'Create a lab from a template' },
  completion: {
    'eval "$(cka-lab completion bash)"': 'Add to ~/.bashrc',
    'source <(cka-lab completion zsh)': 'Add to ~/.zshrc, after compinit',
    'cka-lab completion fish | source': 'Add to ~/.config/fish/config.fish',
  },
};

/** Returns the names that lead from the program to a command, such as `exam start`. */
export const commandPathOf = (command: Command): string =>
  command.parent ? `${commandPathOf(command.parent)} ${command.name()}`.trim() : '';

/** A command's name and arguments in the command list. Options are left to the command's own help. */
const formatCommandTerm = (command: Command): string =>
  [
    command.name(),
    ...command.registeredArguments.map((argument) => {
      const name = `${argument.name()}${argument.variadic ? '...' : ''}`;
      return argument.required ? `<${name}>` : `[${name}]`;
    }),
  ].join(' ');

/** The commands that `cka-lab --help` describes. */
const mainCommands = new Set([
  ...['labs', 'start', 'check', 'hint', 'solution', 'why', 'reset', 'test', 'submit', 'drill', 'exam'],
  ...['tutorial', 'sandbox', 'plan', 'progress', 'docs', 'shell', 'kubectl', 'ssh'],
]);

/** Shortcuts and rarely needed commands, which only a closing line of `help --all` names. */
const aliases = ['readiness', 'next', 'report', 'open', 'drills', 'incident'];

const isMainCommand = (command: Command): boolean => mainCommands.has(command.name());

/** Filters the commands only while formatting, because completion and suggestions need all of them. */
const listOnly = (isListed: (command: Command) => boolean): HelpConfiguration => ({
  subcommandTerm: formatCommandTerm,
  formatHelp(command, helper) {
    const listed = helper.visibleCommands(command).filter((one) => command.parent || isListed(one));
    return Help.prototype.formatHelp.call(helper, command, Object.assign(helper, { visibleCommands: () => listed }));
  },
});

export const fullHelp = listOnly((command) => !aliases.includes(command.name()));

export const briefHelp = listOnly(isMainCommand);

const formatClosingParagraph = (program: Command): string =>
  program.configureHelp() === fullHelp
    ? `${substituteInvocation('Run `cka-lab help COMMAND` for the options of a command.')}\nAliases: ${aliases.join(' ')}`
    : formatUserMessage(
        'Run `cka-lab help --all` for more commands, and `cka-lab help COMMAND` for the options of one.',
        80,
      );

export function formatHelpFooter({ command }: AddHelpTextContext): string {
  const rows = Object.entries(getOwn(examples, commandPathOf(command)) ?? {}).map(
    ([line, effect]) => [line.replaceAll('cka-lab', () => detectInvocation()), effect] as const,
  );
  if (rows.length === 0) return '';
  const width = Math.max(...rows.map(([line]) => line.length));
  return [
    '\nExamples:',
    ...rows.map(([line, effect]) => `  ${line.padEnd(width)}  # ${effect}`),
    ...(command.parent
      ? []
      : ['', 'Manual:', `  ${join(packageDirectory(), 'docs', 'guide.md')}`, '', formatClosingParagraph(command)]),
  ].join('\n');
}
