// Derives a walkthrough from a solution script, by running each of its commands in the way that a user would type it.

import { parse } from 'unbash';
import { listApiServerUids } from '#cluster/apiServerOutage.ts';
import type { Cluster } from '#cluster/index.ts';
import { allMachines } from '#cluster/state.ts';
import { singleQuoted } from '#lib/formats/stringFormat.ts';
import { getUserAccount, parseSshArguments } from '#node/commands/index.ts';
import type { DocsLink, Lab } from '../labs/index.ts';
import { EndlessWait } from '../terminal/scripts/driver.ts';
import { type Conversion, convertEdit } from './edits.ts';
import { type OutlinedCommand, type OutlinedStep, outlineScript } from './outline.ts';
import { isReadOnly } from './readOnly.ts';
import { ScriptShell } from './shell.ts';
import { listCommands, listHereDocs, printHereDoc, sourceOf, stagesOf, wordsOf } from './syntax.ts';
import { Transcript } from './transcript.ts';
import { listTypedLines, type Walkthrough, type WalkthroughStep } from './types.ts';
import { startingTerminalOf } from './typing.ts';

function convertScript(script: string, conversion: Omit<Conversion, 'part'>): void {
  for (const { command, background } of parse(script).commands) {
    const part = { node: command, script };
    if (background) conversion.transcript.type(conversion.shell, `${conversion.shell.substitute(part)} &`);
    else convertPart({ ...conversion, part });
  }
}

