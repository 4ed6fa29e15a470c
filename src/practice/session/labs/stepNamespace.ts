// Finds that the command of a tutorial step has succeeded in another namespace than the one that the step is about.
import type { ClusterState } from '#cluster/index.ts';
import { parseRequestInfo } from '#kubernetes/apiserver/route.ts';
import { getUserAccount } from '#node/commands/index.ts';
import { commandInShell, copyCluster, traceCommand } from '../../diagnosis/why/context.ts';
import { commandsOf, type TutorialStep } from '../../labs/index.ts';
import { loginOf } from '../../terminal/login.ts';
import { commandNameOf } from '../hints/stepHint.ts';

export interface WrongNamespace {
  used: string;
  wanted: string;
}

/** The namespace that the solution passes to each of its commands of this name, if that is always the same. */
function findWantedNamespace({ solution }: TutorialStep, name: string): string | undefined {
  const commands = commandsOf(solution).filter((line) => commandNameOf(line) === name);
  const namespaces = new Set(commands.map((line) => /\s(?:-n|--namespace)[ =]([\w-]+)/.exec(line)?.[1]));
  return namespaces.size === 1 ? [...namespaces][0] : undefined;
}

/** Repeats the line on a copy, because only its requests show which namespace the flags and the kubeconfig have selected. */
export function findWrongNamespace(state: ClusterState, step: TutorialStep, line: string): WrongNamespace | undefined {
  const wanted = findWantedNamespace(step, commandNameOf(line));
  if (wanted === undefined) return undefined;

  const host = step.host === undefined || step.host === 'any' ? 'base' : step.host;
  const { user } = loginOf(state);
  const command = commandInShell({ host, user, cwd: getUserAccount(user).home }, line);
  const { requests } = traceCommand(copyCluster(state), command);
  const namespaces = requests
    .map(({ request }) => parseRequestInfo(request))
    .flatMap(({ resource, namespace }) => (resource !== 'namespaces' && namespace) || []);
  const [used] = namespaces;
  return used === undefined || namespaces.includes(wanted) ? undefined : { used, wanted };
}
