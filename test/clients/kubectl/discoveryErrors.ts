// Expected kubectl log output for an unreachable server: one line per failed discovery attempt.
import { logLine } from '#clients/kubectl/log.ts';

const text = (server: string): string => {
  const host = server.replace(/^https?:\/\//, '');
  return `"Unhandled Error" err="couldn't get current server API group list: Get \\"${server}/api?timeout=32s\\": dial tcp ${host}: connect: connection refused"`;
};

/** Returns the log lines for `times` failed discovery attempts, starting at time `at`. */
export const discoveryFailureLog = (server: string, at: number, times = 5): string =>
  Array.from({ length: times }, (_, i) => logLine('E', at + i, 'memcache.go:265', text(server))).join('');
