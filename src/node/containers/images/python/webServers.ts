// Web servers written in Python, using http.server or Flask (if pip has installed it).
import { textBefore } from '#lib/strings.ts';
import type { ShellProgram } from '#linux/shell/index.ts';
import { str } from '#linux/shell/python/format.ts';
import { formatJson, parseJson } from '#linux/shell/python/modules/json.ts';
import { findAttribute } from '#linux/shell/python/objects.ts';
import type { PythonProcess } from '#linux/shell/python/process.ts';
import {
  itemsOf,
  nativeFunction,
  PyBytes,
  PyClass,
  PyDict,
  PyException,
  PyFunction,
  PyInstance,
  PyModule,
  PyTuple,
  type PyValue,
} from '#linux/shell/python/values.ts';
import type { ContainerRequest, ContainerResponse } from '../../program.ts';
import { createServingProgram, headerOf } from '../../serving.ts';
import { blockForever, worldOf } from '../../shell/tools/common.ts';
import { formatPythonLogTime } from '../timestamps.ts';

/** Runs a request handler to completion synchronously, skipping its waits. */
function runSynchronously(program: ShellProgram<PyValue>): PyValue {
  for (let step = program.next(); ; step = program.next()) if (step.done) return step.value;
}

type RequestHandler = (request: ContainerRequest, at: number) => ContainerResponse;

/** Turns the process into a server on this port. Never returns. */
function* serve(process: PythonProcess, port: number, answer: RequestHandler): ShellProgram<never> {
  process.flush();
  const world = worldOf(process.call);
  const { start, clock } = world;
  world.child = createServingProgram(
    { ...start, at: clock },
    { ports: [port], startsIn: 50, respond: (_port, _path, at, request) => answer(request, at) },
  );
  return yield* blockForever();
}

const stamp = (at: number, client: string): string => `${client} - - [${formatPythonLogTime(at)}]`;

/** The response that a handler has built. */
interface HandlerResponse {
  status: number;
  headers: Record<string, string>;
  body: string;
}

/** Creates the `self` of a request handler, whose methods write the response to `sent`. */
function createHandlerInstance(handler: PyClass, request: ContainerRequest, sent: HandlerResponse): PyInstance {
  const self = new PyInstance(handler);
  const put = (name: string, run: (args: readonly PyValue[]) => void): void => {
    self.fields.set(
      name,
      nativeFunction(name, (args) => run(args) ?? null),
    );
  };
  put('send_response', ([status = 200n]) => {
    sent.status = Number(status);
  });

  put('send_error', ([status = 500n, text = '']) => {
    Object.assign(sent, { status: Number(status), body: str(text) });
  });

  put('send_header', ([name = '', value = '']) => {
    sent.headers[str(name)] = str(value);
  });

  put('end_headers', () => {});
  const write = nativeFunction('write', ([part = '']) => {
    sent.body += part instanceof PyBytes ? part.text : str(part);
    return null;
  });
  const header = (name: PyValue | undefined): string | undefined => headerOf(request, str(name ?? ''));
  const fields: Readonly<Record<string, PyValue>> = {
    path: request.path,
    command: request.method,
    client_address: new PyTuple([request.client, 40_000n]),
    headers: new PyModule(
      'headers',
      new Map([
        [
          'get',
          nativeFunction(
            'get',
            ([name, otherwise = null]) =>
              header(name) ?? (str(name ?? '') === 'Content-Length' ? String(request.body?.length ?? 0) : otherwise),
          ),
        ],
      ]),
    ),
    rfile: new PyModule('rfile', new Map([['read', nativeFunction('read', () => new PyBytes(request.body ?? ''))]])),
    wfile: new PyModule('wfile', new Map([['write', write]])),
  };
  for (const [name, value] of Object.entries(fields)) self.fields.set(name, value);
  return self;
}

function invokeHandler(handler: PyClass, request: ContainerRequest, at: number): ContainerResponse {
  const sent: HandlerResponse = { status: 200, headers: {}, body: '' };
  const self = createHandlerInstance(handler, request, sent);
  const method =
    findAttribute(self, `do_${request.method}`) ??
    (request.method === 'HEAD' ? findAttribute(self, 'do_GET') : undefined);
  if (!(method instanceof PyFunction)) return { status: 501, body: `Unsupported method ('${request.method}')` };

  runSynchronously(method.call([], new Map()));
  const isSilent = handler.members.has('log_message');
  const line = {
    text: `${stamp(at, request.client)} "${request.method} ${request.path} ${request.protocol ?? 'HTTP/1.1'}" ${sent.status} -`,
    stream: 'stderr' as const,
  };
  return {
    ...sent,
    headers: { Server: 'BaseHTTP/0.6 Python/3.13.9', ...sent.headers },
    ...(isSilent ? {} : { logs: [line] }),
  };
}

/** Defines a class whose instances get their methods from a native initializer. */
function defineClass(name: string, initialize: (self: PyInstance, args: readonly PyValue[]) => void): PyClass {
  const init = nativeFunction(
    '__init__',
    ([self, ...args]) => void (self instanceof PyInstance && initialize(self, args)),
  );
  return new PyClass(name, undefined, new Map([['__init__', init]]));
}

