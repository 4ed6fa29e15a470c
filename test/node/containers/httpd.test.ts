// Tests that Apache httpd listens and serves according to its configuration file.
import { expect, test } from 'vitest';
import { type ContainerProgram, isStartFailure, startProgram } from '#node/containers/index.ts';

const at = Date.parse('2026-11-21T01:00:00Z');
function run(argv: string[]): ContainerProgram {
  const program = startProgram({
    image: 'httpd:2.4',
    argv,
    env: {},
    at,
    hostname: 'p',
    ip: '10.244.1.2',
    file: () => undefined,
    key: ['k'],
  });
  if (isStartFailure(program)) throw new Error(program.startError);
  return program;
}
const conf = '/usr/local/apache2/conf/httpd.conf';
const startWithEditedConfig = (sed: string): ContainerProgram =>
  run(['sh', '-c', `sed -i '${sed}' ${conf} && exec httpd-foreground`]);
const sendRequest = (program: ContainerProgram, port: number, path: string) =>
  program.respond?.(port, path, at + 5000, {
    method: 'GET',
    path,
    headers: { Host: 'web' },
    tls: false,
    client: '10.244.1.9',
  });

test('listens on the configured port and logs requests', () => {
  const program = startWithEditedConfig('s/^Listen 80$/Listen 8080/');
  expect(program.ports.map(({ port }) => port)).toEqual([8080]);
  expect(sendRequest(program, 8080, '/')).toMatchObject({
    status: 200,
    body: '<html><body><h1>It works!</h1></body></html>\n',
    logs: [{ text: '10.244.1.9 - - [21/Nov/2026:01:00:05 +0000] "GET / HTTP/1.1" 200 45', stream: 'stdout' }],
  });
  expect(sendRequest(program, 8080, '/nope')?.status).toBe(404);
});

test('exits on an unknown directive', () => {
  const program = startWithEditedConfig('s/^Listen 80$/listn 80/');
  expect([program.ending?.code, ...program.logs(at + 1000).map((line) => line.text)]).toEqual([
    1,
    `AH00526: Syntax error on line 3 of ${conf}:`,
    "Invalid command 'listn', perhaps misspelled or defined by a module not included in the server configuration",
  ]);
});
