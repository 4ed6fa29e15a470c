// Settings that pass the kubelet's validation and are not simulated, but stop the real kubelet when it constructs its
// server and its managers.
import { parseQuantity } from '#kubernetes/apimachinery/quantity.ts';
import { parseWith, tryLoad } from '#kubernetes/componentconfig/errors.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import type { Json } from '#lib/json.ts';
import { parsePairs } from './settings.ts';

export function findConstructionError(flags: ReadonlyMap<string, string>, file: Json): string | undefined {
  const tlsVersion = flags.get('tls-min-version') ?? file.tlsMinVersion;
  if (tlsVersion && !/^VersionTLS1[0-3]$/.test(tlsVersion))
    return `failed to construct kubelet dependencies: unknown tls version ${goQuote(tlsVersion)}`;

  for (const [policy, choices] of [
    [flags.get('cpu-manager-policy') ?? file.cpuManagerPolicy, ['none', 'static']],
    [flags.get('memory-manager-policy') ?? file.memoryManagerPolicy, ['None', 'Static']],
  ])
    if (policy && !choices.includes(policy)) return `failed to run Kubelet: unknown policy: ${goQuote(policy)}`;

  const prefix = 'failed to run Kubelet: failed to create kubelet';
  const periods = parsePairs(flags.get('eviction-soft-grace-period') ?? file.evictionSoftGracePeriod, '=');
  const thresholds = parsePairs(flags.get('eviction-soft') ?? file.evictionSoft, '<') ?? {};

  // 0% and 100% disable a threshold.
  for (const [signal, value] of Object.entries(thresholds))
    if (!periods?.[signal] && value !== '0%' && value !== '100%')
      return `${prefix}: grace period must be specified for the soft eviction threshold ${signal}`;

  const size = flags.get('container-log-max-size') ?? file.containerLogMaxSize;
  const error = size ? tryLoad(() => parseWith(parseQuantity, size)).error : undefined;
  return (
    error &&
    `${prefix}: failed to initialize container log manager: failed to parse container log max size ${goQuote(size)}: ${error}`
  );
}
