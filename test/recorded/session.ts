// Reads and writes `.session` files. README.md describes the format.
import { readFileSync } from 'node:fs';

export interface CommandOutput {
  stdout: string[];
  stderr: string[];
  status: number;
}

export interface RunStep extends CommandOutput {
  kind: 'run';
  command: string;
  /** The node on which root ran the command. */
  host?: string | undefined;
  /** The output is nondeterministic, and is not compared. */
  unstable?: boolean;
  /** Only the order of the lines is nondeterministic. */
  anyOrder?: boolean;
}

export type Step = { kind: 'prose'; text: string } | { kind: 'wait'; seconds: number } | RunStep;

export interface Session {
  steps: Step[];
  files: Record<string, string>;
}

/** The parsed form of an output line `~`. */
export const anyLines = '(any lines, or none)';

const commandLine = /^(?:\$|root@([\w.-]+):~#) (.*)$/s;
const fileHeader = /^-- (\S+) --$/;
const needsEscape = /^(\$ |> |2>( |$)|=> |\+\d|# |\\|~$|-- .* --$|root@[\w.-]+:~# )/;

export function splitLines(text: string): string[] {
  const lines = text.split('\n');
  if (lines.at(-1) === '') lines.pop();
  return lines;
}

function parseLineAfterCommand(step: RunStep, line: string): void {
  const hasOutput = step.stdout.length > 0 || step.stderr.length > 0;
  if (line.startsWith('> ') && !hasOutput) step.command += `\n${line.slice(2)}`;
  else if (line === '~') step.stdout.push(anyLines);
  else if (line === '2> ~') step.stderr.push(anyLines);
  else if (line.startsWith('2> ') || line === '2>') step.stderr.push(line.slice(3));
  else if (line === '=> ~') step.unstable = true;
  else if (line === '=> ~ order') step.anyOrder = true;
  else if (line.startsWith('=> ')) step.status = Number(line.slice(3));
  else step.stdout.push(line.replace(/^\\/, ''));
}

export function parseSession(text: string): Session {
  const steps: Step[] = [];
  const files: Record<string, string> = {};
  let file: string | undefined;
  for (const line of splitLines(text)) {
    const name = fileHeader.exec(line)?.[1];
    const [, host, command] = commandLine.exec(line) ?? [];
    const last = steps.at(-1);
    if (name !== undefined) {
      file = name;
      files[file] = '';
    } else if (file !== undefined) files[file] += `${line}\n`;
    else if (command !== undefined) steps.push({ kind: 'run', host, command, stdout: [], stderr: [], status: 0 });
    else if (/^\+\d+s$/.test(line)) steps.push({ kind: 'wait', seconds: Number(line.slice(1, -1)) });
    else if (line.startsWith('# ')) steps.push({ kind: 'prose', text: line.slice(2) });
    else if (last?.kind === 'run') parseLineAfterCommand(last, line);
  }
  for (const [name, content] of Object.entries(files)) files[name] = content.replace(/\n+$/, '\n');
  return { steps, files };
}

export const loadSession = (path: string): Session => parseSession(readFileSync(path, 'utf8'));

export function formatStep(step: Step): string {
  if (step.kind === 'prose') return `# ${step.text}`;
  if (step.kind === 'wait') return `+${step.seconds}s`;
  const formatWildcard = (line: string): string => (line === anyLines ? '~' : line);
  return [
    `${step.host ? `root@${step.host}:~#` : '$'} ${step.command.replaceAll('\n', '\n> ')}`,
    ...step.stdout.map((line) => (needsEscape.test(line) ? `\\${line}` : formatWildcard(line))),
    ...step.stderr.map((line) => `2> ${formatWildcard(line)}`),
    ...(step.status === 0 ? [] : [`=> ${step.status}`]),
    ...(step.unstable ? ['=> ~'] : []),
    ...(step.anyOrder ? ['=> ~ order'] : []),
  ].join('\n');
}

export const formatSession = ({ steps, files }: Session): string =>
  [
    ...steps.map((step) => `${formatStep(step)}\n`),
    ...Object.entries(files).map(([name, content]) => `-- ${name} --\n${content}`),
  ].join('');
