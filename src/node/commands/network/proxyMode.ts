// The mode of a host's kube-proxy, which determines the kernel tables that hold the Service rules.
import type { HostMachine } from '../commandEnvironment.ts';

/** The mode in the configuration that kube-proxy read when it started. */
export function proxyModeOn({ host, environment }: HostMachine): string {
  environment.gather();
  const files = Object.values(host.pods).flatMap(({ containers }) =>
    Object.values(containers['kube-proxy']?.run?.past?.read ?? {}),
  );
  return /^mode: *["']?(ipvs|nftables)\b/m.exec(files.join('\n'))?.[1] ?? 'iptables';
}
