// Tests Python in containers: small programs, output buffering and web servers.
import { describe, expect, test } from 'vitest';
import { type ContainerProgram, isStartFailure, startProgram } from '#node/containers/index.ts';

const at = Date.parse('2026-11-21T01:00:00Z');
function run(argv: string[], env: Record<string, string> = {}): ContainerProgram {
  const program = startProgram({
    image: 'python:3.13',
    argv,
    env,
    at,
    hostname: 'oak',
    ip: '10.244.1.2',
    file: () => undefined,
    key: ['k'],
  });
  if (isStartFailure(program)) throw new Error(program.startError);
  return program;
}
const screen = (program: ContainerProgram): string[] => program.logs(at + 12_000).map((line) => line.text);

test.each([
  ['print("a", 1 + 2, 7 / 2, 7 // 2, -7 % 3, 2 ** 64)', ['a 3 3.5 3 2 18446744073709551616']],
  ['for i, c in enumerate("ab"):\n    print(f"{i}{c!r:>5}")', ["0  'a'", "1  'b'"]],
  [
    'd = {"b": [1, 2.0, None], "a": True}\nprint(d, sorted(d), [x * 2 for x in range(4) if x % 2])',
    ["{'b': [1, 2.0, None], 'a': True} ['a', 'b'] [2, 6]"],
  ],
  ['import os, socket\nprint(os.environ.get("KIND", "none"), socket.gethostname())', ['none oak']],
  ['n = 0\ndef count():\n    global n\n    n += 1\n    return n\ncount(); count()\nprint(n)', ['2']],
  [
    'try:\n    int("x")\nexcept ValueError as e:\n    print(e)\nfinally:\n    print("done")',
    ["invalid literal for int() with base 10: 'x'", 'done'],
  ],
  [
    'import flask',
    [
      'Traceback (most recent call last):',
      '  File "<string>", line 1, in <module>',
      "ModuleNotFoundError: No module named 'flask'",
    ],
  ],
  ['if True:\nprint(1)', ['  File "<string>", line 2', '    print(1)', 'IndentationError: expected an indented block']],
])('%s', (program, lines) => expect(screen(run(['python3', '-c', program]))).toEqual(lines));

test('buffers its output unless PYTHONUNBUFFERED is set', () => {
  const ticks = ['python3', '-c', 'import time\nwhile True:\n  print("tick")\n  time.sleep(5)'];
  expect(screen(run(ticks))).toEqual([]);
  expect(screen(run(ticks, { PYTHONUNBUFFERED: '1' }))).toEqual(['tick', 'tick', 'tick']);
});

describe('servers', () => {
  const get = (program: ContainerProgram, port: number, path: string): string => {
    const answer = program.respond?.(port, path, at + 5000, {
      method: 'GET',
      path,
      headers: {},
      tls: false,
      client: '10.244.1.9',
    });
    return `${answer?.status} ${answer?.body}`;
  };

  test('serve a directory', () => {
    const program = run([
      'sh',
      '-c',
      'mkdir /www; echo acorn > /www/index.html; cd /www && exec python3 -m http.server',
    ]);
    expect([get(program, 8000, '/'), get(program, 8000, '/nope').slice(0, 3)]).toEqual(['200 acorn\n', '404']);
  });

  test('serve a page from a handler class', () => {
    const program = run([
      'python3',
      '-c',
      'from http.server import *\nclass H(BaseHTTPRequestHandler):\n  def do_GET(self):\n    self.send_response(201)\n    self.end_headers()\n    self.wfile.write(f"you want {self.path}".encode())\nHTTPServer(("", 8080), H).serve_forever()',
    ]);
    expect(get(program, 8080, '/tea')).toBe('201 you want /tea');
  });

  test('run Flask once it is installed', () => {
    const app =
      "from flask import Flask\napp = Flask(__name__)\n@app.route('/greet/<name>')\ndef greet(name):\n    return 'hello ' + name\napp.run(host='0.0.0.0', port=5000)";
    const program = run(['sh', '-c', `pip install flask && python3 -c "${app}"`]);
    expect([get(program, 5000, '/greet/oak'), get(program, 5000, '/').slice(0, 3)]).toEqual(['200 hello oak', '404']);
  });
});
