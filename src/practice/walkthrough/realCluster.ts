// Directs the commands of a solution to the lab's real cluster, so that a pasted line cannot reach another one.
import { parse } from 'unbash';
import { quoteWord } from '#lib/formats/stringFormat.ts';
import type { Lab } from '../labs/index.ts';
import { listCommands } from './syntax.ts';

export function withClusterFlags(lab: Lab, { kubeconfig, context }: { kubeconfig: string; context: string }): Lab {
  const { solution } = lab;
  // kubectl can also be the argument of a program such as timeout or xargs.
  const ends = listCommands(parse(solution))
    .flatMap(({ name, args }) => [name, ...args].find((word) => word?.text === 'kubectl')?.end ?? [])
    .sort((a, b) => a - b);

  const parts = [0, ...ends].map((start, i) => solution.slice(start, ends[i]));
  return { ...lab, solution: parts.join(` --kubeconfig ${quoteWord(kubeconfig)} --context ${quoteWord(context)}`) };
}
