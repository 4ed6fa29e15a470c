// Decides whether a command's output matches its recording.
import { escapeRegExp } from '#lib/strings.ts';
import { collapseSpaces, type Mask } from './mask.ts';
import { anyLines, type CommandOutput, type RunStep } from './session.ts';

const sortLines = (text: string): string => text.split('\n').sort().join('\n');

function matchesText(expected: string, actual: string): boolean {
  if (!expected.includes(anyLines)) return expected === actual;
  const pattern = collapseSpaces(expected)
    .split('\n')
    .map((line) => (line === anyLines ? '(?:.*\\n)*' : `${escapeRegExp(line)}\\n`));
  return new RegExp(`^${pattern.join('')}$`).test(`${collapseSpaces(actual)}\n`);
}

export function matchesRecording(step: RunStep, actual: CommandOutput, mask: Mask): boolean {
  const normalize = (lines: readonly string[]): string => (step.anyOrder ? sortLines(mask(lines)) : mask(lines));
  return (
    step.status === actual.status &&
    matchesText(normalize(step.stdout), normalize(actual.stdout)) &&
    matchesText(normalize(step.stderr), normalize(actual.stderr))
  );
}
