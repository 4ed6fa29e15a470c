// The flags of metrics-server that decide where it listens and which kubelets it can scrape.
import type { Json } from '#lib/json.ts';
import { parseArgvFlags } from '#lib/settings/argv.ts';
import { CommandLine, type ProgramCommandLine } from './commandLine.ts';

interface MetricsServerFlags {
  port: number;
  skipsTlsVerification: boolean;
}

export function readMetricsServerFlags(argv: readonly string[]): MetricsServerFlags {
  const flags: ProgramCommandLine<'metrics-server'> = new CommandLine(parseArgvFlags(argv));
  return { port: flags.number('secure-port', 443), skipsTlsVerification: flags.isOn('kubelet-insecure-tls', false) };
}

/** Returns undefined if no container of the Pod runs metrics-server. */
export function findMetricsServerFlags({ containers }: Json): MetricsServerFlags | undefined {
  const container = containers.find(({ image = '' }: Json) => /(^|\/)metrics-server[:@]/.test(image));
  return container && readMetricsServerFlags([...(container.command ?? []), ...(container.args ?? [])]);
}
