// Drives a command that listens on local ports, from its first listen until it exits. This is asynchronous because Node
// accepts connections only while the event loop is free.
import type { LocalPortService } from '#kubernetes/client/localPortServices.ts';
import type { ListenWait, Program, ServeWait, Wait, WaitResult } from '#lib/sim/index.ts';
import type { LabLease } from '../cluster/index.ts';
import { performWait } from './drive.ts';
import { SignalCatcher } from './signals.ts';

/** Returns a signal that aborts on SIGINT, SIGTERM or SIGHUP. */
function createShutdownSignal(): AbortSignal {
  const control = new AbortController();
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.once(signal, () => control.abort());
  return control.signal;
}

/** The ports of one command. The server code is loaded on first use, since most commands open no port. */
class CommandPorts {
  private ports: import('../serve/ports.ts').Ports | undefined;

  constructor(
    private readonly lease: LabLease,
    private readonly signal: AbortSignal = createShutdownSignal(),
  ) {}

  /** The caller must not hold the lease. */
  async serve(wait: ListenWait | ServeWait): Promise<WaitResult> {
    if (!this.ports) {
      const { Ports } = await import('../serve/ports.ts');
      this.ports = new Ports();
    }
    if (wait.for === 'listen') return this.ports.open(wait);
    await this.ports.serve(wait.service as LocalPortService, this.lease, this.signal);
    return undefined;
  }

  close(): void {
    this.ports?.close();
  }
}

/** The lease is held on entry and on return. */
export async function driveListening<Result>(program: Program<Result>, first: Wait, lease: LabLease): Promise<Result> {
  let listening: CommandPorts | undefined;
  const signals = new SignalCatcher();
  const answer = (wait: Wait): WaitResult | Promise<WaitResult> => {
    if (wait.for === 'change' && wait.catches) return signals.waitBriefly(wait, lease);
    if (wait.for !== 'listen' && wait.for !== 'serve') return performWait(wait, lease);
    listening ??= new CommandPorts(lease);
    return withoutLease(lease, listening.serve.bind(listening, wait));
  };
  try {
    for (let wait = first; ;) {
      const step = program.next(await answer(wait));
      if (step.done) return step.value;
      wait = step.value;
    }
  } finally {
    listening?.close();
    signals.close();
  }
}

async function withoutLease<Result>(lease: LabLease, action: () => Promise<Result>): Promise<Result> {
  lease.suspend();
  try {
    return await action();
  } finally {
    lease.resume();
  }
}
