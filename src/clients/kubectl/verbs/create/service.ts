// kubectl create service clusterip, nodeport, loadbalancer, externalname.

import { isDNS1123Subdomain, isValidPortName, isValidPortNum } from '#kubernetes/apimachinery/names.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import type { Json } from '#lib/json.ts';
import { CommandError, type KubectlCall, type KubectlVerb } from '../../call.ts';
import { clientReleaseOf } from '../../environment.ts';
import { buildObjectMeta, defineCreateSubcommand } from './shared.ts';

function parsePort(text: string): number {
  if (!/^\d+$/.test(text)) throw new CommandError(`strconv.ParseUint: parsing ${goQuote(text)}: invalid syntax`);
  if (Number(text) > 65535) throw new CommandError(`strconv.ParseUint: parsing ${goQuote(text)}: value out of range`);
  return Number(text);
}

function parseTarget(text: string): number | string {
  const isNumber = /^[+-]?\d+$/.test(text);
  const wrong = isNumber ? isValidPortNum(Number(text)) : isValidPortName(text);
  if (wrong.length > 0) throw new CommandError(wrong.join(','));
  return isNumber ? Number(text) : text;
}

/** Parses a --tcp value such as `80:8080` or `80`. An earlier kubectl ignores anything after a second colon. */
function parseTcp(text: string, { environment }: KubectlCall): Json {
  const [port = '', target, extra] = text.split(':');
  if (extra !== undefined && clientReleaseOf(environment).features.createValidatesWholeValues)
    throw new CommandError(`invalid port mapping ${goQuote(text)}: expected port or port:targetPort`);

  const number = parsePort(port);
  // A port name cannot contain a colon.
  return {
    name: text.replaceAll(':', '-'),
    protocol: 'TCP',
    port: number,
    targetPort: target === undefined ? number : parseTarget(target),
  };
}

function service(type: string, command: string, spec: (call: KubectlCall) => Json): KubectlVerb {
  return defineCreateSubcommand({
    command,
    failure: `failed to create ${type} service: `,
    build(call, name) {
      const extra = spec(call);
      const ports = call.flags.list('tcp').map((text) => parseTcp(text, call));
      if (ports.length === 0 && type !== 'ExternalName' && extra.clusterIP !== 'None')
        throw new CommandError('at least one tcp port specifier must be provided');
      if (extra.nodePort) for (const port of ports) port.nodePort = extra.nodePort;
      const { nodePort: _, ...rest } = extra;
      const labels = { app: name };
      return {
        kind: 'Service',
        apiVersion: 'v1',
        metadata: buildObjectMeta(call, name, { labels }),
        spec: { ...(ports.length > 0 ? { ports } : {}), selector: labels, ...rest, type },
        status: { loadBalancer: {} },
      };
    },
  });
}

export const clusterIP = service('ClusterIP', 'create service clusterip', ({ flags }) => {
  const address = flags.string('clusterip');
  return address ? { clusterIP: address } : {};
});

export const nodePort = service('NodePort', 'create service nodeport', ({ flags }) => ({
  nodePort: flags.int('node-port'),
}));

export const loadBalancer = service('LoadBalancer', 'create service loadbalancer', () => ({}));

export const externalName = service('ExternalName', 'create service externalname', ({ flags }) => {
  const name = flags.string('external-name');
  if (isDNS1123Subdomain(name).length > 0) throw new CommandError(`invalid service external name ${name}`);
  return { externalName: name };
});