/** `a && b` becomes two commands. `|| true` and a final `2>&1` only keep a script going, or its standard error empty. */
function convertList(conversion: Conversion): boolean {
  const { node, script } = conversion.part;
  if (node.type === 'AndOr') {
    const first = node.commands[0];
    const last = node.commands.at(-1);
    const ignoresFailure = node.commands.length === 2 && last?.type === 'Command' && wordsOf(last).join() === 'true';
    if (!first || (!ignoresFailure && node.operators.includes('||'))) return false;
    for (const each of ignoresFailure ? [first] : node.commands)
      convertPart({ ...conversion, part: { node: each, script } });
    return true;
  }
  const source = sourceOf(conversion.part);
  if (!source.endsWith(' 2>&1') || /[^2]>/.test(source.replace(/'[^']*'|"[^"]*"/g, ''))) return false;
  convertScript(source.slice(0, -' 2>&1'.length), conversion);
  return true;
}

/** Assignments are hidden, unless their command changes something. The user then runs it, and copies its output. */
function convertAssignment(conversion: Conversion): boolean {
  const { part, shell, transcript } = conversion;
  const { node } = part;
  if (node.type !== 'Command' || (node.name && node.name.text !== 'set')) return false;

  const assignments = node.prefix.filter((each) => each.type === 'Assignment');
  if (!node.name && assignments.length === 0) return false;

  const [, name, command] = /^(\w+)="?\$\((?!\()(.*)\)"?$/s.exec(sourceOf(part)) ?? [];
  if (name && command && !isReadOnly(command)) {
    convertScript(command, conversion);
    shell.run(`${name}=${singleQuoted(transcript.copyOutput(name))}`);
  } else if (!node.name) shell.run(sourceOf(part));

  for (const each of assignments) shell.remember(each.name);
  return true;
}

/** `sleep`, and a loop that only sleeps until its condition holds. */
function convertWait({ part, shell, transcript }: Conversion): boolean {
  const { node } = part;
  const commands = node.type === 'While' ? listCommands(node.body) : stagesOf(part);
  if (commands.length === 0 || commands.some(({ name }) => name?.text !== 'sleep')) return false;

  const { cluster } = shell;
  const start = cluster.now;
  shell.run(sourceOf(part));

  const seconds = Math.ceil((cluster.now - start) / 1000);
  // A user who counts seconds instead of polling needs a margin.
  const rounded = node.type === 'While' && seconds > 0 ? Math.ceil((seconds + 3) / 5) * 5 : seconds;
  cluster.advance(Math.max(cluster.now, start + rounded * 1000));
  transcript.showWait(rounded);
  return true;
}

/** `ssh HOST COMMAND` becomes a login, followed by the commands. */
function convertLogin({ part, shell, transcript }: Conversion): boolean {
  const [stage, ...others] = stagesOf(part);
  if (stage?.name?.text !== 'ssh' || others.length > 0 || stage.redirects.some(({ type }) => type !== 'HereDoc'))
    return false;

  const { cluster, machine } = shell;
  const { name, user = machine.user, command } = parseSshArguments(shell.expand(wordsOf(stage).slice(1)));
  const host = allMachines(cluster.state).find((each) => each.name === name)?.name;
  const [hereDoc] = listHereDocs(stage);
  const input = hereDoc && shell.run(printHereDoc(hereDoc, part.script)).stdout;
  const line = command.join(' ');
  const script =
    input === undefined
      ? line
      : /^(bash( -s)?)?$/.test(line)
        ? input
        : `${line} <<'END_OF_INPUT'\n${input}END_OF_INPUT`;
  if (host === undefined || script === '' || parse(script).errors?.length) return false;

  const remote = new ScriptShell(cluster, { shells: [{ host, user, cwd: getUserAccount(user).home }] });
  convertScript(script, { shell: remote, transcript });
  return true;
}

function convertPart(conversion: Conversion): void {
  if ([convertList, convertAssignment, convertWait, convertLogin, convertEdit].some((rule) => rule(conversion))) return;
  const { part, shell, transcript } = conversion;
  const hasBody = listHereDocs(part.node).length > 0;
  const command = hasBody ? sourceOf(part) : shell.substitute(part).replace(/\s*\\\n\s*|(?<=\|)\s*\n\s*/g, ' ');
  transcript.type(shell, command);
  // Later commands of the script depend on these too.
  if (part.node.type === 'Function' || /^(cd|export|unset|source|\.)( |$)/.test(command)) shell.run(command);
}

const findLink = ({ docs = [] }: Lab, name: string): DocsLink | undefined =>
  docs.find(({ section }) => section === name) ?? docs.find(({ title }) => title === name);

/** A note can show the value of a variable as `${name}`. */
const fillVariables = (text: string, { variables }: ScriptShell): string =>
  text.replace(/\$\{(\w+)\}/g, (whole, name: string) => variables.get(name) ?? whole);

/** Reports the values that appear in a command, although the user could not have read them anywhere. */
function listUnseenValues(
  { task }: Lab,
  outlined: OutlinedStep,
  shell: ScriptShell,
  steps: readonly WalkthroughStep[],
): string[] {
  const seen = [task, ...steps.map(({ note }) => note), ...listTypedLines(steps).flatMap(({ output }) => output)].join(
    '\n',
  );
  const commands = outlined.commands.map(sourceOf).filter((source) => !/^\w+=\S*\$\(/.test(source));
  return [...shell.variables]
    .filter(([name]) => commands.some((source) => new RegExp(`\\$\\{?${name}\\b`).test(source)))
    .filter(([, value]) => !value.split(/\s+/).every((word) => seen.includes(word)))
    .map(([name, value]) => `no output or note shows the value of $${name}: ${value}`);
}

/** Adds a command to the transcript's last step. Returns false if one of its patterns matches nothing. */
export function convertCommand(part: OutlinedCommand, shell: ScriptShell, transcript: Transcript): boolean {
  if (part.isBackground) transcript.type(shell, `${shell.substitute(part)} &`);
  else convertPart({ part, shell, transcript });
  const patterns = part.patterns.map((pattern) => fillVariables(pattern, shell));
  return patterns.length === 0 || transcript.select(patterns);
}

function convertStep(lab: Lab, outlined: OutlinedStep, shell: ScriptShell, transcript: Transcript): WalkthroughStep {
  const { steps, problems } = transcript;
  const { title, note, docs, commands } = outlined;
  const step: WalkthroughStep = { title, note, docs: docs.flatMap((name) => findLink(lab, name) ?? []), actions: [] };
  steps.push(step);
  for (const name of docs)
    if (!findLink(lab, name)?.search) problems.push(`no link in docs has "${name}" and a search term`);

  let isAsExpected = true;
  for (const part of commands) if (!convertCommand(part, shell, transcript)) isAsExpected = false;

  // In an incident, another fault can change an output. The note would then describe something that is not there.
  Object.assign(step, { title: fillVariables(title, shell), note: isAsExpected ? fillVariables(note, shell) : '' });
  problems.push(...listUnseenValues(lab, outlined, shell, steps));
  return step;
}

/** The cluster must be in the lab's starting state, and is solved afterward. Returns undefined if the script cannot run. */
export function deriveWalkthrough(lab: Lab, cluster: Cluster): Walkthrough | undefined {
  const outline = outlineScript(lab.solution);
  if (!outline) return undefined;
  const shell = new ScriptShell(cluster, startingTerminalOf(cluster.state));
  const transcript = new Transcript(cluster);
  try {
    for (const outlined of outline) {
      const before = listApiServerUids(cluster.state.hosts);
      const step = convertStep(lab, outlined, shell, transcript);
      const hasEdit = listTypedLines([step]).some(({ edit }) => edit);
      if (hasEdit && listApiServerUids(cluster.state.hosts).some((uid) => !before.includes(uid)))
        step.restartsApiServer = true;
    }
  } catch (error) {
    if (error instanceof EndlessWait) return undefined;
    throw error;
  }
  transcript.logOut();
  return {
    steps: transcript.steps.filter(({ actions, note }) => actions.length > 0 || note !== ''),
    problems: transcript.problems,
    mismatches: transcript.mismatches,
  };
}

/** Shows a script as it is written, in the steps that its comments describe. */
export function listScriptSteps({ solution }: Lab): WalkthroughStep[] {
  const toStep = (title: string, note: string, commands: readonly string[]): WalkthroughStep => ({
    title,
    note,
    docs: [],
    actions: commands.map((command) => ({ kind: 'command', prompt: '$', command, output: [] })),
  });
  return (
    outlineScript(solution)?.map(({ title, note, commands }) =>
      toStep(
        title,
        note,
        commands.map((part) => sourceOf(part) + (part.isBackground ? ' &' : '')),
      ),
    ) ?? [toStep('', '', [solution.trim()])]
  );
}
