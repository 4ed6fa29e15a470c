// Divides a solution script into steps by its comments. labs/README.md describes the three kinds of comment.
import { parse } from 'unbash';
import { endOf, type ScriptPart } from './syntax.ts';

export interface OutlinedCommand extends ScriptPart {
  isBackground: boolean;
  /** The `#>` patterns that follow the command. */
  patterns: string[];
}

export interface OutlinedStep {
  title: string;
  note: string;
  /** The sections or titles of the lab's `docs` that the step cites. */
  docs: string[];
  commands: OutlinedCommand[];
}

const createStep = (title: string): OutlinedStep => ({ title, note: '', docs: [], commands: [] });

/** Returns undefined if the script has a syntax error. */
export function outlineScript(script: string): OutlinedStep[] | undefined {
  const { commands, errors = [] } = parse(script);
  if (errors.length > 0) return undefined;

  const steps = [createStep('')];
  const readComments = (text: string): void => {
    for (const [, marker, content = ''] of text.matchAll(/^[ \t]*#(!|>|docs )?[ \t]*(.*?)\s*?$/gm)) {
      const step = steps.at(-1) as OutlinedStep;
      if (marker === '!' || content === '') continue;
      if (marker === '>') step.commands.at(-1)?.patterns.push(content);
      else if (marker) step.docs.push(content);
      else if (step.commands.length > 0 || step.title === '') steps.push(createStep(content));
      else step.note = `${step.note} ${content}`.trim();
    }
  };
  let at = 0;
  for (const statement of commands) {
    // A comment at the end of a command's line is not a title.
    if (statement.pos > at) readComments(script.slice(at, statement.pos).replace(at === 0 ? /^/ : /^.*/, ''));
    steps
      .at(-1)
      ?.commands.push({ node: statement.command, script, isBackground: !!statement.background, patterns: [] });
    at = Math.max(at, endOf(statement));
  }

  readComments(script.slice(at).replace(/^.*/, ''));
  return steps.filter((step) => step.commands.length > 0);
}
