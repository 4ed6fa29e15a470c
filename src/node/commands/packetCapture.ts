// Captures packets on a host's network interfaces.
import { drainCapture, endCapture, startCapture, traceExchangesOnHost } from '#linux/host/index.ts';
import type { CaptureHandle } from '#linux/shell/index.ts';
import type { HostMachine } from './commandEnvironment.ts';

/** The interval between polls for new packets, in milliseconds. */
const pollIntervalMs = 500;

export function startPacketCapture(machine: HostMachine): CaptureHandle {
  // Flush pending traffic first, so that the capture excludes packets sent before it started.
  machine.environment.catchUp();
  const id = startCapture(machine.host, machine.now());
  let seen = machine.now();
  return {
    take() {
      const { host, environment } = machine;
      environment.catchUp();
      const from = seen;
      const now = environment.now();
      seen = now;
      const { exchanges, missed } = drainCapture(host, id, now);
      return {
        exchanges: [
          ...exchanges,
          ...traceExchangesOnHost(environment.hosts(), host, environment.probes(host.name, from, now)),
        ],
        missed,
      };
    },
    wait: (next) => ({
      for: 'change',
      until: Math.max(machine.now() + 1, Math.min(machine.now() + pollIntervalMs, next)),
    }),
    end: () => endCapture(machine.host, id),
  };
}
