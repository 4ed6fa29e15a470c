// Sends HTTP GET requests to servers that the user runs on the loopback interface. No other host is ever contacted.

import { spawnSync } from 'node:child_process';
import { fromBytes } from '#lib/formats/bytes.ts';
import { isLoopbackAddress } from '#lib/formats/ip.ts';

const isLoopback = (host: string): boolean => host === 'localhost' || isLoopbackAddress(host);

/**
 * Callers are synchronous but Node's HTTP client is not, so a child process sends the request and prints the status
 * code followed by the body.
 */
const script = `
const [address, host] = process.argv.slice(1);
require('node:http').get(address, { host, timeout: 3000 }, (answer) => {
  process.stdout.write(answer.statusCode + '\\n');
  answer.pipe(process.stdout);
}).on('timeout', () => process.exit(1)).on('error', () => process.exit(1));`;

/** Returns the response, or undefined if the request fails or the address is not an HTTP loopback URL. */
export function fetchFromLoopback(address: string): { code: number; text: string } | undefined {
  const { protocol, hostname } = new URL(address);
  if (protocol !== 'http:' || !isLoopback(hostname)) return undefined;
  const host = hostname === 'localhost' ? '127.0.0.1' : hostname.replace(/[[\]]/g, '');
  const { status, stdout } = spawnSync(process.execPath, ['-e', script, address, host], {
    env: {},
    timeout: 5000,
    maxBuffer: 1 << 28,
    windowsHide: true,
  });
  if (status !== 0) return undefined;
  const end = stdout.indexOf('\n');
  return { code: Number(stdout.subarray(0, end)), text: fromBytes(stdout.subarray(end + 1)) };
}
