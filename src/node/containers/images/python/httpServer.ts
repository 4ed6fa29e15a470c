// `python3 -m http.server`, which serves a directory.
import { resolveShellPath } from '#linux/shell/index.ts';
import type { ContainerResponse, ContainerStartContext } from '../../program.ts';
import { createFailingProgram } from '../../serving.ts';
import { listDirectoryAt, readFileAt } from '../../shell/files.ts';
import { isDirectory, mimeTypeOf } from '../files.ts';
import type { ProgramFactory } from '../image.ts';
import { createServerProgram, type ServerImageRequest } from '../server.ts';
import { formatHttpDate, formatPythonLogTime } from '../timestamps.ts';

const renderErrorPage = (code: number, message: string, explanation: string): string => `<!DOCTYPE HTML>
<html lang="en">
    <head>
        <meta charset="utf-8">
        <title>Error response</title>
    </head>
    <body>
        <h1>Error response</h1>
        <p>Error code: ${code}</p>
        <p>Message: ${message}.</p>
        <p>Error code explanation: ${code} - ${explanation}.</p>
    </body>
</html>
`;

function renderListing(start: ContainerStartContext, directory: string, uri: string, at: number): string {
  const names = (listDirectoryAt(start, directory, at) ?? []).map((name) =>
    isDirectory(start, `${directory}/${name}`, at) ? `${name}/` : name,
  );
  const title = `Directory listing for ${uri}`;
  return `<!DOCTYPE HTML>\n<html lang="en">\n<head>\n<meta charset="utf-8">\n<title>${title}</title>\n</head>\n<body>\n<h1>${title}</h1>\n<hr>\n<ul>\n${names.map((name) => `<li><a href="${name}">${name}</a></li>\n`).join('')}</ul>\n<hr>\n</body>\n</html>\n`;
}

function servePath(directory: string, { start, path, at }: ServerImageRequest): ContainerResponse {
  const place = `${directory}${path}`.replace(/\/+$/, '');
  const headers = { Date: formatHttpDate(at) };
  const text = path.endsWith('/') ? readFileAt(start, `${place}/index.html`, at) : readFileAt(start, place, at);
  if (text !== undefined)
    return {
      status: 200,
      body: text,
      headers: {
        ...headers,
        'Content-type': path.endsWith('/') ? 'text/html' : (mimeTypeOf(path) ?? 'application/octet-stream'),
      },
    };
  if (!isDirectory(start, place || '/', at))
    return { status: 404, body: renderErrorPage(404, 'File not found', 'Nothing matches the given URI'), headers };
  return path.endsWith('/')
    ? { status: 200, body: renderListing(start, place, path, at), headers }
    : { status: 301, body: '', headers: { ...headers, Location: `${path}/` } };
}

/** `python3 -m http.server [PORT] [--directory DIRECTORY]` */
export const httpServer =
  (
    words: readonly string[],
    { version, isUnbuffered, directory: here }: { version: string; isUnbuffered: boolean; directory: string },
  ): ProgramFactory =>
  (start) => {
    const after = (...names: string[]): string | undefined => words.find((_, i) => names.includes(words[i - 1] ?? ''));
    const port = Number(words.find((word, i) => /^\d+$/.test(word) && !words[i - 1]?.startsWith('-')) ?? 8000);
    if (start.portsInUse?.().includes(port))
      return createFailingProgram(start, 1, ['OSError: [Errno 98] Address in use']);
    const directory = resolveShellPath(here, after('--directory', '-d') ?? '.');
    return createServerProgram({
      ports: [port],
      log: () => (isUnbuffered ? [`Serving HTTP on 0.0.0.0 port ${port} (http://0.0.0.0:${port}/) ...`] : []),
      answer(asked) {
        const found = servePath(directory.replace(/\/$/, ''), asked);
        const { at, request } = asked;
        const stamp = `${request.client} - - [${formatPythonLogTime(at)}]`;
        const lines = [
          ...(found.status === 404 ? [`${stamp} code 404, message File not found`] : []),
          `${stamp} "${request.method} ${request.path} ${request.protocol ?? 'HTTP/1.1'}" ${found.status} -`,
        ];
        return {
          ...found,
          headers: { Server: `SimpleHTTP/0.6 Python/${version}`, ...found.headers },
          logs: lines.map((text) => ({ text, stream: 'stderr' as const })),
        };
      },
    })(start);
  };
