// The webapp-color image: a page in the color set by `--color` or APP_COLOR.
import { getOwn } from '#lib/json.ts';
import { createFailingProgram } from '../serving.ts';
import type { Image, ProgramFactory } from './image.ts';
import { createServerProgram } from './server.ts';

const colors: Readonly<Record<string, string>> = {
  red: '#e74c3c',
  green: '#16a085',
  blue: '#2980b9',
  blue2: '#30336b',
  pink: '#be2edd',
  darkblue: '#130f40',
};
const names = Object.keys(colors);

const notice = ` This is a sample web application that displays a colored background.
 A color can be specified in two ways.

 1. As a command line argument with --color as the argument. Accepts one of ${names.join(',')}
 2. As an Environment variable APP_COLOR. Accepts one of ${names.join(',')}
 3. If none of the above then a random color is picked from the above list.
 Note: Command line argument precedes over environment variable.

`.split('\n');

const run: ProgramFactory = (start) => {
  const { argv, env, hostname, at, image } = start;
  const colorFlag = argv.includes('--color')
    ? argv[argv.indexOf('--color') + 1]
    : argv.find((word) => word.startsWith('--color='))?.slice(8);
  const color = colorFlag ?? env.APP_COLOR ?? (names[at % names.length] as string);
  const from = colorFlag
    ? `Color from command line argument =${colorFlag}`
    : env.APP_COLOR
      ? `No Command line argument. Color from environment variable =${color}`
      : `No command line argument or environment variable. Picking a Random Color =${color}`;
  if (!getOwn(colors, color))
    return createFailingProgram(start, 1, [
      ...notice,
      from,
      `Color not supported. Received '${color}' expected one of ${names.join(',')}`,
    ]);

  const version = /:(v\d)$/.exec(image)?.[1];
  const page = `<!doctype html>\n<title>Hello from Flask</title>\n<body style="background: ${getOwn(colors, color)};"></body>\n<div style="color: #e4e4e4;\n    text-align:  center;\n    height: 90px;\n    vertical-align:  middle;">\n\n  <h1>Hello from ${hostname}!</h1>\n\n${version ? `  <h2>\n    Application Version: ${version}\n  </h2>\n\n` : ''}</div>`;
  return createServerProgram({
    ports: [8080],
    startsIn: 400,
    log: () => [
      ...notice,
      from,
      ' * Serving Flask app "app" (lazy loading)',
      { text: ' * Running on http://0.0.0.0:8080/ (Press CTRL+C to quit)', stream: 'stderr' },
    ],
    answer: ({ path }) => {
      if (path === '/') return page;
      if (path === '/color') return color;
      if (path === '/read_file') return { status: 500, body: '' };
      return { status: 404, body: '<!doctype html>\n<title>404 Not Found</title>\n<h1>Not Found</h1>\n' };
    },
  })(start);
};

export const webappColor: Image = {
  repositories: {
    'kodekloud/webapp-color': { tags: /^(latest|v[1-3])$/, megabytes: 31 },
    'mmumshad/simple-webapp-color': { tags: /^latest$/, megabytes: 31 },
  },
  system: 'alpine',
  entrypoint: ['python', 'app.py'],
  directory: '/opt',
  programs: { python: run },
  idle: [0.3, 20],
};