export function httpServerModule(process: PythonProcess): PyModule {
  const handlerClass = new PyClass('BaseHTTPRequestHandler', undefined);
  const server = defineClass('HTTPServer', (self, [address, handler]) => {
    const port = Number(itemsOf(address ?? [])[1] ?? 8000);
    const run = new PyFunction('serve_forever', () =>
      serve(process, port, (request, at) => invokeHandler(handler as PyClass, request, at)),
    );
    for (const [name, value] of Object.entries({
      serve_forever: run,
      __enter__: nativeFunction('__enter__', () => self),
      server_close: nativeFunction('server_close', () => null),
    }))
      self.fields.set(name, value);
  });
  const members = new Map<string, PyValue>(
    ['HTTPServer', 'ThreadingHTTPServer', 'TCPServer'].map((name) => [name, server]),
  );
  return new PyModule(
    'http.server',
    members.set('BaseHTTPRequestHandler', handlerClass).set('SimpleHTTPRequestHandler', handlerClass),
  );
}

interface Route {
  pattern: RegExp;
  methods: readonly string[];
  view: PyFunction;
}

/** Compiles a Flask route rule such as `/greet/<name>`. */
const compileRouteRule = (rule: string): RegExp => new RegExp(`^${rule.replace(/<(?:\w+:)?(\w+)>/g, '(?<$1>[^/]+)')}$`);

function dispatchToView(
  routes: readonly Route[],
  request: ContainerRequest,
  at: number,
  setCurrentRequest: (request: ContainerRequest) => void,
): ContainerResponse {
  const path = textBefore(request.path, '?');
  const logged = (answer: ContainerResponse): ContainerResponse => ({
    ...answer,
    headers: { Server: 'Werkzeug/3.1.3 Python/3.13.9', 'Content-Type': 'text/html; charset=utf-8', ...answer.headers },
    logs: [
      {
        text: `${stamp(at, request.client)} "${request.method} ${request.path} ${request.protocol ?? 'HTTP/1.1'}" ${answer.status} -`,
        stream: 'stderr',
      },
    ],
  });
  const route = routes.find(({ pattern, methods }) => pattern.test(path) && methods.includes(request.method));
  if (!route)
    return logged({
      status: 404,
      body: '<!doctype html>\n<html lang=en>\n<title>404 Not Found</title>\n<h1>Not Found</h1>\n<p>The requested URL was not found on the server. If you entered the URL manually please check your spelling and try again.</p>\n',
    });
  setCurrentRequest(request);
  try {
    const found = runSynchronously(
      route.view.call([], new Map(Object.entries(route.pattern.exec(path)?.groups ?? {}))),
    );
    const [body = '', status = 200n] = found instanceof PyTuple ? found.items : [found];
    const isJson = body instanceof PyDict || Array.isArray(body);
    return logged({
      status: Number(status),
      body: isJson ? `${formatJson(body)}\n` : body instanceof PyBytes ? body.text : str(body),
      ...(isJson ? { headers: { 'Content-Type': 'application/json' } } : {}),
    });
  } catch (error) {
    if (!(error instanceof PyException)) throw error;
    return logged({
      status: 500,
      body: '<!doctype html>\n<html lang=en>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n',
    });
  }
}

export function flaskModule(process: PythonProcess): PyModule {
  const request = new Map<string, PyValue>();
  const setCurrentRequest = ({ method, path, headers, body, client }: ContainerRequest): void => {
    const args = new PyDict([...new URLSearchParams(path.split('?')[1] ?? '')]);
    for (const [name, value] of Object.entries({
      method,
      path: textBefore(path, '?'),
      args,
      headers: new PyDict(Object.entries(headers)),
      remote_addr: client,
      data: new PyBytes(body ?? ''),
    }))
      request.set(name, value);
    request.set(
      'get_json',
      nativeFunction('get_json', () => parseJson(body || 'null')),
    );
  };
  const flask = defineClass('Flask', (self) => {
    const routes: Route[] = [];
    const route = nativeFunction('route', ([rule = '/'], named) =>
      nativeFunction('decorate', ([view = null]) => {
        const listed = named.get('methods');
        const methods = listed === undefined ? ['GET', 'HEAD'] : itemsOf(listed).map(str);
        if (view instanceof PyFunction) routes.push({ pattern: compileRouteRule(str(rule)), methods, view });
        return view;
      }),
    );
    const run = new PyFunction('run', (_, named) => {
      const host = str(named.get('host') ?? '127.0.0.1');
      const port = Number(named.get('port') ?? 5000);
      process.print(' * Serving Flask app\n * Debug mode: off\n', 'stdout');
      process.print(
        `WARNING: This is a development server. Do not use it in a production deployment. Use a production WSGI server instead.\n * Running on http://${host}:${port}\nPress CTRL+C to quit\n`,
        'stderr',
      );
      return serve(process, port, (each, at) => dispatchToView(routes, each, at, setCurrentRequest));
    });
    self.fields.set('route', route).set('get', route).set('run', run);
  });
  const jsonify = nativeFunction('jsonify', ([value], named) => value ?? new PyDict(named));
  return new PyModule(
    'flask',
    new Map<string, PyValue>([
      ['Flask', flask],
      ['request', new PyModule('request', request)],
      ['jsonify', jsonify],
    ]),
  );
}
