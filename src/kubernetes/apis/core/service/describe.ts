// The output of `kubectl describe service`.
import { tryOr } from '#lib/errors.ts';
import { formatLabels } from '../../../apimachinery/labels.ts';
import type { DescribeReader, Describer } from '../../describe/contract.ts';
import type { DescribeWriter } from '../../describe/describeWriter.ts';
import { orNone, writeLabelsAndAnnotations, writeName } from '../../describe/metadata.ts';
import { formatServiceEndpoints, listServiceEndpointSlices } from '../../describe/serviceEndpoints.ts';
import type { EndpointSlice, LoadBalancerIngress, Service, ServicePort, ServiceSpec } from '../../types.ts';

const ingressText = ({ ip, ipMode, hostname = '' }: LoadBalancerIngress): string =>
  ip ? `${ip}${ipMode === undefined ? '' : ` (${ipMode})`}` : hostname;

function writeAddresses(out: DescribeWriter, { spec, status }: Service): void {
  if (spec.ipFamilyPolicy !== undefined) out.field('IP Family Policy', spec.ipFamilyPolicy);
  out.field('IP Families', orNone((spec.ipFamilies ?? []).join(',')));
  out.field('IP', spec.clusterIP ?? '');
  out.field('IPs', orNone((spec.clusterIPs ?? []).join(',')));
  if (spec.externalIPs?.length) out.field('External IPs', spec.externalIPs.join(','));
  if (spec.loadBalancerIP) out.field('Desired LoadBalancer IP', spec.loadBalancerIP);
  if (spec.externalName) out.field('External Name', spec.externalName);

  const ingress = status?.loadBalancer?.ingress ?? [];
  if (ingress.length > 0) out.field('LoadBalancer Ingress', ingress.map(ingressText).join(', '));
}

function writePorts(out: DescribeWriter, ports: ServicePort[] = [], slices: readonly EndpointSlice[]): void {
  for (const { name = '', port, protocol, targetPort, appProtocol, nodePort } of ports) {
    const label = name || '<unset>';
    out.row(0, 'Port:', label, `${port}/${protocol}`);
    out.field('TargetPort', `${targetPort ?? 0}/${protocol}`);
    if (appProtocol !== undefined) out.field('AppProtocol', appProtocol);
    if (nodePort) out.row(0, 'NodePort:', label, `${nodePort}/${protocol}`);
    out.field('Endpoints', formatServiceEndpoints(slices, name));
  }
}

/** Returns the Service's EndpointSlices, or an empty list if they cannot be read. */
function slices(reader: DescribeReader, { metadata }: Service): EndpointSlice[] {
  return tryOr(() => listServiceEndpointSlices(reader, metadata.namespace, metadata.name), []);
}

function writeTraffic(out: DescribeWriter, spec: ServiceSpec): void {
  out.field('Session Affinity', spec.sessionAffinity ?? '');
  if (spec.externalTrafficPolicy) out.field('External Traffic Policy', spec.externalTrafficPolicy);
  if (spec.internalTrafficPolicy !== undefined) out.field('Internal Traffic Policy', spec.internalTrafficPolicy);
  if (spec.healthCheckNodePort) out.field('HealthCheck NodePort', spec.healthCheckNodePort);
  if (spec.loadBalancerSourceRanges?.length)
    out.field('LoadBalancer Source Ranges', spec.loadBalancerSourceRanges.join(','));
  if (spec.trafficDistribution !== undefined) out.field('Traffic Distribution', spec.trafficDistribution);
}

export const serviceDescriber: Describer<Service> = {
  resource: 'services',
  describe(service, out, { reader }) {
    writeName(out, service);
    writeLabelsAndAnnotations(out, service);
    out.field('Selector', formatLabels(service.spec.selector));
    out.field('Type', service.spec.type);
    writeAddresses(out, service);
    writePorts(out, service.spec.ports, slices(reader, service));
    writeTraffic(out, service.spec);
  },
};
