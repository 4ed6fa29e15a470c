// The WordPress image, whose pages require a reachable database.

import { canConnectTo } from './connections.ts';
import { missingFromDebianSlim } from './image.ts';
import { defineServerImage } from './server.ts';

const databaseErrorPage =
  '<!DOCTYPE html>\n<html lang="en-US">\n<head>\n\t<title>Database Error</title>\n</head>\n<body>\n\t<h1>Error establishing a database connection</h1>\n</body>\n</html>\n';

export const wordpress = defineServerImage({
  repositories: {
    wordpress: {
      tags: /^(latest|apache|fpm|[4-8](\.\d+){0,2}|php[7-9]\.\d)(-(apache|fpm|php[7-9]\.\d)(-(apache|fpm))?)?$/,
      distributions: ['alpine'],
      megabytes: 246,
    },
  },
  system: 'debian',
  bash: true,
  missingTools: missingFromDebianSlim,
  has: ['curl'],
  program: 'apache2-foreground',
  entrypoint: ['docker-entrypoint.sh'],
  command: ['apache2-foreground'],
  directory: '/var/www/html',
  ports: [80],
  idle: [1, 40],
  answer({ start, at, path }) {
    const { WORDPRESS_DB_HOST: database = 'mysql' } = start.env;
    if (!canConnectTo(start, database, 3306, at)) return { status: 500, body: databaseErrorPage };
    if (path === '/') return { status: 302, body: '', headers: { Location: `/wp-admin/install.php` } };
    return '<!DOCTYPE html>\n<html lang="en-US">\n<head>\n\t<title>WordPress &rsaquo; Installation</title>\n</head>\n</html>\n';
  },
});
