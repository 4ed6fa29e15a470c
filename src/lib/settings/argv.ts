// Splits the command line of a Go program into its flags.

/** The list and map flags of the Kubernetes components. A repetition adds to these, and replaces any other flag. */
const accumulatingFlags = new Set(
  `admission-control allow-metric-labels allowed-unsafe-sysctls api-audiences authorization-always-allow-paths
  authorization-mode cluster-dns controllers cors-allowed-origins cpu-manager-policy-options disable-admission-plugins
  disabled-metrics emulated-version enable-admission-plugins enforce-node-allocatable etcd-servers etcd-servers-overrides
  eviction-hard eviction-minimum-reclaim eviction-soft eviction-soft-grace-period feature-gates ipvs-exclude-cidrs
  kube-reserved kubelet-preferred-address-types manifest-url-header node-labels nodeport-addresses oidc-required-claim
  oidc-signing-algs qos-reserved requestheader-allowed-names requestheader-extra-headers-prefix
  requestheader-group-headers requestheader-uid-headers requestheader-username-headers runtime-config
  service-account-issuer service-account-key-file strict-transport-security-directives system-reserved tls-cipher-suites
  topology-manager-policy-options watch-cache-sizes`.split(/\s+/),
);

/** Accepts the forms `--a=b`, `--a b` and `--a`. For a program that declares its settings, use `parseProgramFlags`. */
export function parseArgvFlags(argv: readonly string[]): Map<string, string> {
  const flags = new Map<string, string>();
  argv.forEach((arg, i) => {
    const [, name, value] = /^--?([A-Za-z][\w.-]*)(?:=(.*))?$/s.exec(arg) ?? [];
    if (name === undefined) return;
    const next = argv[i + 1];
    const given = value ?? (next !== undefined && !next.startsWith('-') ? next : 'true');
    flags.set(name, accumulatingFlags.has(name) ? [flags.get(name), given].filter(Boolean).join(',') : given);
  });
  return flags;
}
