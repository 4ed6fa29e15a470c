// BusyBox httpd: serves static files from a directory.
import { textBefore } from '#lib/strings.ts';
import { compileOptionSpecs, defineTool, parseToolOptions, type ShellCommand } from '#linux/shell/index.ts';
import type { ContainerProgram, ContainerStartContext } from '../../program.ts';
import { createServingProgram } from '../../serving.ts';
import { readFileAt } from '../files.ts';
import { nativeCommand } from '../native.ts';

const notFoundPage =
  '<HTML><HEAD><TITLE>404 Not Found</TITLE></HEAD>\n<BODY><H1>404 Not Found</H1>\nThe requested URL was not found\n</BODY></HTML>\n';

const optionSpec = ['p=', 'h=', 'c=', 'r=', 'u=', '!e=', '!d=', '!m=', 'f', '!i', 'v'];

function run(start: ContainerStartContext): ContainerProgram {
  const options = parseToolOptions(start.argv.slice(1), compileOptionSpecs(optionSpec));
  const port = Number((options.value('p') ?? '80').split(':').pop());
  const directory = (options.value('h') ?? start.directory ?? '/').replace(/\/$/, '');
  const program = createServingProgram(start, {
    ports: [port],
    respond(_, path, at) {
      const name = textBefore(path, '?');
      const body = readFileAt(start, `${directory}${name}${name.endsWith('/') ? 'index.html' : ''}`, at);
      return body === undefined ? { status: 404, body: notFoundPage } : { status: 200, body };
    },
  });
  // Without -f, httpd daemonizes.
  return options.has('f') ? program : { ...program, isDaemon: true };
}

export const httpd: ShellCommand = defineTool(optionSpec, (call) => nativeCommand(run)(call), { isAll: true });
