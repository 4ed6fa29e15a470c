// Manages the real ports used by terminal programs such as kubectl port-forward and kubectl proxy. Ports are opened on
// request, served concurrently with other commands, and closed when the program exits.

import type { LocalPortService } from '#kubernetes/client/localPortServices.ts';
import { isLoopbackAddress } from '#lib/formats/ip.ts';
import type { ListenResult, ListenWait, ServeWait } from '#lib/sim/index.ts';
import { listenInSimulation } from '#practice/terminal/scripts/unattended.ts';
import type { SharedLease } from '../cluster/sharedLease.ts';

type Ports = import('../serve/ports.ts').Ports;

interface Served {
  ports: Ports;
  control: AbortController;
}

/**
 * An address such as 0.0.0.0 refers to the simulated host's interfaces. It must not expose a port on the user's
 * network.
 */
function toLoopback({ network, address }: ListenWait): string {
  if (network === 'tcp6') return '::1';
  return isLoopbackAddress(address) ? address : '127.0.0.1';
}

export class TerminalPorts {
  /** Ports that a program has opened but is not serving yet. */
  private opened: Ports | undefined;
  private readonly served = new Map<ServeWait, Served>();

  constructor(private readonly lease: SharedLease) {}

  async open(wait: ListenWait): Promise<ListenResult> {
    // A scenario can replace any command with its own, so none of them may open a real port.
    if (this.lease.cluster.state.isUntrusted) return listenInSimulation(wait);
    const { Ports } = await import('../serve/ports.ts');
    this.opened ??= new Ports();
    // The socket's path is on the simulated host, so it must not be created on the real disk.
    if (wait.network === 'unix') return { port: 0 };
    return this.opened.open({ ...wait, address: toLoopback(wait) });
  }

  /** Reconciles with the current waits: starts serving new ones and closes the ports of programs that have exited. */
  reconcile(waits: readonly ServeWait[]): void {
    for (const [wait, served] of this.served) if (!waits.includes(wait)) this.end(wait, served);
    for (const wait of waits) if (!this.served.has(wait) && !wait.isOver) this.startServing(wait);
  }

  private startServing(wait: ServeWait): void {
    const ports = this.opened;
    this.opened = undefined;
    if (!ports) return;
    const control = new AbortController();
    this.served.set(wait, { ports, control });
    void ports.serve(wait.service as LocalPortService, this.lease, control.signal).then(() => {
      wait.isOver = true;
      ports.close();
    });
  }

  private end(wait: ServeWait, { ports, control }: Served): void {
    this.served.delete(wait);
    control.abort();
    ports.close();
  }

  close(): void {
    this.reconcile([]);
    this.opened?.close();
  }
}
