// A script or program while it runs unattended. Repeated work costs simulated time, so that a time limit also stops a
// loop that never waits, and the clock advances for a loop that polls without sleeping.
import type { Cluster } from '#cluster/index.ts';
import type { Instant, Wait } from '#lib/sim/index.ts';
import type { DriverProgram, DriverWait, ShellPosition } from '#linux/shell/index.ts';
import { answerUnattended, type WaitAnswers } from './unattended.ts';

/** The clock that advances while a program waits: that of a simulated or a real cluster. */
export type ProgramClock = Pick<Cluster, 'now' | 'advance' | 'step'>;

/** What a command that has run before costs, in milliseconds. API clients are by far the slowest to simulate. */
const costOf = (program: string | undefined): number => (/(?:^|\/)(?:kubectl|helm)$/.test(program ?? '') ? 500 : 5);
/** The shortest wait in a loop, in milliseconds. */
const shortestRepeatedWait = 250;
/**
 * Loops and long computations yield regularly. After the first few, each yield costs time, and more within one command,
 * which does more work between two yields.
 */
const yieldCosts = { free: 20, inLoopMs: 1000, inCommandMs: 8000, limit: 1200 };

/** With eval, a loop can run new text forever. Beyond this many texts, every command counts as repeated. */
const maxSources = 500;

export class ScriptProcess<Result = unknown> {
  /** Set once the program has returned. */
  outcome: { value: Result } | undefined;
  /** When the script continues. If `wakesOnChange` is set, it also continues after any event in the cluster. */
  wakesAt: Instant;
  wakesOnChange = false;
  /** When the script last started a command for the first time, or when the first `sleep` at some place ends. */
  progressedAt: Instant;
  private readonly seen = new Map<string, Set<number>>();
  private isFirstSleep = false;
  private debt = 0;
  private yields = 0;
  /** Whether a command has started since the last yield. */
  private hasStartedCommand = false;

  constructor(
    private readonly clock: ProgramClock,
    private readonly program: DriverProgram<Result>,
    private readonly answers: WaitAnswers = {},
  ) {
    this.wakesAt = clock.now;
    this.progressedAt = clock.now;
  }

  /**
   * Call before each command to charge for repeated commands and waits. Without these calls, only yields cost time, and
   * every wait takes exactly as long as it asks for.
   */
  chargeCommand(shell: ShellPosition, name: string | undefined): Wait | undefined {
    const { now } = this.clock;
    this.hasStartedCommand = true;

    const places = this.seen.get(shell.source) ?? new Set();
    const isNew = !places.has(shell.place) && this.seen.size < maxSources;
    this.isFirstSleep = isNew && name === 'sleep';
    if (isNew) {
      this.seen.set(shell.source, places.add(shell.place));
      this.progressedAt = Math.max(this.progressedAt, now);
      return undefined;
    }

    this.debt += costOf(name);
    if (this.debt < 1000) return undefined;

    const at = now + this.debt;
    this.debt = 0;
    return { for: 'instant', at };
  }

  /** Runs the script until it has to wait for the clock or the cluster. `limit` is when it will be stopped. */
  resume(limit: Instant): void {
    let step = this.program.next();
    while (!step.done && !this.block(step.value, limit))
      step = this.program.next(answerUnattended(step.value, this.answers));
    if (step.done) this.outcome = { value: step.value };
  }

  /** Returns false if the wait needs no time. */
  private block(wait: DriverWait, limit: Instant): boolean {
    if (wait.for !== 'instant' && wait.for !== 'change') return false;
    const { now } = this.clock;
    const until = wait.for === 'instant' ? wait.at : (wait.until ?? Number.POSITIVE_INFINITY);
    const chargesCommands = this.seen.size > 0;
    this.wakesOnChange = wait.for === 'change' && until > now;
    if (until <= now) {
      this.yields += 1;
      const cost = chargesCommands && !this.hasStartedCommand ? yieldCosts.inCommandMs : yieldCosts.inLoopMs;
      this.hasStartedCommand = false;
      if (this.yields <= yieldCosts.free) {
        // The cluster handles what is due now, as it does during any other wait.
        this.clock.advance(now);
        return false;
      }
      this.wakesAt = this.yields > yieldCosts.limit ? Number.POSITIVE_INFINITY : now + cost;
    } else if (!chargesCommands || this.isFirstSleep || this.wakesOnChange) this.wakesAt = until;
    else this.wakesAt = Math.max(until, now + shortestRepeatedWait);

    if (this.isFirstSleep && this.wakesAt <= limit) this.progressedAt = Math.max(this.progressedAt, this.wakesAt);
    this.isFirstSleep = false;
    return true;
  }
}
