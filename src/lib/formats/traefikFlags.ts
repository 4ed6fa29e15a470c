// Parses Traefik's static configuration from its command line, where names are dotted and case-insensitive.

interface TraefikEntryPoint {
  name: string;
  port: number;
  tls: boolean;
}

export interface TraefikFlags {
  entryPoints: readonly TraefikEntryPoint[];
  /** `name` is in lowercase. A flag without a value is `true`. */
  get(name: string): string | undefined;
  /** Whether a section such as `providers.kubernetesingress` is enabled, by its own flag or by one below it. */
  isEnabled(section: string): boolean;
}

export function parseTraefikFlags(argv: readonly string[]): TraefikFlags {
  const flags = new Map<string, string>();
  for (const word of argv) {
    const [, name, value = 'true'] = /^--([^=]+)(?:=(.*))?$/s.exec(word) ?? [];
    if (name) flags.set(name.toLowerCase(), value);
  }
  const entryPoints = [...flags].flatMap(([flag, address]): TraefikEntryPoint[] => {
    const name = /^entrypoints\.([^.]+)\.address$/.exec(flag)?.[1];
    const port = /:(\d+)(\/tcp)?$/.exec(address)?.[1];
    return name && port
      ? [{ name, port: Number(port), tls: flags.get(`entrypoints.${name}.http.tls`) === 'true' }]
      : [];
  });
  return {
    entryPoints: entryPoints.length > 0 ? entryPoints : [{ name: 'http', port: 80, tls: false }],
    get: (name) => flags.get(name),
    isEnabled: (section) =>
      flags.get(section) !== 'false' && [...flags.keys()].some((name) => `${name}.`.startsWith(`${section}.`)),
  };
}
