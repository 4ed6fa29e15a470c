// A simulated exam candidate that opens tasks and types in their terminals, in simulated time.

import { isIncompleteCommand } from '#linux/shell/index.ts';
import type { ExamPlan, IncidentCatalog, Lab } from '#practice/labs/index.ts';
import { Session } from '#practice/session/index.ts';
import { createMemorySessionStore, type MemorySessionStore } from '#practice/session/memoryStore.ts';
import { runLineForOutput } from '../../../terminalScreen.ts';
import { TerminalDriver } from '../../../terminalUser.ts';
import { initialClusterState } from '../../labs/learner.ts';

/** Splits a script into commands, keeping multiline quotes and here-documents together. */
function commandsIn(script: string): string[] {
  const commands: string[] = [];
  let pendingLines: string[] = [];
  for (const line of script.trimEnd().split('\n')) {
    pendingLines.push(line);
    if (isIncompleteCommand(pendingLines.join('\n'))) continue;
    commands.push(pendingLines.join('\n'));
    pendingLines = [];
  }
  return commands;
}

export class Candidate {
  readonly store: MemorySessionStore;
  readonly session: Session;
  private driver: TerminalDriver | undefined;
  now = Date.parse('2026-03-02T18:00:00Z');

  /** A string is the ID of an exam that is drawn. */
  constructor(
    labs: readonly Lab[],
    plan: ExamPlan | string,
    { incidents, ...options }: { seed?: number; practice?: boolean; incidents?: IncidentCatalog } = {},
  ) {
    this.store = createMemorySessionStore(labs, initialClusterState, () => this.now, {
      exams: typeof plan === 'string' ? [] : [plan],
      ...(incidents && { incidents }),
    });
    this.session = new Session(this.store);
    this.session.exam.start(typeof plan === 'string' ? plan : plan.id, { seed: 1, ...options });
  }

  /** Logs out to the base host, opens task `n` and returns its host. */
  open(n: number): string {
    const { exam } = this.session;
    while (exam.terminal.isShared && this.driver && this.driver.terminal.depth > 1)
      this.driver.terminal.endOfInput(() => {});
    this.leave();
    const [host = 'base'] = exam.open(n).hosts;
    const readCluster = () => this.store.withCluster((cluster) => cluster);
    this.driver = new TerminalDriver(readCluster(), this.session.terminal(), undefined, (destination) => {
      const task = exam.terminal.findTaskOf([destination]);
      if (task !== undefined) exam.logIn(task);
      this.terminal.cluster = readCluster();
      return undefined;
    });
    return host;
  }

  leave(): void {
    if (this.driver) this.session.saveTerminal(JSON.parse(JSON.stringify(this.driver.terminal.state)));
    this.driver = undefined;
  }

  get terminal(): TerminalDriver {
    return this.driver as TerminalDriver;
  }

  /** Connects to the task's host, types a solution there, and returns the output. */
  async solve(host: string, solution: string): Promise<string> {
    const { cluster, terminal } = this.terminal;
    let screen = '';
    for (const command of [`ssh ${host}`, ...commandsIn(solution)]) {
      screen += `${terminal.prompt}${command}\n`;
      screen += await runLineForOutput(command, terminal, cluster);
    }
    return screen;
  }

  /** Types lines and returns the output. As in the app, connecting to another task's host opens that task. */
  type(...lines: string[]): Promise<string> {
    return this.terminal.session(lines);
  }
}
