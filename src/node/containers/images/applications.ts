// Images of browser-based web applications. Only a minimal landing page is simulated, since their full pages are not
// useful in a terminal.
import type { Image, ImageRepository } from './image.ts';
import { defineServerImage, type ServerImageSpec } from './server.ts';

const tags = /^(latest|stable|lts|alpine|\d+(\.\d+){0,3})(-[a-z0-9.]+)*$/;

interface Application {
  title: string;
  port: number;
  /** The image size and the memory usage, in MiB. */
  size: readonly [image: number, memory: number];
  /** Seconds until the application starts listening. */
  after?: number;
  /** The redirect target for requests to `/`. */
  home?: string;
}

const application = (
  names: readonly string[],
  { title, port, size: [megabytes, memory], after = 0.5, home }: Application,
  more: Partial<ServerImageSpec> = {},
): Image => {
  const repository: ImageRepository = { tags, megabytes };
  const page = `<!DOCTYPE html>\n<html>\n<head>\n<title>${title}</title>\n</head>\n<body>\n</body>\n</html>\n`;
  return defineServerImage({
    repositories: Object.fromEntries(names.map((name) => [name, repository])),
    system: 'debian',
    bash: true,
    program: '/docker-entrypoint.sh',
    ports: [port],
    startsIn: after * 1000,
    idle: [Math.ceil(memory / 60), memory],
    answer: ({ path }) =>
      home !== undefined && path === '/' ? { status: 302, body: '', headers: { Location: home } } : page,
    ...more,
  });
};

export const jenkins = application(
  ['jenkins/jenkins'],
  { title: 'Sign in - Jenkins', port: 8080, size: [270, 480], after: 15, home: '/login?from=%2F' },
  { ports: [8080, 50000], user: 1000, userName: 'jenkins' },
);
export const sonarqube = application(['sonarqube'], { title: 'SonarQube', port: 9000, size: [700, 900], after: 30 });
export const nexus = application(['sonatype/nexus3'], {
  title: 'Nexus Repository Manager',
  port: 8081,
  size: [340, 900],
  after: 40,
});
export const kibana = application(['kibana', 'docker.elastic.co/kibana/kibana'], {
  title: 'Elastic',
  port: 5601,
  size: [430, 500],
  after: 12,
  home: '/app/home',
});
export const adminer = application(['adminer'], { title: 'Login - Adminer', port: 8080, size: [42, 12] });
export const phpmyadmin = application(['phpmyadmin', 'phpmyadmin/phpmyadmin'], {
  title: 'phpMyAdmin',
  port: 80,
  size: [180, 24],
});
export const mongoExpress = application(['mongo-express'], {
  title: 'Home - Mongo Express',
  port: 8081,
  size: [60, 50],
  after: 2,
});
export const drupal = application(['drupal'], {
  title: 'Choose language | Drupal',
  port: 80,
  size: [190, 30],
  home: '/core/install.php',
});
export const joomla = application(['joomla'], {
  title: 'Joomla! Web Installer',
  port: 80,
  size: [190, 30],
  home: '/installation/index.php',
});
export const nextcloud = application(['nextcloud'], { title: 'Nextcloud', port: 80, size: [420, 60], after: 4 });
export const portainer = application(
  ['portainer/portainer-ce'],
  { title: 'Portainer', port: 9000, size: [80, 30] },
  { ports: [8000, 9000, 9443] },
);
export const juiceShop = application(['bkimminich/juice-shop'], {
  title: 'OWASP Juice Shop',
  port: 3000,
  size: [180, 150],
  after: 5,
});
