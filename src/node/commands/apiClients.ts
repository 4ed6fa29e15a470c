// Runs kubectl and helm on a simulated host, with that host's files and the server named in its kubeconfig.

import { run as runHelm } from '#clients/helm/index.ts';
import { type KubectlEnvironment, run as runKubectl } from '#clients/kubectl/index.ts';
import type { EditorResult, Program } from '#lib/sim/index.ts';
import { kubectlVersionOf } from '#linux/host/index.ts';
import { type CommandCall, readAll, readLine, type ShellCommand, type ShellProgram } from '#linux/shell/index.ts';
import { createKubectlEnvironment } from '../containers/index.ts';
import { machineOf } from './commandEnvironment.ts';
import { editOnHost } from './editors.ts';
import { runSubprocessOnHost } from './subprocess.ts';

type Run = (argv: readonly string[], environment: KubectlEnvironment) => Program<number>;

export const kubectl: ShellCommand = (call) => runApiClient(call, runKubectl, '/usr/bin/kubectl');
export const helm: ShellCommand = (call) => runApiClient(call, runHelm, '/usr/bin/helm');

function* runApiClient(call: CommandCall, run: Run, path: string): ShellProgram<number> {
  const { shell, out } = call;
  const machine = machineOf({ shell });
  const own = createKubectlEnvironment(call);
  const environment: KubectlEnvironment = {
    ...own,
    user: machine.user,
    program: path,
    version: kubectlVersionOf(machine.host),
    width: machine.columns,
    connect: (server) => machine.connect(server),
    fetch: (address) => machine.environment.download(address) ?? own.fetch?.(address),
    now: () => machine.now(),
    keepsDiscovery: 'list',
    isSandbox: machine.environment.isSandbox?.(),
    effects: machine.effects,
    notePatch: (attempt) => machine.effects?.notePatch(attempt),
  };
  const program = run(call.args, environment);
  let edited: string | undefined;
  for (let step = program.next(); ;) {
    yield* out.drain();
    if (step.done) {
      if (step.value === 0 && edited !== undefined) machine.files.remove(edited);
      return step.value;
    }
    const wait = step.value;
    // Standard input may be a pipe or a file, so the shell has to read it.
    if (wait.for === 'input') step = program.next(yield* readAll(call.input));
    else if (wait.for === 'line' && !call.input.terminal) step = program.next((yield* readLine(call.input))?.line);
    else if (wait.for === 'editor') {
      const answer = saveEditedFile(call, yield* editOnHost(call, wait), edited);
      edited = answer.path;
      step = program.next(answer);
    } else if (wait.for === 'program') step = program.next(yield* runSubprocessOnHost(call, wait));
    else step = program.next(yield wait.for === 'serve' ? { ...wait, host: machine.hostname } : wait);
  }
}

/**
 * Saves the edited file in this host's /tmp, where kubectl reports it to be, and deletes the copy from the previous
 * edit.
 */
function saveEditedFile({ shell }: CommandCall, edited: EditorResult, before: string | undefined): EditorResult {
  const { files } = shell.machine;
  const path = `/tmp/${edited.path.slice(edited.path.lastIndexOf('/') + 1)}`;
  if (before !== undefined && before !== path) files.remove(before);
  files.write(path, edited.text);
  return { ...edited, path };
}
