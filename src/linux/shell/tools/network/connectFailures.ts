// Connection timeouts and error messages shared by the network commands.
import type { CommandCall, ShellCommand } from '../../machine.ts';
import { networkEnvironmentOf } from '../../networkEnvironment.ts';
import type { ConnectResult } from '../../networkTypes.ts';
import type { ShellProgram } from '../../tasks.ts';

export type ConnectFailureText = Exclude<ConnectResult['outcome'], 'open'>;

export const connectErrorMessages: Readonly<Record<ConnectFailureText, string>> = {
  refused: 'Connection refused',
  timeout: 'Connection timed out',
  unreachable: 'No route to host',
};

/** The kernel's TCP connect timeout, followed by the times of its SYN retransmissions, in milliseconds. */
const kernelConnectTimeoutMs = 130_000;
export const synRetransmitTimesMs = [1_000, 3_000, 7_000, 15_000, 31_000, 63_000];
/** Milliseconds until the kernel concludes that no host on the network has the address. */
export const noRouteDelayMs = 3_060;

/** Waits until a failed connection attempt would be detected. Returns whether the program's timeout ended the wait. */
export function* waitForConnectFailure(
  call: CommandCall,
  reached: ConnectResult,
  timeoutMs: number | undefined,
): ShellProgram<boolean> {
  if (reached.outcome === 'open' || reached.outcome === 'refused') return false;
  const longest = reached.outcome === 'timeout' ? kernelConnectTimeoutMs : noRouteDelayMs;
  const span = Math.min(longest, timeoutMs ?? longest);
  const network = networkEnvironmentOf(call);
  const began = call.shell.machine.now();
  let { flow } = reached;
  if (flow && network.recordRetransmission) {
    for (const retransmittedAfter of synRetransmitTimesMs.filter((each) => each < span)) {
      yield { for: 'instant', at: began + retransmittedAfter };
      flow = { ...flow, retransmittedAfter };
      network.recordRetransmission(flow);
    }
  } else if (flow) flow.tried = span;

  yield { for: 'instant', at: began + span };
  return span === timeoutMs;
}

/**
 * Selects a command's variant: the full version where network tools are installed, otherwise the host's default, which
 * may be BusyBox.
 */
export const selectNetworkToolVariant =
  (variants: { gnu: ShellCommand; busybox: ShellCommand }): ShellCommand =>
  (call) =>
    variants[networkEnvironmentOf(call).tools ?? call.shell.machine.tools ?? 'gnu'](call);

/** Alpine's C library, musl, has different error messages. */
export const isMusl = ({ shell }: CommandCall): boolean => shell.machine.tools === 'busybox';

/**
 * Returns the C library's error for an unresolvable name. A host's stub resolver does not forward names without a dot.
 */
export function unknownHostMessage(call: CommandCall, name: string, isTemporary = false): string {
  if (isMusl(call)) return isTemporary ? 'Try again' : 'Name does not resolve';

  const { files } = call.shell.machine;
  const isStub = !files.stat('/etc/resolv.conf') || files.read('/etc/resolv.conf').includes('127.0.0.53');
  return isTemporary || (isStub && !name.includes('.'))
    ? 'Temporary failure in name resolution'
    : 'Name or service not known';
}
