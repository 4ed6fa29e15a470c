// The output of `kubectl describe ingress`: the rules and the endpoints of each backend.
import { ApiError } from '../../../apimachinery/status.ts';
import type { DescribeReader, Describer } from '../../describe/contract.ts';
import type { DescribeWriter } from '../../describe/describeWriter.ts';
import { writeAnnotations, writeLabels } from '../../describe/metadata.ts';
import { formatServiceEndpoints, listServiceEndpointSlices } from '../../describe/serviceEndpoints.ts';
import type {
  Ingress,
  IngressBackend,
  IngressRule,
  IngressServiceBackend,
  IngressTLS,
  Service,
  ServiceBackendPort,
} from '../../types.ts';

function portNameOf(service: Service, { number, name }: ServiceBackendPort): string {
  const matching = (service.spec.ports ?? []).filter((each) =>
    number ? each.port === number : Boolean(name) && each.name === name,
  );
  return matching.at(-1)?.name ?? '';
}

function formatServiceBackend(
  reader: DescribeReader,
  namespace: string,
  { name, port = {} }: IngressServiceBackend,
): string {
  const backend = `${name}:${port.number || port.name || ''}`;
  try {
    const slices = listServiceEndpointSlices(reader, namespace, name);
    const service = reader.get('services', name, namespace);
    return `${backend} (${formatServiceEndpoints(slices, portNameOf(service, port))})`;
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    return `${backend} (<error: ${error.message}>)`;
  }
}

function formatBackend(reader: DescribeReader, namespace: string, { service, resource }: IngressBackend): string {
  if (service) return formatServiceBackend(reader, namespace, service);
  return resource ? `APIGroup: ${resource.apiGroup ?? '<none>'}, Kind: ${resource.kind}, Name: ${resource.name}` : '';
}

function formatAddresses({ status }: Ingress): string {
  const addresses = (status?.loadBalancer?.ingress ?? []).map(({ ip, hostname }) => ip || hostname).filter(Boolean);
  return [...new Set(addresses)].sort().join(',');
}

function writeTls(out: DescribeWriter, tls: IngressTLS[] = []): void {
  if (tls.length > 0) out.heading('TLS');
  for (const { secretName, hosts = [] } of tls)
    out.row(1, secretName ? `${secretName} terminates ${hosts.join(',')}` : `SNI routes ${hosts.join(',')}`);
}

function writeRules(
  out: DescribeWriter,
  rules: IngressRule[] = [],
  defaultText: string,
  textOf: (backend: IngressBackend) => string,
): void {
  out.heading('Rules');
  out.titles(1, 'Host', 'Path', 'Backends');
  const withPaths = rules.filter(({ http }) => http);
  for (const { host, http } of withPaths) {
    out.row(1, host || '*', '');
    for (const { path = '', backend } of http!.paths) out.row(2, '', `${path} `, textOf(backend));
  }
  if (withPaths.length === 0) out.row(1, '*', '*', defaultText);
}

export const ingressDescriber: Describer<Ingress> = {
  resource: 'ingresses.networking.k8s.io',
  describe(ingress, out, { reader }) {
    const { metadata, spec } = ingress;
    const textOf = (backend: IngressBackend): string => formatBackend(reader, metadata.namespace ?? '', backend);
    const defaultText = spec.defaultBackend ? textOf(spec.defaultBackend) : '<default>';
    out.field('Name', metadata.name);
    writeLabels(out, metadata.labels);
    out.field('Namespace', metadata.namespace);
    out.field('Address', formatAddresses(ingress));
    out.field('Ingress Class', spec.ingressClassName ?? '<none>');
    out.field('Default backend', defaultText);
    writeTls(out, spec.tls);
    writeRules(out, spec.rules, defaultText, textOf);
    writeAnnotations(out, metadata.annotations);
  },
};
