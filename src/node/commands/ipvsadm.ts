// ipvsadm: the kernel's own tables of virtual servers. They list the Services when kube-proxy runs in ipvs mode.
import { loadModule } from '#linux/host/index.ts';
import { defineSyncTool, printToolError } from '#linux/shell/index.ts';
import type { HostMachine } from './commandEnvironment.ts';
import { kernelOf } from './kernel.ts';
import { proxyModeOn } from './network/proxyMode.ts';

const headers = {
  plain:
    'Prot LocalAddress:Port Scheduler Flags\n  -> RemoteAddress:Port           Forward Weight ActiveConn InActConn\n',
  stats: 'Prot LocalAddress:Port               Conns   InPkts  OutPkts  InBytes OutBytes\n  -> RemoteAddress:Port\n',
  rate: 'Prot LocalAddress:Port                 CPS    InPPS   OutPPS    InBPS   OutBPS\n  -> RemoteAddress:Port\n',
  connections: 'IPVS connection entries\npro expire state       source             virtual            destination\n',
};

function virtualServers(machine: HostMachine): string {
  const { host, environment } = machine;
  const portals = proxyModeOn(machine) === 'ipvs' ? environment.network().serviceRules(host.name, machine.now()) : [];
  const rows = portals.flatMap(({ protocol, clusterIP, port, nodePort, endpoints }) => {
    const servers = endpoints
      .map(({ ip, port: target }) => `  -> ${`${ip}:${target}`.padEnd(28)} Masq    1      0          0         \n`)
      .join('');
    const addresses = [
      `${clusterIP}:${port}`,
      ...(nodePort === undefined ? [] : [`${host.facts.address}:${nodePort}`]),
    ];
    return addresses.map((address) => `${protocol.toUpperCase().padEnd(4)} ${address} rr\n${servers}`);
  });
  return rows.sort().join('');
}

export const ipvsadm = defineSyncTool(
  ['L|l|list', 'n|numeric', 'c|connection', 'stats', 'rate', 'C|clear', 'S|save'],
  (call, options) => {
    const { machine, kernel } = kernelOf(call);
    if (machine.user !== 'root')
      return printToolError(call, "Can't initialize ipvs: Permission denied (you must be root)");

    // ipvsadm loads the kernel module on demand.
    loadModule(kernel, 'ip_vs');
    if (options.has('C') || options.has('S')) return 0;

    const counters = (['stats', 'rate'] as const).find((name) => options.has(name));
    const which = options.has('c') ? 'connections' : (counters ?? 'plain');
    call.out.push(
      `${which === 'connections' ? '' : 'IP Virtual Server version 1.2.1 (size=4096)\n'}${headers[which]}${which === 'plain' ? virtualServers(machine) : ''}`,
    );

    return 0;
  },
);
