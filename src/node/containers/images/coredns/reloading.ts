// The runtime behavior of the reload plugin: detects and applies a changed Corefile.
import { errorMessage } from '#lib/errors.ts';
import { afterAwakeTime, awakeBetween, type Instant, seededInt } from '#lib/sim/index.ts';
import type { ContainerStartContext } from '../../program.ts';
import { type CoreDnsConfig, loadCoreDnsConfig } from './configuration.ts';
import { createCorefileEnvironment, findCorefileSyntaxError } from './corefile.ts';

export interface Corefile {
  /** `path` is the path as specified, and `place` is the absolute path. */
  path: string;
  place: string;
  text: string;
}

/** A detected Corefile change and the resulting log lines. */
export interface CorefileReload {
  at: Instant;
  logLines: readonly string[];
  /** Undefined if the reload fails and the old configuration stays in effect. */
  configuration?: CoreDnsConfig;
}

export const formatConfigHashLine = ({ digest }: CoreDnsConfig): string =>
  `[INFO] plugin/reload: Running configuration SHA512 = ${digest}`;

/** Returns undefined if the Corefile is unchanged or the reload plugin is not enabled. */
export function detectCorefileReload(
  start: ContainerStartContext,
  { path, place }: Corefile,
  running: CoreDnsConfig,
): CorefileReload | undefined {
  const { renewed, key } = start;
  if (!renewed || !running.reload) return undefined;

  const { interval, jitter } = running.reload;
  const every = interval - jitter / 2 + seededInt(Math.max(1, jitter), 'reload', ...key);
  const at = afterAwakeTime(
    start,
    start.at,
    (Math.floor(awakeBetween(start, start.at, renewed.at) / every) + 1) * every,
  );
  const text = renewed.file(place);
  if (text === undefined) return undefined;

  const environment = createCorefileEnvironment(start, renewed.file);
  const fault = findCorefileSyntaxError(text, path, environment);
  if (fault !== undefined) return { at, logLines: [`[WARNING] plugin/reload: Corefile parse failed: ${fault}`] };

  try {
    const configuration = loadCoreDnsConfig(text, path, environment);
    return configuration.digest === running.digest
      ? undefined
      : {
          at,
          configuration,
          logLines: [
            '[INFO] Reloading',
            ...configuration.warnings,
            ...(configuration.reload ? [formatConfigHashLine(configuration)] : []),
            '[INFO] Reloading complete',
          ],
        };
  } catch (error) {
    const reason = errorMessage(error);
    return {
      at,
      logLines: [
        '[INFO] Reloading',
        `[ERROR] Restart failed: ${reason}`,
        `[ERROR] plugin/reload: Corefile changed but reload failed: starting with listener file descriptors: ${reason}`,
      ],
    };
  }
}
