// Runs kubeadm commands as a sequence of phases, which the user can run individually or skip.
import { CobraError } from '#clients/cobra/index.ts';
import type { ShellProgram } from '#linux/shell/index.ts';

export interface KubeadmPhase<Data> {
  /** Includes the parent phase: `certs/ca`. */
  name: string;
  run(data: Data): ShellProgram<void> | void;
}

const isInPhaseGroup = (name: string, group: string): boolean => name === group || name.startsWith(`${group}/`);

/**
 * Returns the phase that a command path selects: `init phase certs ca` selects `certs/ca`, and `all` selects the whole
 * group.
 */
function parseSelectedPhase(path: string): string | undefined {
  const [, words] = / phase (.+)$/.exec(path) ?? [];
  return words?.replace(/ all$/, '').replaceAll(' ', '/');
}

/** Returns the subcommand for each phase, plus `all` for phases that have subphases. */
export const listPhaseCommands = (phases: readonly { name: string }[]): string[] =>
  phases
    .flatMap(({ name }) => (name.includes('/') ? [name, name.replace(/\/.*$/, '/all')] : [name]))
    .filter((name) => !phases.some((each) => each.name.startsWith(`${name}/`)))
    .map((name) => name.replace('/', ' '));

/** Runs all phases, or only the selected one, except those in `skip`. */
export function* runPhases<Data>(
  phases: readonly KubeadmPhase<Data>[],
  data: Data,
  { skip = [], path }: { skip?: readonly string[]; path: string },
): ShellProgram<void> {
  const unknown = skip.find((name) => !phases.some((phase) => isInPhaseGroup(phase.name, name)));
  if (unknown !== undefined) throw new CobraError(`invalid phase name: ${unknown}`);
  const only = parseSelectedPhase(path);
  for (const { name, run } of phases) {
    if ((only !== undefined && !isInPhaseGroup(name, only)) || skip.some((each) => isInPhaseGroup(name, each)))
      continue;
    try {
      const program = run(data);
      if (program) yield* program;
    } catch (error) {
      throw error instanceof CobraError ? new CobraError(`error execution phase ${name}: ${error.message}`) : error;
    }
  }
}
