// Records a command line as several steps: one in each cluster if it switches clusters, such as ssh to the host of
// another exam task, and one for each command of a script that is piped to it.
import type { DriverProgram } from '#linux/shell/index.ts';
import { recordLine } from './lineRecorder.ts';
import { findAnnouncedCommand, type PipedCommand } from './pipedInput.ts';

export function* recordLineAsSteps(
  ...[lease, terminal, recorded, begin]: Parameters<typeof recordLine>
): DriverProgram<number> {
  let show: (text: string) => void;
  const program = begin((text) => show(text));
  let resume = () => program.next();
  let status: number | undefined;
  let command: PipedCommand | undefined;
  function* runStep(showInStep: typeof show): DriverProgram<number> {
    show = showInStep;
    const { clusterId } = lease;
    const current = command;
    while (lease.clusterId === clusterId && command === current) {
      const step = resume();
      if (step.done) {
        status = step.value;
        return current?.status ?? status;
      }
      command = findAnnouncedCommand(step.value) ?? current;
      try {
        const result = command === current ? yield step.value : undefined;
        resume = () => program.next(result);
      } catch (error) {
        resume = () => program.throw(error);
      }
    }
    return current?.status ?? 0;
  }
  try {
    while (status === undefined) {
      // The work that a command has left for later must not count as the next one's change.
      if (command && lease.cluster.hasDeferredWork) lease.cluster.settle();
      yield* recordLine(lease, terminal, command ?? recorded, runStep);
    }
    return status;
  } finally {
    program.return(0);
  }
}
