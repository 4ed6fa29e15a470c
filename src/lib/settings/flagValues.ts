// The defaults of flags, and the errors of pflag for a value of the wrong type. flagDefaults.json has the defaults that
// `--help` prints, which omits zero values.
import { errorMessage } from '../errors.ts';
import { parseIpAddress } from '../formats/ip.ts';
import { parseGoDuration } from '../go/duration.ts';
import { goQuote } from '../go/goFormat.ts';
import { getOwn } from '../json.ts';
import flagDefaults from './flagDefaults.json' with { type: 'json' };
import type { ConfigurableProgram } from './index.ts';

export const flagDefaultsOf = (program: ConfigurableProgram): Readonly<Record<string, string>> =>
  getOwn<Record<string, string>>(flagDefaults, program) ?? {};

/** The Boolean flags whose default is false. */
const switches = new Set(
  `allocate-node-cidrs allow-privileged audit-log-batch-throttle-enable audit-log-compress audit-log-truncate-enabled
  audit-webhook-truncate-enabled authentication-skip-lookup authentication-tolerate-lookup-failure
  bind-address-hard-fail cleanup conntrack-tcp-be-liberal contention-profiling disable-attach-detach-reconcile-sync
  disable-force-detach-on-timeout disable-http2-serving emulation-forward-compatible enable-aggregator-routing
  enable-bootstrap-token-auth enable-hostpath-provisioner enable-leader-migration enable-logs-handler
  encryption-provider-config-automatic-reload ingress-class-by-name init-only ip-masq ipvs-strict-arp kube-subnet-mgr
  kubelet-insecure-tls kubelet-use-node-status-port log-json-split-stream log-text-split-stream masquerade-all
  permit-address-sharing permit-port-sharing runtime-config-emulation-forward-compatible shutdown-send-retry-after
  use-service-account-credentials watch-ingress-without-class`.split(/\s+/),
);

/** A Boolean flag takes a value only after `=`. */
export const isBooleanFlag = (program: ConfigurableProgram, name: string): boolean =>
  switches.has(name) || getOwn(flagDefaultsOf(program), name) === 'true';

export const isGoBoolean = (value: string): boolean => /^([01tTfF]|true|True|TRUE|false|False|FALSE)$/.test(value);

/** The type of a flag is inferred from its name or its default. */
function findParseError(name: string, value: string, defaultValue: string): string | undefined {
  const expect = (syntax: RegExp, parser: string): string | undefined =>
    syntax.test(value) ? undefined : `strconv.${parser}: parsing ${goQuote(value)}: invalid syntax`;
  if (defaultValue === 'true' || switches.has(name))
    return isGoBoolean(value) ? undefined : `strconv.ParseBool: parsing ${goQuote(value)}: invalid syntax`;
  if (name === 'advertise-address' || name === 'bind-address')
    return value === '' || parseIpAddress(value) ? undefined : `failed to parse IP: ${goQuote(value)}`;
  if (/^-?\d+(\.\d+)?$/.test(defaultValue))
    return defaultValue.includes('.') || name.endsWith('qps')
      ? expect(/^[-+]?(\d+\.?\d*|\.\d+)(e[-+]?\d+)?$/i, 'ParseFloat')
      : expect(/^[-+]?\d+$/, 'ParseInt');
  if (!/^(\d+(ms|[hms]))+$/.test(defaultValue)) return undefined;
  try {
    parseGoDuration(value);
    return undefined;
  } catch (error) {
    return errorMessage(error);
  }
}

export function findFlagValueError(program: ConfigurableProgram, name: string, value: string): string | undefined {
  const error = findParseError(name, value, getOwn(flagDefaultsOf(program), name) ?? '');
  return error && `invalid argument ${goQuote(value)} for "--${name}" flag: ${error}`;
}
