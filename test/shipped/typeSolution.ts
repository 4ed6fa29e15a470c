// Solves a lab in one of the two shells by typing what `cka-lab solution` shows there, including the Verify step.
import { readdirSync } from 'node:fs';
import { readWalkthrough } from '#app/proofs/walkthrough/readBack.ts';
import { applyEditStrictly } from '#practice/walkthrough/editDiff.ts';
import { formatCopiedValue } from '#practice/walkthrough/types.ts';
import { lastLineOf } from '#practice/walkthrough/typing.ts';
import type { ShellUser } from './shellUser.ts';

export const shellCommands = { simulated: ['shell'], own: ['shell', '--native'] } as const;

/** A line for the base host that prints one of these was typed in the wrong place, unless the solution shows the message too. */
const misplacedLine =
  /command not found|No such file or directory|Could not resolve host|the path \S+ does not exist|cka-lab: .*/;

/** In the user's own shell, such a line would change a file outside the temporary directory. */
const writesOutside = (line: string): boolean =>
  !/^(?:ssh|cka-lab) /.test(line) &&
  /(?:>|^(?:vim|tee|mkdir|cp|mv|rm|touch|sed -i|scp)\b.*\s)\s*\/(?!dev\/)/.test(line.replace(/'[^']*'|\n.*/gs, ''));

const listHome = ({ home }: ShellUser): string[] => readdirSync(home).filter((name) => !name.startsWith('.'));

/** The lab is the second one in its shell. Returns the last line of `cka-lab check`, and what went wrong on the way. */
export async function typeSolution(
  user: ShellUser,
  shell: readonly string[],
  id: string,
): Promise<{ score: string; problems: string[] }> {
  user.run(['start', id === 'wl-daemonset-everywhere' ? 'ca-rbac-sa-deployer' : 'wl-daemonset-everywhere']);
  await user.open(shell);
  await user.type(`cka-lab start ${id}`);
  const solution = await user.type('cka-lab solution');
  const actions = readWalkthrough(solution.split('\n'));
  const problems = actions.length > 0 ? [] : [`no solution: ${solution}`];
  const copies = new Map<string, string>();
  for (const action of actions) {
    if (action.kind === 'wait') {
      user.run(['clock', 'advance', `${action.seconds}s`]);
      continue;
    }
    const { command, edit, copied } = action;
    const line = [...copies].reduce(
      (text, [name, value]) => text.replaceAll(formatCopiedValue(name), () => value),
      command,
    );
    if (user.prompt.endsWith('own$') && writesOutside(line)) return { score: '', problems: [`refused: ${line}`] };
    const output = await user.type(line, edit && ((text) => applyEditStrictly(text, edit)));
    const [message] = misplacedLine.exec(output) ?? [];
    if (message && action.prompt === 'base$' && !solution.includes(message)) problems.push(`${line}: ${output.trim()}`);
    if (copied) copies.set(copied, lastLineOf(output));
  }
  problems.push(...listHome(user).map((name) => `~/${name} was created outside the lab's directory`));
  const score = /^\d+ of 100 points/m.exec(await user.type('cka-lab check'))?.[0] ?? 'no score';
  return { score, problems };
}
