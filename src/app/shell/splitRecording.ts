// Records a command line that switches clusters, such as ssh to the host of another exam task, as one step in each.
import type { DriverProgram } from '#linux/shell/index.ts';
import { recordLine } from './lineRecorder.ts';

export function* recordLineInEachCluster(
  ...[lease, terminal, recorded, begin]: Parameters<typeof recordLine>
): DriverProgram<number> {
  let show: (text: string) => void;
  const program = begin((text) => show(text));
  let resume = () => program.next();
  let status: number | undefined;
  function* runUntilSwitch(showInStep: typeof show): DriverProgram<number> {
    show = showInStep;
    const { clusterId } = lease;
    while (lease.clusterId === clusterId) {
      const step = resume();
      if (step.done) {
        status = step.value;
        return status;
      }
      try {
        const result = yield step.value;
        resume = () => program.next(result);
      } catch (error) {
        resume = () => program.throw(error);
      }
    }
    return 0;
  }
  try {
    while (status === undefined) yield* recordLine(lease, terminal, recorded, runUntilSwitch);
    return status;
  } finally {
    program.return(0);
  }
}
